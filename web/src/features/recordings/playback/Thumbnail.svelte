<!-- A person's small video; a press makes it large. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { desk } from '$texts/vi/desk';
  import type { Player } from './player.svelte';
  import { cameraAt } from './timeline';
  import VideoTrack from './VideoTrack.svelte';

  let { player, key }: { player: Player; key: string } = $props();
  const t = texts(desk);
  const name = $derived(player.nameOf(key));
  /** A screen that is shown large is not shown again. */
  const track = $derived(
    player.screen ? cameraAt(player.recording, key, player.at) : player.pictureOf(key),
  );
  /** A short name leaves more of a small picture to be seen. */
  const short = $derived(player.shortName(key, name));
</script>

<button class={{ speaks: player.speaker === key }} onclick={() => player.enlarge(key)}>
  <VideoTrack {player} {track} {name} />
  <span class="foot">
    <span class="sr">{t('player.watch')} {name}</span><span aria-hidden="true">{short}</span>
  </span>
</button>

<style>
  button {
    position: relative;
    overflow: hidden;
    min-width: 0;
    min-height: 56px;
    padding: 0;
    border: 0;
    border-radius: var(--r-tile);
    background: var(--stage-2);
    color: var(--on-stage);
  }
  .speaks::after {
    content: '';
    position: absolute;
    inset: 0;
    border: 3px solid var(--on-stage);
    border-radius: inherit;
  }
  .foot {
    position: absolute;
    inset: auto 0 0;
    padding: 3px 8px;
    background: var(--veil);
    font-size: 1rem;
    line-height: 1.3;
    text-align: left;
  }
</style>
