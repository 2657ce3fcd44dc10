<!-- A video tile: one person's picture, or initials until there is one, and a name plate. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Pause from '@lucide/svelte/icons/pause';
  import Users from '@lucide/svelte/icons/users-round';
  import Volume from '@lucide/svelte/icons/volume-2';
  import { texts } from '$lib/i18n';
  import { initials } from '$lib/i18n/written';
  import { later } from '$texts/vi/ui-later';

  /** What can show itself in a video element: a media track, or the own camera's preview. */
  export interface Picture {
    attach(element: HTMLMediaElement): unknown;
    detach(element: HTMLMediaElement): unknown;
  }
  interface Props {
    /** Full name, for the initials. */
    name: string;
    /** What the plate says. */
    plate: string;
    plateBold?: string;
    /** How this person is here now: on the picture if it is wide enough, always read out. */
    note?: string;
    /** The note is what is looked for. */
    marked?: boolean;
    picture?: Picture | null;
    /** Pictures of which nothing comes for now; a frozen face would pass for a living one. */
    paused?: readonly Picture[];
    speaker?: boolean;
    /** Holds the floor or speaks now: a ring, and an icon on the plate. */
    speaking?: boolean;
    own?: boolean;
    /** A place, not a person. */
    room?: boolean;
    /** As in a mirror; own pictures always are. */
    mirrored?: boolean;
    /** Show all of it, as for a shared screen. */
    whole?: boolean;
    /** Nobody sits here now. */
    empty?: boolean;
    corner?: Snippet;
    /** At the end of the plate: a raised hand, a time. */
    end?: Snippet;
    /** A button of its own, above the end of the plate. */
    button?: Snippet;
    /** What pressing the picture does, in words. */
    act?: string;
    pressed?: boolean;
    onpress?: () => void;
  }
  let {
    name,
    plate,
    plateBold = '',
    note = '',
    marked = false,
    picture = null,
    paused = [],
    speaker = false,
    speaking = false,
    own = false,
    room = false,
    mirrored = false,
    whole = false,
    empty = false,
    corner,
    end,
    button,
    act = '',
    pressed = false,
    onpress,
  }: Props = $props();

  /** A track is there some seconds before its first frame. */
  let drawn = $state(false);
  const stands = $derived(!!picture && paused.includes(picture));
  const t = texts(later);
</script>

