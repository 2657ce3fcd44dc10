<!-- What a leader must notice besides the month's tasks. Nothing urgent is folded away. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import { month } from '$texts/vi/month';
  import type { MonthNote } from '$lib/api/types';

  const FIRST = 5;
  let { notes }: { notes: MonthNote[] } = $props();
  const t = texts(month);
  let all = $state(false);
  const shown = $derived(notes.filter((note, n) => all || note.urgent || n < FIRST));
</script>

<Card label={t('attention')}>
  <div>
    <h2>{t('attention')}</h2>
    <ul>
      {#each shown as note, n (n)}
        <li>
          <a href={note.link}>
            <span class="words">
              <span>{note.title}</span>
              <span class={['meta', { urgent: note.urgent }]}>{note.detail}</span>
            </span>
            <ChevronRight size={20} />
          </a>
        </li>
      {/each}
    </ul>
    {#if shown.length < notes.length}
      <Button small kind="quiet" onclick={() => (all = true)}>
        {t('attention.all', { n: notes.length - shown.length })}
      </Button>
    {/if}
  </div>
</Card>

<style>
  h2 {
    padding-bottom: 6px;
    font-size: 1.125rem;
  }
  a {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 8px 0;
    border-top: 1px solid var(--line);
    color: inherit;
    text-decoration: none;
  }
  .words {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    font-size: 1.0625rem;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  .urgent {
    color: var(--warn);
  }
</style>
