<!-- Notices as rows. Opening one is reading it; one with nothing to open has a button instead. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { Notice } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { notices as words } from '$texts/vi/notices';

  let { notices, onseen }: { notices: Notice[]; onseen: () => unknown } = $props();
  const t = texts(words);
  const action = new Action();
  const seen = ({ id }: Notice) =>
    action.run(() => post('/api/me/notices/seen', { ids: [id] }).then(onseen));
</script>

{#snippet subject(notice: Notice)}
  <span class="subject">
    <span class="meta">
      {#if !notice.read}<strong>{t('unread')}</strong> · {notice.sender || day(notice.at)}
      {:else if notice.sender}{t('from', { issuer: notice.sender, day: day(notice.at) })}
      {:else}{day(notice.at)}{/if}
    </span>
    <span class={{ fresh: !notice.read }}>{notice.text}</span>
  </span>
{/snippet}

<ErrorText text={action.error} />
<Card rows>
  <ul>
    {#each notices as notice (notice.id)}
      <li>
        {#if notice.link}
          <a href={notice.link} onclick={() => notice.sender || notice.read || seen(notice)}>
            {@render subject(notice)}<ChevronRight size={20} />
          </a>
        {:else}
          <div>
            {@render subject(notice)}
            {#if !notice.read}<Button small onclick={() => seen(notice)}>{t('seen')}</Button>{/if}
          </div>
        {/if}
      </li>
    {/each}
  </ul>
</Card>

<style>
  li + li {
    border-top: 1px solid var(--line);
  }
  a,
  div {
    display: flex;
    align-items: center;
    gap: 8px 12px;
    min-height: 60px;
    padding: 12px 18px;
    text-decoration: none;
  }
  div {
    flex-wrap: wrap;
  }
  .subject {
    display: flex;
    flex: 1 1 200px;
    flex-direction: column;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .fresh {
    font-weight: 600;
  }
  strong {
    color: var(--red-ink);
  }
</style>
