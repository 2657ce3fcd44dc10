/** Loads the code of a session's screens before a step needs it, one screen at a time. */
import { onMount } from 'svelte';
import { SvelteSet } from 'svelte/reactivity';
import type { SessionView } from '$lib/api/types';
import { loadWithRetry } from '$lib/browser/lazy-load';
import type { MediaRoom } from '$lib/media/room.svelte';
import type { LiveSession } from '$features/session/protocol/live.svelte';

type Load = () => Promise<unknown>;

/** The media connection is set up first. */
const DELAY_MS = 3000;

const FOR_PAPERS = [() => import('./ShownPaper.svelte')];
const ALWAYS = [
  () => import('$features/session/vote/ReceiptDetails.svelte'),
  () => import('./Result.svelte'),
  () => import('../followup/UnderReview.svelte'),
  () => import('$features/session/vote/BallotText.svelte'),
  () => import('$features/session/protocol/draft'),
  () => import('../resolution/DraftStage.svelte'),
  () => import('./BoxTurnout.svelte'),
];

/** In a data-saving mode a download would disturb speech, so it waits until the cell is not sitting. */
export function mayPreload(
  view: Pick<SessionView, 'mode' | 'opened_at' | 'stage'>,
  media: Pick<MediaRoom, 'mode' | 'hears'> | null,
  here: boolean,
): boolean {
  if (!media) return here || view.mode === 'in_room';
  return media.mode === 'full' || (media.hears && (!view.opened_at || view.stage === 'recess'));
}

/** Call it while a component is being made. `own`: the page's screens, loaded after the stage's. */
export function preloadScreens(
  page: () => { live: LiveSession; media: MediaRoom | null; here?: boolean },
  own: readonly Load[] = [],
) {
  const requested = new SvelteSet<Load>();
  let idle = $state(false);
  onMount(() => {
    const timer = setTimeout(() => (idle = true), DELAY_MS);
    return () => clearTimeout(timer);
  });
  $effect(() => {
    const { live, media, here = false } = page();
    const { view } = live;
    if (!idle || !view || live.link === 'lost' || !mayPreload(view, media, here)) return;
    const wanted = [...(view.documents.length ? FOR_PAPERS : []), ...ALWAYS, ...own];
    const next: Load | undefined = wanted.find((load) => !requested.has(load));
    if (!next) return;
    requested.add(next);
    idle = false;
    void loadWithRetry(next, true).then(() => (idle = true));
  });
}