<figure class={['tile', { speaker, speaking, own, empty, noted: note, cornered: corner }]}>
  <div class="frame">
    {#if !picture || !drawn || stands}
      <span class="disc" aria-hidden="true">
        {#if room}<Users size={speaker ? 56 : 24} />{:else}{initials(name)}{/if}
      </span>
    {/if}
    {#if picture}
      {const shown = $derived(picture)}
      <!-- svelte-ignore a11y_media_has_caption -->
      <video
        {@attach (element: HTMLVideoElement) => {
          // The teardown must not read `shown`: its parent's data may be gone by then.
          const track = shown;
          drawn = false;
          track.attach(element);
          return () => void track.detach(element);
        }}
        class={{ whole, stands, mirrored: (own || mirrored) && !whole }}
        autoplay
        playsinline
        muted
        onloadeddata={() => (drawn = true)}
      ></video>
    {/if}
    {#if stands}
      <span class="paused"><Pause size={16} /><span>{t('picturePaused')}</span></span>
    {/if}
    {#if corner}<div class="corner">{@render corner()}</div>{/if}
  </div>
  {#if plate || plateBold}
    <figcaption>
      {#if speaking}<Volume size={speaker ? 22 : 18} />{/if}
      <span>
        {plate}{#if plateBold}{' '}<b>{plateBold}</b>{/if}
      </span>
      {#if end}<span class="end">{@render end()}</span>{/if}
    </figcaption>
  {/if}
  {#if note}<span class={['note', { marked }]}>{note}</span>{/if}
  {#if onpress}
    <button aria-label={act} aria-pressed={pressed} onclick={onpress}></button>
  {/if}
  {#if button}<div class="own-button">{@render button()}</div>{/if}
</figure>

<style>
  .tile {
    container-type: inline-size;
    position: relative;
    display: flex;
    flex-direction: column;
    overflow: hidden;
    min-height: 0;
    border-radius: var(--r-tile);
    background: var(--stage-2);
    color: var(--on-stage);
  }
  .own::after,
  .speaking::after {
    content: '';
    position: absolute;
    inset: 0;
    border: 2px solid var(--on-stage-2);
    border-radius: inherit;
    pointer-events: none;
  }
  .speaking::after {
    border: 3px solid var(--on-stage);
  }
  .frame {
    position: relative;
    flex: 1;
    display: grid;
    grid-template-rows: minmax(0, 1fr);
    place-items: center;
    min-height: 0;
    padding-bottom: 22px;
  }
  video {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    object-fit: cover;
  }
  .whole {
    object-fit: contain;
  }
  /* Hidden, not removed: the server sends again only what a tile still asks for. */
  .stands {
    visibility: hidden;
  }
  .paused {
    position: absolute;
    right: 6px;
    top: 6px;
    display: flex;
    align-items: center;
    gap: 6px;
    font-size: 1rem;
    line-height: 1.4;
  }
  @container (max-width: 16.2rem) {
    .paused span {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  .mirrored {
    transform: scaleX(-1);
  }
  .disc {
    display: grid;
    place-items: center;
    aspect-ratio: 1;
    height: 46px;
    height: clamp(40px, 26cqw, 84px);
    max-height: 100%;
    border-radius: 50%;
    background: var(--stage-line);
    /* A picture in place of one, with the name below it: it grows with the tile alone. */
    font-size: 19px;
    font-weight: 600;
    line-height: 1;
  }
  .speaker .disc {
    height: 124px;
    font-size: 48px;
    letter-spacing: -0.01em;
  }
  .empty .disc {
    background: none;
    border: 2px dashed var(--stage-line);
    color: var(--on-stage-2);
  }
  .corner {
    position: absolute;
    top: 8px;
    left: 8px;
    right: 8px;
  }
  figcaption {
    position: absolute;
    inset: auto 0 0;
    display: flex;
    align-items: center;
    gap: 4px;
    padding: 2px 6px 3px;
    background: var(--veil);
    /* A small tile does not grow with the letters. */
    font-size: min(0.9375rem, 19px);
    line-height: 1.2;
  }
  .speaker figcaption {
    gap: 10px;
    min-height: 38px;
    padding: 4px 12px;
    font-size: min(1.0625rem, 26px);
  }
  .end {
    display: flex;
    align-items: center;
    gap: 2px;
    margin-left: auto;
    font-variant-numeric: tabular-nums;
  }
  @container (max-width: 26rem) {
    .speaker figcaption {
      padding-inline: 10px;
      font-size: min(1rem, 22px);
    }
    .speaker figcaption > :global(svg) {
      display: none;
    }
  }
  @container (max-width: 7.5rem) {
    figcaption {
      padding-inline: 5px;
      letter-spacing: -0.03em;
    }
    .tile:not(.speaker) figcaption > :global(svg) {
      display: none;
    }
    /* The mark stands above the initials. */
    .corner {
      top: 3px;
      left: 3px;
    }
    .cornered .disc {
      align-self: end;
    }
  }
  .note {
    position: absolute;
    top: 6px;
    left: 6px;
    padding: 0 6px;
    border-radius: 6px;
    background: var(--stage);
    font-size: 1rem;
    line-height: 1.4;
  }
  .marked {
    background: var(--on-stage);
    color: var(--ink);
    font-weight: 600;
  }
  /* In a small picture the note needs the place of the initials. What is small depends on the
     letters. */
  @container (min-width: 9.31rem) and (max-width: 16.2rem) {
    .noted .disc {
      visibility: hidden;
    }
  }
  @container (max-width: 9.3rem) {
    .note {
      padding: 0;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  button {
    position: absolute;
    inset: 0;
    border: 0;
    border-radius: inherit;
    background: none;
  }
  .own-button {
    position: absolute;
    right: 10px;
    bottom: max(46px, 2.75rem);
  }
  button:hover {
    box-shadow: inset 0 0 0 3px var(--on-stage-2);
  }
  button:focus-visible {
    outline-offset: -3px;
  }
</style>
