<!-- Search in transcripts, for users who may play recordings. Made anew for each search. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { clockSeconds, day } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { transcription } from '$texts/vi/transcription';
  import { transcriptLink } from '../playback/link';
  import FactorPrompt from '$features/accounts/identity/FactorPrompt.svelte';
  import type { SpeechHits } from './types';

  /** Answers without a hit that are gone through before the reader is asked. */
  const IN_VAIN = 5;
  let { text }: { text: string } = $props();
  const t = texts(transcription);
  const action = new Action({ stepUp: true });
  const plays = self.me?.roles.some(({ role }) => /^(secretary|deputy|officer)$/.test(role));
  let sessions = $state.raw<SpeechHits['sessions']>([]);
  let skip = $state<number | null>(0);
  let proving = $state(false);

  const find = () =>
    action.run(async () => {
      for (let n = 0; n < IN_VAIN && skip !== null; n++) {
        const found = await post('/api/search/speech', { text, skip });
        sessions = [...sessions, ...found.sessions];
        skip = found.next;
        if (found.sessions.length) return;
      }
    });
  if (plays) void find();

  function proven() {
    proving = false;
    action.resume();
  }
</script>

{#if plays}
  <h2>{t('search.title')}</h2>
  {#if action.awaitingStepUp}
    <Button onclick={() => (proving = true)}>{t('search.prove')}</Button>
  {:else if !action.error}
    <p class="second">
      {t(sessions.length ? 'search.machine' : action.busy ? 'search.going' : 'notFound')}
    </p>
  {/if}
  {#each sessions as one, i (i)}
    <Card>
      <h3>{one.cell_name}, {one.title}</h3>
      {#each one.hits as hit, k (k)}
        {const at = $derived(new Date(hit.at_ms))}
        <a href={transcriptLink(hit.link)}>
          <u>{hit.name}, {clockSeconds(at)}, {day(at)}</u><br />
          {#each hit.pieces as piece, n (n)}{#if n % 2}<mark>
                {piece}
              </mark>{:else}{piece}{/if}{/each}
        </a>
      {/each}
      {#if one.others}<p class="meta">{t('search.others', { count: one.others })}</p>{/if}
    </Card>
  {/each}
  <ErrorText text={action.error} />
  {#if (skip || action.error) && !action.awaitingStepUp}
    <Button busy={action.busy} onclick={find}>{t(skip ? 'search.more' : 'search.prove')}</Button>
  {/if}
  {#if proving}<FactorPrompt onproven={proven} onclose={() => (proving = false)} />{/if}
{/if}

<style>
  a {
    display: block;
    padding: 8px 0;
    color: inherit;
    font-weight: 400;
    text-decoration: none;
  }
  u {
    color: var(--red-ink);
    font-size: 1rem;
  }
  mark {
    background: var(--warn-tint);
    color: inherit;
    font-weight: 700;
  }
</style>
