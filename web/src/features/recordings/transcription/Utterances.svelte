<!-- A transcript by agenda item. Only an item that is unfolded is drawn: a session has a
     thousand lines. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { texts } from '$lib/i18n';
  import { matchesText } from '$lib/i18n/search';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { transcription } from '$texts/vi/transcription';
  import Suggestions from './Suggestions.svelte';
  import Utterance from './Utterance.svelte';
  import { byItem } from './utterances';
  import type { TranscriptStore } from './store.svelte';
  import type { Notes, SpokenLine } from './types';

  interface Props {
    transcript: TranscriptStore;
    /** Its item unfolds, and stays so. */
    current?: SpokenLine;
    mends: boolean;
    onplay: (line: SpokenLine) => unknown;
    notes?: Notes;
  }
  let { transcript, current, mends, onplay, notes }: Props = $props();
  const FEW = 60;
  const t = texts(transcription);
  let typed = $state('');
  let picked = $state(false);
  const unfolded = $state<Record<string, boolean>>({});
  const all = $derived(transcript.words?.lines ?? []);
  const shown = $derived(
    all.filter(
      (line) =>
        (!picked || line.likely) && (!typed || matchesText(`${line.name} ${line.text}`, typed)),
    ),
  );
  const narrowed = $derived((picked || !!typed) && shown.length <= FEW);
  $effect(() => {
    if (current) unfolded[current.item ?? ''] ??= true;
  });
</script>

<ErrorText text={transcript.error} />
{#if transcript.words}
  {const received = $derived(transcript.words)}
  <p class="meta">
    {t(all.length ? 'machine' : 'none')}
    {#if received.stage === 'open'}{t('open')}{/if}
    {#if received.unread}{t('unread', { count: received.unread })}{/if}
  </p>
  {#if all.length}
    <div class="tools">
      <div><Field label={t('find')} type="search" bind:value={typed} /></div>
      <Button small kind="quiet" onclick={() => (picked = !picked)}>
        {t(picked ? 'all' : 'onlyLikely')}
      </Button>
    </div>
    {#each byItem(received, shown) as { item, lines } (item)}
      {const open = $derived(narrowed || !!unfolded[item ?? ''])}
      {const names = $derived([...new Set(lines.map((line) => line.name))].join(', '))}
      <div>
        <button aria-expanded={open} onclick={() => (unfolded[item ?? ''] = !open)}>
          {#if open}<ChevronDown size={22} />{:else}<ChevronRight size={22} />{/if}
          <span>
            <b>{item ? received.items[item] : t('outside')}</b><br />
            <span class="meta">{t('who', { count: lines.length, names })}</span>
          </span>
        </button>
        {#if open}
          <Suggestions {transcript} about="summary" {item} {onplay} {notes} />
          <ul>
            {#each lines as line (line.id)}
              <Utterance
                {line}
                current={line.id === current?.id}
                onmend={mends ? (before, text) => transcript.mend(line, before, text) : undefined}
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
    <Suggestions {transcript} about="petitions" {onplay} {notes} />
    <Suggestions {transcript} about="months" {onplay} />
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
