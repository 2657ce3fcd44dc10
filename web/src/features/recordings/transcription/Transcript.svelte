<!-- The transcript beside the player: the current utterance is marked, and each plays its
     moment. -->
<script lang="ts">
  import { isOfficerUrl } from '$lib/api/routes';
  import type { DossierUrl, SessionUrl } from '$lib/api/routes';
  import { texts } from '$lib/i18n';
  import { t as say } from '$texts/vi/chapters';
  import { transcription } from '$texts/vi/transcription';
  import type { Player } from '../playback/player.svelte';
  import Utterances from './Utterances.svelte';
  import { TranscriptStore } from './store.svelte';
  import type { SpokenLine } from './types';

  let { base, player }: { base: SessionUrl | DossierUrl; player: Player } = $props();
  const t = texts(transcription);
  const transcript = new TranscriptStore(() => `${base}/words`);
  const began = $derived(Date.parse(player.recording.started_at));
  const lines = $derived(transcript.words?.lines ?? []);
  const current = $derived(lines.findLast((line) => line.from_ms <= began + player.at) ?? lines[0]);

  function play(line: SpokenLine) {
    player.seek(line.from_ms - began);
    if (!player.playing) player.toggle();
  }
</script>

<section aria-label={t('title')}>
  {#if transcript.words?.stage === 'none'}
    <p class="second">{say('noTranscript')}</p>
  {:else}
    <Utterances {transcript} {current} mends={!isOfficerUrl(base)} onplay={play} />
  {/if}
</section>

<style>
  section {
    padding: 12px 16px;
  }
</style>
