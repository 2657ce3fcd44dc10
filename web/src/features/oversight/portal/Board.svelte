<!-- All cells of the upper committee at a glance, the running ones live, and what waits for the officer. -->
<script lang="ts">
  import Calendar from '@lucide/svelte/icons/calendar';
  import Check from '@lucide/svelte/icons/check';
  import ClockAlert from '@lucide/svelte/icons/clock-alert';
  import Inbox from '@lucide/svelte/icons/inbox';
  import Minus from '@lucide/svelte/icons/minus';
  import Radio from '@lucide/svelte/icons/radio';
  import Search from '@lucide/svelte/icons/search';
  import Server from '@lucide/svelte/icons/server';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import Undo from '@lucide/svelte/icons/undo-2';
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import type { CellTile } from '$lib/api/types';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { access } from '$texts/vi/access';
  import { desk } from '$texts/vi/desk';
  import { figures } from '$texts/vi/figures';
  import Notices from '$features/accounts/identity/Notices.svelte';
  import AccessRequest from '$features/accounts/access/AccessRequest.svelte';
  import Answers from './Answers.svelte';
  import {
    closed,
    concernOf,
    countOf,
    isSound,
    search,
    shortName,
    stands,
    stateOf,
    STATES,
    type State,
  } from './board';
  import { BoardFeed } from './feed.svelte';
  import GrantList from '$features/accounts/access/GrantList.svelte';
  import { cellPath } from '../desk/measures';
  import Running from './Running.svelte';
  import Tasks from './Tasks.svelte';
  import Send from '../dispatches/Send.svelte';

  const t = texts(desk);
  const asks = texts(access);
  const grants = resource(() => get('/api/officer/grants')).poll(60_000);
  let asking = $state.raw<CellTile | null>(null);
  const feed = new BoardFeed();
  $effect(() => {
    feed.start();
    return () => feed.stop();
  });

  let wanted = $state('');
  /** Thousands of tiles take seconds to draw: the officer's own come first, the rest on demand. */
  const PAGE = 200;
  let most = $state(PAGE);
  let only = $state<State | null>(null);
  const icons = {
    late: ClockAlert,
    returned: Undo,
    in_session: Radio,
    due: Calendar,
    overdue: ClockAlert,
    reported: Check,
    idle: Minus,
  };
  const board = $derived(feed.board);
  const tiles = $derived(
    board
      ? search(board.tiles, wanted)
          .filter((tile) => only === null || stands(tile, only))
          .sort((a, b) => +b.followed - +a.followed)
      : [],
  );
  const shownStates = $derived(
    board ? STATES.filter((state) => !/idle|overdue/.test(state) || countOf(board, state)) : [],
  );

  const hourOf = (tile: CellTile) =>
    tile.starts_at ? `${day(tile.starts_at).slice(0, 5)}, ${clock(tile.starts_at)}` : '';

  function iconOf(tile: CellTile) {
    if (tile.state !== 'reported' || closed(tile)) return icons[stateOf(tile)];
    return concernOf(tile) ? TriangleAlert : isSound(tile) ? Check : Inbox;
  }

  function line(tile: CellTile): string {
    if (closed(tile) && tile.state !== 'late') return t(`board.state.${stateOf(tile)}`);
    switch (stateOf(tile)) {
      case 'overdue':
        return t('board.overdue', { time: hourOf(tile) });
      case 'late':
        return t('board.late', { hours: tile.hours_late });
      case 'returned':
        return t('board.state.returned');
      case 'in_session':
        return t('board.in_session', { present: tile.present ?? 0, base: tile.base ?? 0 });
      case 'due':
        return hourOf(tile);
      case 'reported':
        return t('board.state.reported');
      case 'idle':
        return t('board.state.idle');
    }
  }
</script>

<svelte:head><title>{t('board.page')}</title></svelte:head>

