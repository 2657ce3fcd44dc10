<!-- Under the player: the line that is heard is marked, and each line plays its moment. -->
<script lang="ts">
  import { isOfficerUrl } from '$lib/api/routes';
  import type { DossierUrl, SessionUrl } from '$lib/api/routes';
  import { texts } from '$lib/i18n';
  import Card from '$lib/ui/Card.svelte';
  import { words } from '$texts/vi/words';
  import type { Player } from '../dossier/player.svelte';
  import Lines from './Lines.svelte';
  import { Reading } from './reading.svelte';
  import type { SpokenLine } from './types';

  let { base, player }: { base: SessionUrl | DossierUrl; player: Player } = $props();
  const t = texts(words);
  const reading = new Reading(() => `${base}/words`);
  const began = $derived(Date.parse(player.recording.started_at));
  const lines = $derived(reading.words?.lines ?? []);
  const current = $derived(lines.findLast((line) => line.from_ms <= began + player.at) ?? lines[0]);

  function play(line: SpokenLine) {
    player.seek(line.from_ms - began);
    if (!player.playing) player.toggle();
  }
</script>

{#if reading.error || (reading.words && reading.words.stage !== 'none')}
  <div>
    <Card label={t('title')}>
      <h2>{t('title')}</h2>
      <Lines {reading} {current} mends={!isOfficerUrl(base)} onplay={play} />
    </Card>
  </div>
{/if}

<style>
  div {
    margin: 16px 0;
  }
</style>
