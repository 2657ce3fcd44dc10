<!-- The transcript's line for the moment that is playing. -->
<script lang="ts">
  import type { DossierUrl, SessionUrl } from '$lib/api/routes';
  import { givenName } from '$lib/i18n/written';
  import { t } from '$texts/vi/chapters';
  import { TranscriptStore } from '../transcription/store.svelte';
  import type { Player } from './player.svelte';

  /** A line stays this long after its last word. */
  const LINGER_MS = 1500;

  let { base, player }: { base: SessionUrl | DossierUrl; player: Player } = $props();
  const transcript = new TranscriptStore(() => `${base}/words`);
  const now = $derived(player.when(Math.ceil(player.at / 250) * 250).getTime());
  const line = $derived(
    transcript.words?.lines.findLast(
      ({ from_ms, to_ms }) => from_ms <= now && now < to_ms + LINGER_MS,
    ),
  );
</script>

<p>
  {#if line}<b>{line.person ? givenName(line.name) : line.name}:</b> {line.text}
  {:else if transcript.words?.stage === 'none'}{t('noTranscript')}
  {:else}{transcript.error}{/if}
</p>

<style>
  p {
    min-height: 2.7em;
    align-content: center;
    font-size: 1rem;
    line-height: 1.35;
  }
</style>
