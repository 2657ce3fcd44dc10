<!-- The links to a role's places: words in the top bar, tabs with icons on a phone. -->
<script lang="ts">
  import Book from '@lucide/svelte/icons/book-open';
  import Calendar from '@lucide/svelte/icons/calendar';
  import FileText from '@lucide/svelte/icons/file-text';
  import House from '@lucide/svelte/icons/house';
  import Link from '@lucide/svelte/icons/link';
  import ListChecks from '@lucide/svelte/icons/list-checks';
  import Network from '@lucide/svelte/icons/network';
  import Server from '@lucide/svelte/icons/server';
  import Users from '@lucide/svelte/icons/users-round';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import type { Place } from '$lib/browser/router.svelte';
  import { frame } from '$texts/vi/frame';
  import { ADDRESSES, type Listed } from './roles';

  interface Props {
    places: readonly Listed[];
    current: Place;
    tabs?: boolean;
  }
  let { places, current, tabs = false }: Props = $props();
  const t = texts(frame);
  const ICONS: Record<Listed, typeof House> = {
    month: House,
    sessions: Calendar,
    members: Users,
    documents: FileText,
    tasks: ListChecks,
    board: House,
    cells: Users,
    summary: FileText,
    accounts: Users,
    bodies: Network,
    followers: ListChecks,
    peers: Link,
    audit: FileText,
    server: Server,
    rules: Book,
  };
  /** The accounts at a committee are those of its staff. */
  const nameOf = (place: Listed) =>
    place === 'accounts' && self.installation?.kind === 'committee' ? 'staff' : place;
</script>

<nav class={{ tabs, many: places.length > 4 }} aria-label={t('places')}>
  {#each places as place (place)}
    {const Icon = $derived(ICONS[place])}
    <a href={ADDRESSES[place]} aria-current={place === current ? 'page' : undefined}>
      {#if tabs}<Icon size={24} />{/if}<span>{t(`place.${nameOf(place)}`)}</span>
    </a>
  {/each}
</nav>

<style>
  nav {
    display: flex;
    flex: 1 1 auto;
    flex-wrap: wrap;
    align-self: stretch;
  }
  a {
    display: flex;
    align-items: center;
    min-height: 63px;
    padding: 4px 15px 0;
    border-bottom: 4px solid transparent;
    color: var(--ink-2);
    text-decoration: none;
    white-space: nowrap;
  }
  a:hover {
    background: var(--sunken);
  }
  a:focus-visible {
    outline-offset: -4px;
  }
  a[aria-current] {
    border-color: var(--ink);
    color: var(--ink);
    font-weight: 700;
  }
  .tabs a {
    flex: 1 0 auto;
    flex-direction: column;
    justify-content: center;
    gap: 2px;
    padding: 2px 2px 6px;
    border-top: 4px solid transparent;
    border-bottom: 0;
    font-size: 1rem;
    line-height: 1.3;
  }
  .tabs a[aria-current] {
    border-color: var(--ink);
  }
  /* Large text: each name in two lines takes less room than a second row of tabs. */
  .tabs {
    container-type: inline-size;
  }
  @container (max-width: 22rem) {
    span {
      width: min-content;
      line-height: 1.15;
      text-align: center;
      white-space: normal;
    }
  }
  /* Five or six names do not fit a small phone in one line each. */
  @media (max-width: 459px) {
    .many.tabs span {
      width: min-content;
      line-height: 1.15;
      text-align: center;
      white-space: normal;
    }
    .many.tabs a {
      flex-basis: 3rem;
    }
    /* English names are single long words, which cannot wrap. */
    .many.tabs a:lang(en) {
      flex-basis: auto;
      font-size: 0.875rem;
    }
  }
</style>
