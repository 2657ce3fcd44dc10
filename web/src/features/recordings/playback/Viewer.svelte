<!-- The recording and its timeline beside what is said of it: for the officer's dossier and for the cell's leaders. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import CirclePlay from '@lucide/svelte/icons/circle-play';
  import LockKeyhole from '@lucide/svelte/icons/lock-keyhole';
  import { Action } from '$lib/state/action.svelte';
  import { ApiError, get, needsStepUp } from '$lib/api/client';
  import { checkFile } from '$lib/api/files';
  import { isOfficerUrl } from '$lib/api/routes';
  import type { DossierUrl, SessionUrl } from '$lib/api/routes';
  import { texts } from '$lib/i18n';
  import { router } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { desk } from '$texts/vi/desk';
  import FactorPrompt from '$features/accounts/identity/FactorPrompt.svelte';
  import Films from './Films.svelte';
  import Transcript from '../transcription/Transcript.svelte';
  import { momentOf } from './link';
  import { Player } from './player.svelte';
  import Players from './Players.svelte';
  import Points from './Points.svelte';
  import Purpose from '$features/accounts/access/Purpose.svelte';
  import Timeline from './Timeline.svelte';
  import { t as course } from '$texts/vi/course';

  interface Props {
    /** `/api/sessions/x` or `/api/officer/sessions/x` */
    base: SessionUrl | DossierUrl;
    /** Opening is itself an act that is written down: wait for a press. */
    ask?: boolean;
    /** The session was held in one room. */
    unrecorded?: boolean;
    player?: Player | null;
    /** Stands beside the player. */
    beside: Snippet;
    /** Is used while listening, and so stands before the long transcript. */
    children?: Snippet;
  }
  let {
    base,
    ask = false,
    unrecorded = false,
    player = $bindable(null),
    beside,
    children,
  }: Props = $props();
  const t = texts(desk);
  const opening = new Action({ stepUp: true });

  /** The player's tries when a proof was asked for and not given: it is not asked for again. */
  let declined = $state(-1);

  let purpose = $state<'unasked' | 'asked' | 'stated'>('unasked');

  const moment = $derived(momentOf(router.search));

  function begin() {
    if (ask && purpose !== 'stated') purpose = 'asked';
    else void open();
  }

  const open = () =>
    opening.run(async () => {
      const recording = await get(`${base}/recording`);
      const from = player ? null : moment;
      player = new Player(recording, player);
      if (from) player.seek(from.at - Date.parse(recording.started_at));
      if (from && (ask || from.hear)) player.listen(player.at);
    });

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
      opening.awaitingStepUp = open;
    }
  }

  function close() {
    opening.awaitingStepUp = null;
    declined = player?.tries ?? -1;
  }

  $effect(() => {
    if (player?.failed && player.tries !== declined) untrack(() => void inquire(player!));
  });

  // "Listen" spares the press that opens it; still nothing opens before the purpose is stated.
  $effect(() => {
    if (moment?.hear && ask && !unrecorded) untrack(() => player || begin());
  });

  $effect(() => {
    void base;
    if (!ask) untrack(() => void open()); // which reads and replaces the player
  });
</script>

<div class={['viewer', { open: player || !ask }]}>
  <div class="side">
    {#if player}<div class="points">
        <Points {player} onreload={open} error={opening.error} />
      </div>{/if}
    <div class={['beside', { first: ask }]}>{@render beside()}</div>
  </div>
  <div class="player">
    {#if player}
      {#key player}<Players {player} {base} />{/key}
    {:else if unrecorded}
      <div class="closed on-stage"><p>{course('room.unrecorded')}.</p></div>
    {:else}
      <div class="closed on-stage">
        <LockKeyhole size={36} />
        <p>{opening.error || (ask ? t('player.locked') : t('player.loading'))}</p>
        {#if ask}<p class="why">{t('player.locked.why')}</p>{/if}
        {#if (ask || opening.error) && opening.code !== 'recording_destroyed'}
          <Button busy={opening.busy} onclick={begin}>
            {#snippet icon()}<CirclePlay size={22} />{/snippet}
            {t('player.open')}
          </Button>
        {/if}
      </div>
    {/if}
  </div>
  {#if player}<div class="line"><Timeline {player} /></div>{/if}
</div>
{@render children?.()}
{#if player}<Films {base} onplay={() => player?.interrupt()} />{/if}
{#if player}<Transcript {base} {player} />{/if}
{#if purpose === 'asked' && isOfficerUrl(base)}
  <Purpose
    {base}
    onstated={() => {
      purpose = 'stated';
      void open();
    }}
    onclose={() => (purpose = 'unasked')}
  />
{/if}
{#if opening.awaitingStepUp}
  <FactorPrompt onproven={() => opening.resume()} onclose={close} />
{/if}

<style>
  .viewer {
    display: grid;
    grid-template-areas: 'side side player';
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 16px;
    padding: 16px 24px;
  }
  /* Who speaks is seen large, right above the timeline; what stands beside it scrolls. */
  .open {
    grid-template:
      'side player' clamp(400px, 54vh, 680px) 'line line' auto / minmax(0, 1fr)
      minmax(0, 1.05fr);
  }
  .side {
    grid-area: side;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 12px;
  }
  .open .side {
    position: relative;
    margin: -4px;
    padding: 4px;
    overflow-y: auto;
  }
  .beside {
    display: flex;
    flex-direction: column;
    gap: 8px;
    min-width: 0;
  }
  .player {
    grid-area: player;
    align-self: start;
    overflow: hidden;
    border-radius: var(--r-card);
  }
  .open .player {
    align-self: stretch;
  }
  /* With many people only their rows move; scale and pictures stay. */
  .line {
    grid-area: line;
    max-height: clamp(240px, 44vh, 560px);
    margin: 0 -24px;
    overflow: auto;
    border-block: 1px solid var(--line);
  }
  .closed {
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 12px;
    height: 100%;
    min-height: 380px;
    padding: 24px;
    background: var(--stage);
    color: var(--on-stage);
    text-align: center;
  }
  .why {
    color: var(--on-stage-2);
    font-size: 1rem;
  }
  @media (max-width: 1099px) {
    .viewer {
      display: flex;
      flex-direction: column;
      padding: 12px;
    }
    .side {
      display: contents;
    }
    .points,
    .beside:not(.first) {
      order: 1;
    }
    .player {
      align-self: stretch;
      margin: 0 -12px;
      border-radius: 0;
    }
    .closed {
      min-height: 0;
    }
    .line {
      max-height: none;
      margin: -16px -12px 0;
    }
  }
</style>
