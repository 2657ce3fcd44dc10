<!-- Takes the place of the faces while the member speaks over a line that carries only sound. -->
<script lang="ts">
  import Mic from '@lucide/svelte/icons/mic';
  import { texts } from '$lib/i18n';
  import { barsOf, watchLevel } from '$lib/media/level';
  import LevelBars from '$lib/media/LevelBars.svelte';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import Digits from '$lib/ui/Digits.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { roomStage } from '$texts/vi/room-stage';
  import { floorTime } from './foot-step';
  import { isPresentAndHeard, lineFacts } from './line';

  let { live, media }: { live: LiveSession; media: MediaRoom | null } = $props();
  const t = texts(roomStage);
  const facts = $derived(lineFacts(media, !!live.view?.media_down, live.link === 'lost'));
  const attendance = $derived(live.stale ? undefined : live.me?.attendance);
  const track = $derived(media?.publisher.metered);
  let bars = $state(0);
  $effect(() => {
    bars = 0;
    if (track) return watchLevel(track, (level) => (bars = barsOf(level)));
  });
</script>

<div class="faces sound-only on-stage">
  <span class="microphone"><Mic size={44} /></span>
  <h2>{t('youSpeak')}</h2>
  <p class="time"><LevelBars {bars} /><Digits text={floorTime(live)} /></p>
  <p class="heard">{isPresentAndHeard(facts, attendance) ? t('presentAndHeard') : ''}</p>
</div>

<style>
  .sound-only {
    --unlit: var(--stage-line);
    --lit: var(--on-stage);
    flex: 1;
    display: flex;
    flex-direction: column;
    align-items: center;
    gap: 12px;
    padding: 12px 8px;
    overflow-y: auto;
    background: var(--stage-2);
    color: var(--on-stage);
    text-align: center;
  }
  .microphone {
    display: flex;
    margin-top: auto;
    padding: 28px;
    border: 3px solid;
    border-radius: 50%;
  }
  h2 {
    font-size: 1.15rem;
  }
  .time {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: center;
    gap: 12px;
    font-weight: 600;
  }
  .time > :global(.level) {
    width: 88px;
  }
  /* It keeps its place while nothing can be said. */
  .heard {
    min-height: 1lh;
    margin-top: auto;
    color: var(--ok-on-stage);
    font-size: 0.9375rem;
  }
  /* The footer would say the same. */
  :global(.room:has(.sound-only) .foot .status.ok) {
    display: none;
  }
  @media (max-height: 34em) {
    .microphone {
      display: none;
    }
  }
</style>
