<!-- The player: video and audio of a recording, and what the session had before it then. -->
<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text';
  import Maximize from '@lucide/svelte/icons/maximize';
  import { texts } from '$lib/i18n';
  import type { DossierUrl, SessionUrl } from '$lib/api/routes';
  import { desk } from '$texts/vi/desk';
  import { t as say } from '$texts/vi/player';
  import Controls from './Controls.svelte';
  import CountView from './CountView.svelte';
  import Everybody from './Everybody.svelte';
  import Thumbnail from './Thumbnail.svelte';
  import { handleShortcut } from './shortcuts';
  import Matter from './Matter.svelte';
  import Notice from './Notice.svelte';
  import { showingAt } from './matter';
  import { openPlayers } from './open-players';
  import PaperThen from './PaperThen.svelte';
  import type { Player } from './player.svelte';
  import VideoTrack from './VideoTrack.svelte';
  import AudioTrack from './AudioTrack.svelte';
  import PlayedCaptions from './PlayedCaptions.svelte';
  import { preferences } from './preferences.svelte';
  import SoundControls from './SoundControls.svelte';
  import ViewerName from './ViewerName.svelte';
  import { seenAt, trackKey } from './timeline';
  import ViewModes from './ViewModes.svelte';
  import PersonPicker from './PersonPicker.svelte';

  interface Props {
    player: Player;
    base: SessionUrl | DossierUrl;
    /** There is no room for every voter's face. */
    compact: boolean;
  }
  let { player, base, compact }: Props = $props();
  const t = texts(desk);
  const recording = $derived(player.recording);
  /** Whole seconds, so that lists are not drawn anew with every frame. */
  const second = $derived(Math.floor(player.at / 1000) * 1000);

  const voices = $derived(recording.tracks.filter((track) => track.kind === 'audio'));
  const pictured = $derived(
    new Set(recording.tracks.filter((track) => track.kind === 'video').map(trackKey)),
  );
  const seen = $derived(seenAt(recording, second));
  const showing = $derived(showingAt(recording, player.at));
  const count = $derived(compact ? null : player.count);
  const main = $derived(player.main);
  const mainTrack = $derived(main ? player.pictureOf(main) : null);
  /** Beside a shared screen, the speaker comes first. */
  const others = $derived(
    (player.screen && main
      ? [...new Set([main, ...seen])]
      : [...new Set([...seen, ...pictured])].filter((key) => key !== main)
    ).slice(0, 3),
  );

  let stage = $state<HTMLElement | null>(null);
  // iPhones let only a video itself fill the screen.
  const fills = 'fullscreenEnabled' in document && document.fullscreenEnabled;
  function fill() {
    if (document.fullscreenElement) void document.exitFullscreen();
    else void stage?.requestFullscreen();
  }

  $effect(() => {
    const shown = player;
    shown.start();
    openPlayers.add(shown);
    return () => {
      shown.stop();
      openPlayers.delete(shown);
    };
  });
</script>

<svelte:window onkeydown={(event) => handleShortcut(event, player, fill)} />

