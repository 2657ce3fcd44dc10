<!-- The player with a panel beside it: for the officer's dossier and for the cell's leaders. -->
<script lang="ts">
  import { setContext, untrack, type Snippet } from 'svelte';
  import CirclePlay from '@lucide/svelte/icons/circle-play';
  import LockKeyhole from '@lucide/svelte/icons/lock-keyhole';
  import { ApiError, needsStepUp } from '$lib/api/client';
  import { checkFile } from '$lib/api/files';
  import { isOfficerUrl } from '$lib/api/routes';
  import { texts } from '$lib/i18n';
  import { router } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { desk } from '$texts/vi/desk';
  import FactorPrompt from '$features/accounts/identity/FactorPrompt.svelte';
  import { momentOf } from './link';
  import type { Player } from './player.svelte';
  import Players from './Players.svelte';
  import Purpose from '$features/accounts/access/Purpose.svelte';
  import { Viewing } from './viewing.svelte';

  interface Props {
    viewing: Viewing;
    /** The panel takes the whole width. The player is paused and keeps its position. */
    panelOnly?: boolean;
    /** A small player. The children fill the grid areas `panel`, beside it, and `detail`, below it. */
    compact?: boolean;
    /** Another way to open the recording. */
    offer?: Snippet;
    children: Snippet;
  }
  let { viewing, panelOnly = false, compact = false, offer, children }: Props = $props();
  const t = texts(desk);
  setContext(Viewing, () => viewing);
  const { player, opening } = $derived(viewing);
  const base = $derived(viewing.base());
  /** Opening is logged, so it waits for a press, except on the leaders' page of the recording. */
  const ask = $derived(compact || isOfficerUrl(base));

  /** The player's tries when a proof was asked for and not given: it is not asked for again. */
  let declined = $state(-1);

  const moment = $derived(momentOf(router.search));

  function begin() {
    if (moment && (ask || moment.hear)) viewing.playFrom(moment.at);
    else viewing.open((opened) => moment && opened.seek(moment.at - viewing.start));
  }

  /** A file failed. Only its own address can say why: it was altered, or the proof has ended. */
  async function inquire(playing: Player) {
    const at = playing.at;
    playing.why = '';
    try {
      await checkFile(playing.failed);
      playing.why = t('player.undecodable');
    } catch (error) {
      if (error instanceof ApiError && error.code.startsWith('recording_'))
        playing.why = error.message;
      if (!needsStepUp(error) || player !== playing || opening.awaitingStepUp) return;
      playing.interrupt();
      playing.seek(at); // what passed meanwhile was not seen
      opening.awaitingStepUp = viewing.load;
    }
  }

  function close() {
    opening.awaitingStepUp = null;
    declined = player?.tries ?? -1;
  }

  $effect(() => {
    if (player?.failed && player.tries !== declined) untrack(() => void inquire(player!));
  });

  // "Listen" spares the press that opens it; still nothing opens without a purpose.
  $effect(() => {
    if (moment?.hear || !ask) untrack(() => panelOnly || begin());
  });

  $effect(() => viewing.advance());
  $effect(() => viewing.keepHeard());

  $effect(() => {
    if (panelOnly) viewing.pause();
  });
</script>

<div class={['viewer', { open: player, split: !panelOnly, compact }]}>
  <div class="player" hidden={panelOnly} data-in-use={player?.playing}>
    {#if player}
      {#key player}<Players {player} {base} {compact} />{/key}
    {:else if compact}
      <div class="closed on-stage">
        <LockKeyhole size={24} />
        <p role="status">
          {opening.error || t(opening.busy ? 'player.loading' : 'player.closed')}
        </p>
      </div>
    {:else}
      <div class="closed on-stage">
        <LockKeyhole size={36} />
        <p role="status">{opening.error || (ask ? t('player.locked') : t('player.loading'))}</p>
        {#if ask}<p class="why">{t('player.locked.why')}</p>{/if}
        {#if (ask || opening.error) && opening.code !== 'recording_destroyed'}
          <Button busy={opening.busy} onclick={begin}>
            {#snippet icon()}<CirclePlay size={22} />{/snippet}
            {t('player.open')}
          </Button>
          {@render offer?.()}
        {/if}
      </div>
    {/if}
  </div>
  <div class="side">{@render children()}</div>
</div>
{#if viewing.asksPurpose}
  <Purpose
    onstated={(purpose) => viewing.openFor(purpose)}
    onclose={() => (viewing.asksPurpose = false)}
  />
{/if}
{#if opening.awaitingStepUp}
  <FactorPrompt onproven={() => opening.resume()} onclose={close} />
{/if}

<style>
  .viewer {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
  }
  .player,
  .side {
    position: relative;
    overflow: auto;
    border-radius: var(--r-card);
  }
  .side {
    border: 1px solid var(--line);
    background: var(--surface);
  }
  .player > :global(section.player) {
    grid-template:
      'pictures pictures' minmax(0, 1fr) 'item ways' 'scale scale' 'controls more' / minmax(0, 1fr)
      auto;
    gap: 0 4px;
    padding-top: 12px;
  }
  .player :global(.buttons:not(.more)) {
    display: contents;
  }
  .player :global(p.item) {
    align-self: center;
  }
  .closed {
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 12px;
    height: 100%;
    padding: 12px;
    background: var(--stage);
    color: var(--on-stage);
    text-align: center;
  }
  .why {
    color: var(--on-stage-2);
    font-size: 1rem;
  }
  .compact {
    grid-template-areas: 'panel' 'detail' 'player';
  }
  .compact > .side {
    display: contents;
  }
  .compact > .player {
    grid-area: player;
    font-size: 1rem;
  }
  .compact .player > :global(section.player) {
    grid-template: 'pictures' minmax(0, 1fr) 'controls' / minmax(0, 1fr);
    gap: 6px;
    padding: 8px;
  }
  .compact .player :global(.pictures) {
    min-height: 8.5rem;
  }
  .compact
    .player
    :global(
      :is(
        .ways,
        p.item,
        .captions,
        .scale,
        .buttons.more,
        .pictures > :not(.main),
        .controls button:last-child
      )
    ) {
    display: none;
  }
  /* It fills the rest of the screen, and only the panel scrolls. */
  @media (min-width: 1100px) {
    .viewer {
      flex: 1 0 var(--viewer-height, 24rem);
      grid-template-rows: minmax(0, 1fr);
      contain: size;
    }
    .split {
      grid-template-columns: minmax(0, 1.65fr) minmax(0, 1fr);
    }
    .compact {
      grid-template: 'panel detail' minmax(0, 1fr) / minmax(0, 1fr) 20rem;
    }
    .compact.split {
      grid-template: 'panel player' auto 'panel detail' minmax(0, 1fr) / minmax(0, 1fr) 20rem;
    }
  }
  @media (max-width: 599px) {
    .player > :global(section.player) {
      grid-template: 'pictures' 'item' 'scale' 'controls' 'more' 'ways' / minmax(0, 1fr);
    }
    .player :global(.buttons .controls button) {
      padding-inline: 5px;
    }
    .player :global(.controls button:last-child svg),
    .closed > :global(svg),
    .why {
      display: none;
    }
  }
</style>
