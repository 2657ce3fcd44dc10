<!-- Asks the language model one question about a transcript, and shows its suggestions. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { transcription } from '$texts/vi/transcription';
  import Utterance from './Utterance.svelte';
  import type { TranscriptStore } from './store.svelte';
  import type { Advice, Notes, SpokenLine } from './types';

  interface Props {
    transcript: TranscriptStore;
    about: Advice['about'];
    item?: string | null;
    onplay: (line: SpokenLine) => unknown;
    notes?: Notes;
  }
  let { transcript, about, item = null, onplay, notes }: Props = $props();
  const t = texts(transcription);
  const action = new Action();
  const advice = $derived(
    transcript.words?.advice?.find((one) => one.about === about && one.item === item),
  );
</script>

{#if transcript.words?.advice}
  <div class={{ advice }}>
    <Button
      small
      kind="quiet"
      busy={action.busy || advice?.state === 'waiting'}
      onclick={() => action.run(() => transcript.ask(about, item))}
    >
      {t(`ask.${about}`)}
    </Button>
    <ErrorText text={action.error} />
    {#if advice}
      {const empty = $derived(advice.state === 'done' && !advice.suggestions.length)}
      <p class="meta" role="status">
        {t(empty ? 'advice.empty' : `advice.${advice.cause ?? advice.state}`)}
        {#if advice.dropped}{t('advice.dropped', { count: advice.dropped })}{/if}
      </p>
      <ul>
        {#each advice.suggestions as { text, cites, topic }, n (n)}
          {const line = $derived(transcript.words.lines.find((one) => one.id === cites[0]))}
          {#if topic && topic !== advice.suggestions[n - 1]?.topic}<li><b>{topic}</b></li>{/if}
          {#if line}
            <Utterance line={{ ...line, text, doubtful: [], mended_by: '' }} {onplay} {notes} />
          {:else}
            <li>{text}</li>
          {/if}
        {/each}
      </ul>
    {/if}
  </div>
{/if}

<style>
  div {
    margin-bottom: 8px;
  }
  .advice {
    padding: 12px;
    border-radius: var(--r-control);
    background: var(--sunken);
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    padding: 6px 0;
  }
</style>
