<!-- The whole room in pages: six pictures on a phone, 25 on a desk. Only these are asked for. -->
<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { MediaQuery } from 'svelte/reactivity';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import type { MediaParticipant } from '$lib/media/room.svelte';
  import { roomStage } from '$texts/vi/room-stage';
  import PersonTile from './PersonTile.svelte';
  import { columns, everybody } from './stage';

  interface Props {
    view: SessionView;
    seats: readonly MediaParticipant[];
    /** Keeps the pressed picture large. */
    onkeep: (key: string) => void;
    /** Where nothing else leads back. */
    onclose?: () => void;
  }
  let { view, seats, onkeep, onclose }: Props = $props();
  const t = texts(roomStage);

  const wide = new MediaQuery('min-width: 1100px');
  const most = $derived(wide.current ? 25 : 6);
  const all = $derived(everybody(view, seats));
  const pages = $derived(Math.max(1, Math.ceil(all.length / most)));
  let turned = $state(0);
  const page = $derived(Math.min(turned, pages - 1));
  const shown = $derived(all.slice(page * most, (page + 1) * most));
</script>

<section aria-label={t('everybodyTitle')}>
  <div class="faces" style:--columns={columns(Math.min(most, all.length), wide.current)}>
    {#each shown as spot (spot.key)}
      <PersonTile {view} {spot} as="full" onpress={() => onkeep(spot.key)} />
    {/each}
  </div>
  <nav>
    {#if pages > 1}
      <button disabled={!page} onclick={() => (turned = page - 1)}>
        <ChevronLeft size={20} />{t('pageBack')}
      </button>
      <span role="status">{t('page', { page: page + 1, pages })}</span>
      <button disabled={page === pages - 1} onclick={() => (turned = page + 1)}>
        {t('pageNext')}<ChevronRight size={20} />
      </button>
    {/if}
    {#if onclose}
      <button
        class="back"
        onclick={onclose}
        {@attach (button) => button.focus({ preventScroll: true })}
      >
        {t('speakerAgain')}
      </button>
    {/if}
  </nav>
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
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    grid-auto-rows: minmax(5.5rem, 1fr);
    gap: 6px;
  }
  /* There the page does not scroll: everybody has to fit. */
  @media (min-width: 1100px) {
    section,
    .faces {
      min-height: 0;
    }
  }
  nav {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 4px;
  }
  button {
    display: inline-flex;
    align-items: center;
    gap: 4px;
    min-height: 48px;
    padding: 4px 8px;
    border: 0;
    border-radius: var(--r-small);
    background: none;
    font-size: 1rem;
    font-weight: 600;
  }
  button:hover {
    background: var(--stage-2);
  }
  button:disabled {
    color: var(--on-stage-2);
    font-weight: 400;
    cursor: default;
  }
  .back {
    margin-left: auto;
  }
</style>
