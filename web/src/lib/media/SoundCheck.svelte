<!-- The microphone's level, and a sample through the chosen loudspeaker. -->
<script lang="ts">
  import Mic from '@lucide/svelte/icons/mic';
  import Play from '@lucide/svelte/icons/play';
  import Volume from '@lucide/svelte/icons/volume-2';
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { member } from '$texts/vi/member';
  import { devices } from './devices.svelte';
  import { barsOf, watchLevel } from './level';
  import LevelBars from './LevelBars.svelte';

  interface Props {
    track: MediaStreamTrack | null;
    /** Further rows, which stand first. */
    children?: Snippet;
  }
  let { track, children }: Props = $props();
  const t = texts(member);
  /** Root mean square of speech close to a phone is about 0.05 to 0.3; silence stays below 0.01. */
  const HEARD = 0.02;
  let bars = $state(0);
  let heard = $state(false);
  let playing = $state(false);

  $effect(() => {
    [bars, heard] = [0, false];
    if (!track) return;
    return watchLevel(track, (level) => {
      bars = barsOf(level);
      heard ||= level > HEARD;
    });
  });

  function play() {
    playing = true;
    const sample = new Audio('/loa.mp3');
    sample.onended = sample.onerror = () => (playing = false);
    const speaker = devices.chosen('audiooutput');
    // Where it cannot be had, the system's own does.
    const ready = speaker ? sample.setSinkId(speaker).catch(() => {}) : Promise.resolve();
    void ready.then(() => sample.play()).catch(() => (playing = false));
  }
</script>

<ul>
  {@render children?.()}
  <li>
    <Mic size={24} />
    <div>
      <b>{t(!track ? 'soundNone' : heard ? 'soundGood' : 'soundLow')}</b>
      <span>{t('soundTry')}</span>
    </div>
    <LevelBars {bars} />
  </li>
  <li>
    <Volume size={24} />
    <div><b>{t('speaker')}</b><span>{t('speakerTry')}</span></div>
    <Button kind="quiet" small onclick={play} busy={playing}>
      {#snippet icon()}<Play size={20} />{/snippet}
      {playing ? t('speakerPlaying') : t('speakerPlay')}
    </Button>
  </li>
</ul>

<style>
  ul > :global(li) {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 12px;
    min-height: 64px;
    padding: 8px 0;
  }
  ul > :global(li + li) {
    border-top: 1px solid var(--line);
  }
  ul :global(li div) {
    flex: 1;
    min-width: min(9.375rem, 80%);
    display: flex;
    flex-direction: column;
    line-height: 1.38;
  }
  ul :global(li div span) {
    font-size: 1rem;
    color: var(--ink-2);
  }
  li > :global(.level) {
    width: 88px;
    height: 28px;
  }
  @media (max-width: 379px) {
    li > :global(.level) {
      width: 56px;
    }
    li > :global(.button svg) {
      display: none;
    }
  }
</style>
