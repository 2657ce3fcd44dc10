<!-- The transcript's lines for the moment that is playing. -->
<script lang="ts">
  import type { DossierUrl, SessionUrl } from '$lib/api/routes';
  import { t } from '$texts/vi/chapters';
  import { TranscriptStore } from '../transcription/store.svelte';
  import { captionsAt } from './captions';
  import type { Player } from './player.svelte';

  let { base, player }: { base: SessionUrl | DossierUrl; player: Player } = $props();
  const transcript = new TranscriptStore(() => `${base}/words`);
  const now = $derived(player.when(Math.ceil(player.at / 250) * 250).getTime());
  const lines = $derived(captionsAt(transcript.words?.lines ?? [], now));
</script>

<p>
  {#each lines as line (line.name)}
    <span><b>{player.shortName(line.person, line.name)}:</b> {line.text}</span>
  {:else}
    {transcript.words?.stage === 'none' ? t('noTranscript') : transcript.error}
  {/each}
</p>

<style>
  p {
    min-height: 2.7em;
    align-content: center;
    font-size: 1rem;
    line-height: 1.35;
  }
  span {
    display: block;
  }
</style>