{#snippet face(tile: CellTile)}
  {@const Icon = iconOf(tile)}
  <Icon size={19} />
  <span>
    <b>{shortName(tile.name)}</b>
    <span>{line(tile)}</span>
    <Answers {tile} now={board!.updated_at} brief />
    {#if tile.signatures}<span>{t(`board.signatures.${tile.signatures}`)}</span>{/if}
    {#if tile.number && wanted}<span>{tile.number}</span>{/if}
  </span>
{/snippet}

{#if !board}
  <main class="page" aria-busy={!feed.error}>
    {#if feed.error}<Banner urgent title={feed.error} />{:else}<p>{t('board.loading')}</p>{/if}
  </main>
{:else}
  <WorkHeader title={board.committee} detail={t('board.page')}>
    {#snippet chips()}
      {#if feed.link === 'open'}
        <Chip>
          {#snippet icon()}<Server size={18} />{/snippet}
          {t('board.live', { time: clock(board.updated_at) })}
        </Chip>
      {:else}
        <Chip kind="warn">
          {#snippet icon()}<Server size={18} />{/snippet}
          {t('board.lost', { time: clock(board.updated_at) })}
        </Chip>
      {/if}
      <span class="clock">{clock(new Date(reactiveNow()))}</span>
    {/snippet}
  </WorkHeader>
  <Notices />
  <main class="board">
    <aside aria-label={t('board.running')}>
      <Tasks {board} requests={grants.value?.grants.filter((one) => one.to_decide) ?? []} />
      <Running tiles={board.tiles} />
      <ErrorText text={grants.error} />
      {#if grants.value?.grants.length}
        <h2 id="xin-xem" tabindex="-1">{asks('grant.title')}</h2>
        <GrantList grants={grants.value} ondecided={grants.reload} />
      {/if}
      <Button small kind="quiet" href="/quy-dinh">{t('board.rules')}</Button>
    </aside>
    <section class="cells" aria-labelledby="board-title">
      <div><Send /></div>
      <header>
        <h2 id="board-title">
          {t('board.title', { month: board.month, n: board.tiles.length })}
        </h2>
        <label class="search">
          <Search size={22} />
          <span class="sr">{t('board.search')}</span>
          <input type="search" bind:value={wanted} placeholder={t('board.search')} />
        </label>
      </header>
      <ul class="counts">
        {#each shownStates as state (state)}
          {@const Icon = icons[state]}
          <li>
            <button
              aria-pressed={only === state}
              aria-label="{countOf(board, state)} {t(`board.state.${state}`)}"
              onclick={() => (only = only === state ? null : state)}
            >
              <strong>{countOf(board, state)}</strong>
              <span>{t(`board.state.${state}`)}</span>
              <i class={state}><Icon size={20} /></i>
            </button>
          </li>
        {/each}
      </ul>
      {#if tiles.length}
        <ul class="grid">
          {#each tiles.slice(0, most) as tile (tile.peer_id + tile.cell_id)}
            <li>
              {#if tile.session_id && ['returned', 'reported'].includes(tile.state)}
                <a
                  class={[
                    'tile',
                    stateOf(tile),
                    concernOf(tile),
                    { unsure: iconOf(tile) !== Check },
                  ]}
                  href="/ho-so/{tile.session_id}"
                >
                  {@render face(tile)}
                </a>
              {:else}
                <div class={['tile', stateOf(tile)]}>{@render face(tile)}</div>
              {/if}
              {#if tile.state === 'late' && tile.phone}
                <a class="call" href="tel:{tile.phone}">
                  {t('board.call', { name: tile.contact })}, {tile.phone}
                </a>
              {/if}
              {#if !tile.followed}
                <button class="ask" onclick={() => (asking = tile)}>
                  {asks('grant.ask')}<span class="sr">{tile.name}</span>
                </button>
              {/if}
              {#if tile.followed && tile.cell_id}
                <div class="links">
                  <a href="/cap-tren/chi-bo/{cellPath(tile)}">
                    {texts(figures)('history.short')}<span class="sr">: {shortName(tile.name)}</span
                    >
                  </a>
                  <a href="/cap-tren/so-dang-ky/{cellPath(tile)}">
                    {t('board.register')}<span class="sr">: {shortName(tile.name)}</span>
                  </a>
                </div>
              {:else if tile.dossiers.length}
                <details class="earlier">
                  <summary>{t('board.earlier', { n: tile.dossiers.length })}</summary>
                  {#each tile.dossiers as dossier (dossier.session_id)}
                    <a href="/ho-so/{dossier.session_id}">{day(dossier.starts_at)}</a>
                  {/each}
                </details>
              {/if}
            </li>
          {/each}
        </ul>
        {#if tiles.length > most}<Button onclick={() => (most += PAGE)}
            >{texts(figures)('more')}</Button
          >{/if}
      {:else}
        <p class="second">
          {wanted ? t('board.search.none', { text: wanted }) : t('board.none')}
        </p>
      {/if}
    </section>
  </main>
{/if}
{#if asking}
  {@const { peer_id, cell_id } = asking}
  <AccessRequest
    title={asks('grant.ask.cell', { name: asking.name })}
    of={{ peer_id, cell_id }}
    followers={asking.followers}
    onasked={(response) => {
      grants.value = response;
      asking = null;
    }}
    onclose={() => (asking = null)}
  />
{/if}

<style>
  .board {
    flex: 1;
    display: grid;
    grid-template-columns: 396px minmax(0, 1fr);
  }
  .cells {
    padding: 16px 24px 24px;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 16px;
  }
  .cells h2 {
    font-size: 1.5625rem;
    font-weight: 700;
    letter-spacing: -0.01em;
  }
  .search {
    display: flex;
    align-items: center;
    gap: 12px;
    flex: 0 1 330px;
    min-width: 0;
    min-height: 48px;
    padding: 0 14px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-small);
    background: var(--surface);
  }
  .search:focus-within {
    border-color: var(--ink);
    box-shadow: inset 0 0 0 1.5px var(--ink);
  }
  .search input {
    flex: 1;
    min-width: 0;
    min-height: 45px;
    border: 0;
    background: none;
    outline: none;
    font-size: 1.0625rem;
  }
  .search input::placeholder {
    color: var(--ink-3);
  }
  .counts {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    padding: 12px 0 14px;
  }
  .counts li {
    flex: 1 1 150px;
  }
  .counts button {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 10px;
    width: 100%;
    height: 100%;
    min-height: 66px;
    padding: 8px 10px 8px 12px;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--surface);
    text-align: left;
    line-height: 1.25;
  }
  .counts button[aria-pressed='true'] {
    border: 3px solid var(--ink);
    padding: 6px 8px 6px 10px;
  }
  .counts strong {
    font-size: 1.875rem;
    font-weight: 700;
    line-height: 1.3;
  }
  .counts button span {
    order: 1;
    flex: 1 0 100%;
    font-size: 1rem;
  }
  .counts i {
    flex: none;
    margin-left: auto;
    display: grid;
    place-items: center;
    width: 35px;
    height: 35px;
    border-radius: var(--r-chip);
  }
  .grid {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(158px, 1fr));
    gap: 6px;
  }
  /* The tile takes what its row has to spare, and leaves room for what stands below it. */
  .grid > li {
    display: flex;
    flex-direction: column;
  }
  .tile {
    display: flex;
    flex: 1 0 auto;
    gap: 6px;
    min-height: 59px;
    padding: 6px 2px 6px 7px;
    border-radius: var(--r-small);
    text-decoration: none;
  }
  .tile :global(svg) {
    margin-top: 3px;
  }
  .tile > span {
    display: flex;
    flex-direction: column;
    min-width: 0;
    line-height: 1.33;
  }
  .tile b {
    font-size: 1.0625rem;
  }
  .tile span span {
    font-size: 1rem;
  }
  .late {
    --answer-ink: currentColor;
    background: var(--warn);
    color: var(--surface);
  }
  .returned {
    border: 2px solid var(--warn);
    background: var(--warn-tint);
  }
  .tile.returned {
    padding: 4px 0 4px 5px;
  }
  .returned :global(svg) {
    color: var(--warn);
  }
  .in_session {
    background: var(--stage);
    color: var(--on-stage);
  }
  .in_session :global(svg) {
    color: var(--icon-dark);
  }
  .tile.in_session span span {
    color: var(--on-stage-2);
  }
  .due,
  .idle {
    border: 1.5px solid var(--line-strong);
    background: var(--surface);
  }
  .reported {
    background: var(--sunken);
  }
  .reported:not(.unsure) :global(svg) {
    color: var(--ok);
  }
  .tile.doubt {
    background: var(--warn-tint);
  }
  .doubt :global(svg) {
    color: var(--warn);
  }
  .tile.bad {
    background: var(--surface);
    box-shadow: inset 0 0 0 2px var(--red-ink);
  }
  .bad :global(svg) {
    color: var(--red-ink);
  }
  .earlier {
    padding: 0 8px;
  }
  .call,
  .ask {
    padding: 0 8px;
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    padding: 0 4px;
    font-size: 1rem;
  }
  .ask {
    border: 0;
    background: none;
    text-decoration: underline;
  }
  aside h2 {
    font-size: 1.125rem;
  }
  .ask,
  .call,
  .links a,
  .earlier summary,
  .earlier a {
    display: flex;
    align-items: center;
    min-height: 44px;
  }
  a.tile:hover {
    text-decoration: underline;
  }
  aside {
    display: flex;
    flex-direction: column;
    gap: 10px;
    padding: 16px 20px;
    background: var(--surface);
    border-right: 1px solid var(--line);
  }
  .clock {
    font-size: 1.375rem;
    font-weight: 600;
  }
  @media (max-width: 1099px) {
    .board {
      display: flex;
      flex-direction: column;
    }
    .cells {
      padding: 16px var(--side);
    }
    aside {
      border-right: 0;
      border-bottom: 1px solid var(--line);
    }
  }
  @media (max-width: 479px) {
    .grid {
      grid-template-columns: 1fr 1fr;
    }
  }
</style>
