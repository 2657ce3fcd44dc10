<!-- What was said, item by item. Only an item that is unfolded is drawn: a session has a thousand lines. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { texts } from '$lib/i18n';
  import { finds } from '$lib/i18n/plain';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { words } from '$texts/vi/words';
  import Advised from './Advised.svelte';
  import Line from './Line.svelte';
  import { byItem } from './lines';
  import type { Reading } from './reading.svelte';
  import type { Notes, SpokenLine } from './types';

  interface Props {
    reading: Reading;
    /** Its item unfolds, and stays so. */
    current?: SpokenLine;
    mends: boolean;
    onplay: (line: SpokenLine) => unknown;
    notes?: Notes;
  }
  let { reading, current, mends, onplay, notes }: Props = $props();
  const FEW = 60;
  const t = texts(words);
  let typed = $state('');
  let picked = $state(false);
  const unfolded = $state<Record<string, boolean>>({});
  const all = $derived(reading.words?.lines ?? []);
  const shown = $derived(
    all.filter(
      (line) => (!picked || line.likely) && (!typed || finds(`${line.name} ${line.text}`, typed)),
    ),
  );
  const narrowed = $derived((picked || !!typed) && shown.length <= FEW);
  $effect(() => {
    if (current) unfolded[current.item ?? ''] ??= true;
  });
</script>

<ErrorText text={reading.error} />
{#if reading.words}
  {@const told = reading.words}
  <p class="meta">
    {t(all.length ? 'machine' : 'none')}
    {#if told.stage === 'open'}{t('open')}{/if}
    {#if told.unread}{t('unread', { count: told.unread })}{/if}
  </p>
  {#if all.length}
    <div class="tools">
      <div><Field label={t('find')} type="search" bind:value={typed} /></div>
      <Button small kind="quiet" onclick={() => (picked = !picked)}>
        {t(picked ? 'all' : 'onlyLikely')}
      </Button>
    </div>
    {#each byItem(told, shown) as { item, lines } (item)}
      {@const open = narrowed || !!unfolded[item ?? '']}
      {@const names = [...new Set(lines.map((line) => line.name))].join(', ')}
      <div>
        <button aria-expanded={open} onclick={() => (unfolded[item ?? ''] = !open)}>
          {#if open}<ChevronDown size={22} />{:else}<ChevronRight size={22} />{/if}
          <span>
            <b>{item ? told.items[item] : t('outside')}</b><br />
            <span class="meta">{t('who', { count: lines.length, names })}</span>
          </span>
        </button>
        {#if open}
          <Advised {reading} about="summary" {item} {onplay} {notes} />
          <ul>
            {#each lines as line (line.id)}
              <Line
                {line}
                current={line.id === current?.id}
                onmend={mends ? (before, text) => reading.mend(line, before, text) : undefined}
                {onplay}
                {notes}
              />
            {/each}
          </ul>
        {/if}
      </div>
    {:else}
      <p class="second" role="status">{t('notFound')}</p>
    {/each}
    <Advised {reading} about="petitions" {onplay} {notes} />
    <Advised {reading} about="months" {onplay} />
  {/if}
{/if}

<style>
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: 8px;
    margin: 8px 0;
  }
  .tools div {
    flex: 1 1 14rem;
    min-width: 0;
  }
  button {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 8px;
    width: 100%;
    padding: 8px 0;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    text-align: left;
    overflow-wrap: anywhere;
    cursor: pointer;
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
</style>
