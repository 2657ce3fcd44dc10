/** Loads the code of a session's screens before a step needs it, one screen at a time. */
import { SvelteSet } from 'svelte/reactivity';
import type { SessionView } from '$lib/api/types';
import { loadWithRetry } from '$lib/browser/lazy-load';
import type { MediaRoom } from '$lib/media/room.svelte';
import type { LiveSession } from '$features/session/protocol/live.svelte';

type Load = () => Promise<unknown>;

/** The first tracks are published and subscribed meanwhile. */
const DELAY_MS = 3000;
const SAVING_DELAY_MS = 60_000;

const FOR_PAPERS = [() => import('./ShownPaper.svelte')];
const FOR_TEXTS = [() => import('../texts/ItemTextStage.svelte')];
const FOR_RESULT = [() => import('./Result.svelte')];
const ALWAYS = [
  () => import('$features/session/vote/ReceiptDetails.svelte'),
  () => import('./Gallery.svelte'),
  () => import('./Strip.svelte'),
  () => import('../followup/UnderReview.svelte'),
  () => import('$features/session/vote/BallotText.svelte'),
  () => import('$features/session/protocol/draft'),
  () => import('../resolution/DraftStage.svelte'),
  () => import('./BoxTurnout.svelte'),
  () => import('../recess/Recess.svelte'),
];

/** Where data is saved, a download would disturb speech. It waits until the cell is not sitting. */
export function mayPreload(
  view: Pick<SessionView, 'mode' | 'opened_at' | 'stage'>,
  media: Pick<MediaRoom, 'savesData' | 'hears' | 'state'> | null,
  here: boolean,
): boolean {
  if (!media) return here || view.mode === 'in_room';
  if (!media.savesData) return media.state !== 'joining';
  return media.hears && (!view.opened_at || view.stage === 'recess');
}

/** Call it while a component is being made. `own`: the page's screens, loaded after the stage's. */
export function preloadScreens(
  page: () => { live: LiveSession; media: MediaRoom | null; here?: boolean },
  own: readonly Load[] = [],
) {
  const requested = new SvelteSet<Load>();
  let due = $state(false);
  let loading = $state(false);
  const delay = $derived.by(() => {
    const { live, media, here = false } = page();
    if (!live.view || live.link === 'lost' || !mayPreload(live.view, media, here)) return null;
    return media?.savesData ? SAVING_DELAY_MS : DELAY_MS;
  });
  $effect(() => {
    due = false;
    if (delay === null) return;
    const timer = setTimeout(() => (due = true), delay);
    return () => clearTimeout(timer);
  });
  $effect(() => {
    const { view } = page().live;
    if (loading || !view) return;
    const forPapers = view.documents.length ? FOR_PAPERS : [];
    const forTexts = view.items.some(({ text }) => text) ? FOR_TEXTS : [];
    // A result is shown only briefly. Before the ballot, its download would take the connection.
    const urgent = view.motion?.my_choice ? FOR_RESULT : [];
    const wanted = due ? [...forTexts, ...forPapers, ...FOR_RESULT, ...ALWAYS, ...own] : urgent;
    const next: Load | undefined = wanted.find((load) => !requested.has(load));
    if (!next) return;
    requested.add(next);
    loading = true;
    void loadWithRetry(next, true).then(() => (loading = false));
  });
}
