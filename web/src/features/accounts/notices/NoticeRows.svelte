<!-- Notices as rows. Opening one is reading it; one with nothing to open has a button instead. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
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
  import type { NoticeGroup } from './groups';

  let { groups, onseen }: { groups: NoticeGroup[]; onseen: () => unknown } = $props();
  const t = texts(words);
  const action = new Action();
  /** The server takes no more at once. */
  const MOST_SEEN = 100;

  function seen(notices: Notice[]) {
    const ids = notices.slice(0, MOST_SEEN).map(({ id }) => id);
    void action.run(() => post('/api/me/notices/seen', { ids }).then(onseen));
  }

  /** A sender's notice is marked by the page that it opens. */
  function opened(notice: Notice) {
    if (!notice.sender && !notice.read) seen([notice]);
  }
</script>

{#snippet subject({ read, sender, at }: Notice, text: string)}
  <span class="subject">
    <span class="meta">
      {#if !read}<strong>{t('unread')}</strong> ·{/if}
      {sender ? t('from', { issuer: sender, day: day(at) }) : day(at)}
    </span>
    <span class={{ fresh: !read }}>{text}</span>
  </span>
{/snippet}

<ErrorText text={action.error} />
<Card rows>
  <ul>
    {#each groups as group (group[0].id)}
      {const [notice] = $derived(group)}
      <li>
        {#if group.length > 1}
          <details>
            <summary>{@render subject(notice, notice.group)}<ChevronDown size={20} /></summary>
            {#each group as { id, text, at } (id)}
              <p>{text} <span class="meta">{day(at)}</span></p>
            {/each}
            <div><Button small onclick={() => seen(group)}>{t('seen')}</Button></div>
          </details>
        {:else if notice.link}
          <a href={notice.link} onclick={() => opened(notice)}>
            {@render subject(notice, notice.text)}<ChevronRight size={20} />
          </a>
        {:else}
          <div>
            {@render subject(notice, notice.text)}
            {#if !notice.read}<Button small onclick={() => seen(group)}>{t('seen')}</Button>{/if}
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
  summary {
    cursor: pointer;
  }
  p {
    padding: 6px 18px;
  }
  a,
  summary,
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