<section class="player on-stage" aria-label={t('player.title')} bind:this={stage}>
  <div class="ways">
    <ViewModes {player} />
    {#if fills}<button onclick={fill}><Maximize size={20} />{t('player.fill')}</button>{/if}
  </div>
  <div class="pictures">
    <div class={['main', { counting: count }]}>
      {#if player.everybody}
        <Everybody {player} {seen} />
      {:else if count}
        <CountView {player} {count} />
      {:else if player.screen}
        <VideoTrack {player} track={player.screen} name={player.screen.name} large />
        <p class="sharer">{say('screen', { name: player.screen.name })}</p>
      {:else if main}
        <VideoTrack {player} track={mainTrack} name={player.nameOf(main)} large />
        <PersonPicker {player} {main} />
      {:else}
        <p class="none">{t('player.no_picture')}</p>
      {/if}
      <ViewerName />
      <Notice {player} />
    </div>
    {#if count}
      <!-- The faces need the whole width. -->
    {:else if player.vote}
      <div class="vote"><Matter {...player.vote} /></div>
    {:else if showing}
      <div class="paper"><PaperThen {base} session={recording.session_id} {showing} /></div>
    {:else if others.length && !player.everybody}
      <div class="others">
        {#each others as key (key)}<Thumbnail {player} {key} />{/each}
      </div>
    {/if}
  </div>
  {#if preferences.captions.value}
    <div class="captions"><PlayedCaptions {base} {player} /></div>
  {:else if player.item}
    <p class="item">
      <b>{player.item.label}</b>
      {#each player.papers as paper, i (i)}
        <span><FileText size={18} />{paper.label}</span>
      {/each}
    </p>
  {/if}
  {#each voices as track (track.id)}<AudioTrack {player} {track} />{/each}
  <div class="buttons"><Controls {player} /></div>
  <div class="buttons more"><SoundControls {player} /></div>
</section>

<style>
  .player {
    display: grid;
    grid-template:
      'ways more' auto
      'pictures pictures' minmax(0, 1fr)
      'item item' auto
      'buttons buttons' auto / minmax(0, 1fr) auto;
    gap: 6px 4px;
    height: 100%;
    min-height: 0;
    padding: 8px 12px;
    background: var(--stage);
    color: var(--on-stage);
  }
  .ways {
    grid-area: ways;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
  }
  .captions {
    grid-area: item;
    align-self: center;
  }
  .sharer {
    position: absolute;
    top: 0;
    left: 0;
    padding: 2px 10px;
    border-bottom-right-radius: var(--r-chip);
    background: var(--veil);
    font-size: 1rem;
  }
  .pictures {
    grid-area: pictures;
    display: flex;
    gap: 8px;
    min-height: 0;
  }
  .main {
    position: relative;
    overflow: hidden;
    flex: 3.3;
    min-width: 0;
    border-radius: var(--r-tile);
    background: var(--stage-2);
  }
  .counting {
    display: flex;
    flex-direction: column;
    border-radius: 0;
    background: none;
  }
  /* No notice covers a face. */
  .counting > :global(div.notice) {
    top: 0;
    bottom: auto;
  }
  .counting > :global(div.notice:has(button)) {
    position: static;
    align-self: center;
    padding-block: 4px 0;
    transform: none;
  }
  .others {
    flex: 1;
    min-width: 0;
    display: grid;
    grid-auto-rows: minmax(0, 1fr);
    gap: 8px;
  }
  .vote {
    flex: 1.9;
    min-width: 0;
  }
  .paper {
    position: relative;
    flex: 3.3;
    min-width: 0;
  }
  .none {
    position: absolute;
    inset: auto 0 45%;
    text-align: center;
    color: var(--on-stage-2);
  }
  .item {
    grid-area: item;
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
    font-size: 1rem;
    line-height: 1.35;
  }
  .item span {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    color: var(--on-stage-2);
  }
  .buttons {
    grid-area: buttons;
  }
  .more {
    grid-area: more;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
  }
  .ways button,
  .buttons :global(button) {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    min-height: 48px;
    padding: 6px 8px;
    border: 0;
    border-radius: var(--r-small);
    background: none;
    color: var(--on-stage);
    font-size: 1rem;
    font-weight: 600;
  }
  .ways button:hover,
  .buttons :global(button:hover:enabled:not(.play)) {
    background: var(--stage-2);
  }
  /* Where the page scrolls, it has room. */
  @media (max-width: 1099px) {
    .pictures {
      min-height: max(184px, 40vh);
    }
  }
  @media (max-width: 599px) {
    .player {
      grid-template: 'ways' 'pictures' 'item' 'buttons' 'more' / minmax(0, 1fr);
    }
    .pictures {
      flex-direction: column;
      min-height: 0;
    }
    .main {
      flex: none;
      aspect-ratio: 16 / 9;
    }
    .counting {
      aspect-ratio: auto;
    }
    .others {
      grid-auto-flow: column;
      grid-auto-columns: minmax(0, 1fr);
      grid-auto-rows: 56px;
    }
    .vote {
      flex: none;
      max-height: 22vh;
      overflow: auto;
    }
    .paper {
      flex: none;
      height: 16rem;
    }
    .more {
      justify-content: flex-start;
    }
  }
</style>
