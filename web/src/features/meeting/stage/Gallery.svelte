<!-- Everybody who is there, in pages of equal tiles. Only the page in view receives video. -->
<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import { roomStage } from '$texts/vi/room-stage';
  import PersonTile from './PersonTile.svelte';
  import { columns, everybody } from './layout';
  import type { TileActions } from './tile-actions';

  interface Props {
    view: SessionView;
    seats: readonly MediaParticipant[];
    /** Of the space for faces, in rem. */
    width: number;
    height: number;
    actions: TileActions;
    /** The key of a picture that is shown large beside the gallery. */
    except?: string;
    /** A tile after the faces, on every page. */
    lastTile?: Snippet;
    /** Returns to the speaker, where the gallery has replaced that view. */
    onclose?: () => void;
  }
  let { view, seats, width, height, actions, except, lastTile, onclose }: Props = $props();
  const t = texts(roomStage);
  const NAV_REM = 3.25;

  const fit = (length: number, least: number) => Math.max(1, Math.floor(length / least));
  const lastTiles = $derived(lastTile ? 1 : 0);
  const places = $derived(Math.min(25, fit(width, 7) * fit(height - NAV_REM, 5.5)));
  const most = $derived(Math.max(1, places - lastTiles));
  const all = $derived(everybody(view, seats).filter((spot) => spot.key !== except));
  const pages = $derived(Math.max(1, Math.ceil(all.length / most)));
  let turned = $state(0);
  const page = $derived(Math.min(turned, pages - 1));
  const shown = $derived(all.slice(page * most, (page + 1) * most));
  const across = $derived(columns(Math.min(most, all.length) + lastTiles, width, height - NAV_REM));
  const as = $derived(width / across > 12 ? 'full' : width / across > 9 ? 'small' : 'tiny');
</script>

<section aria-label={t('everybodyTitle')}>
  <div class="faces" style:--columns={across}>
    {#each shown as spot (spot.key)}
      <PersonTile {view} {spot} {as} {actions} />
    {/each}
    {@render lastTile?.()}
  </div>
  <div class="pages" hidden={pages === 1 && !onclose}>
    {#if pages > 1}
      <button aria-label={t('pageBack')} disabled={!page} onclick={() => (turned = page - 1)}>
        <ChevronLeft size={24} />
      </button>
      <span role="status">{t('page', { page: page + 1, pages })}</span>
      <button
        aria-label={t('pageNext')}
        disabled={page === pages - 1}
        onclick={() => (turned = page + 1)}
      >
        <ChevronRight size={24} />
      </button>
    {/if}
    {#if onclose}<button
        class="back"
        onclick={onclose}
        {@attach (button) => button.focus({ preventScroll: true })}
      >
        {t('speakerAgain')}
      </button>{/if}
  </div>
</section>

<style>
  section {
    flex: 1;
    min-width: 0;
    display: flex;
    flex-direction: column;
    gap: 4px;
  }
  .faces {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    grid-auto-rows: minmax(0, 1fr);
    gap: 6px;
  }
  .pages {
    display: flex;
    align-items: center;
    gap: 4px;
    font-size: min(1rem, 21px);
  }
  .pages[hidden] {
    display: none;
  }
  button {
    display: grid;
    place-items: center;
    min-width: 48px;
    min-height: 48px;
    padding: 4px 8px;
    border: 0;
    border-radius: var(--r-small);
    background: none;
    font-weight: 600;
    line-height: 1.2;
    outline-offset: -3px;
  }
  button:hover {
    background: var(--stage-2);
  }
  button:disabled {
    color: var(--stage-line);
    cursor: default;
  }
  .back {
    margin-left: auto;
  }
</style>
