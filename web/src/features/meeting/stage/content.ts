/** Chooses what the stage shows besides faces: the work at hand. */
import type { Component } from 'svelte';
import type { SessionView } from '$lib/api/types';
import type { LiveSession } from '$features/session/protocol/live.svelte';

export interface ContentProps {
  live: LiveSession;
  /** For the projector: no controls and nothing private. */
  passive?: boolean;
}

interface Content {
  /** Another key mounts the component again and ends a viewer's own choice of faces or content. */
  key: string;
  load: () => Promise<{ default: Component<ContentProps> }>;
  /** The step wants it in front of the faces. Otherwise it waits behind the switch. */
  front: boolean;
}

/**
 * Members speak in turn, and not merely one who presents a report or had the floor before the last
 * vote. The pause between two of them counts too, so that the stage does not change back and forth.
 */
function discussing(view: SessionView): boolean {
  if (!view.floor && !view.queue.length) return false;
  const state = view.items.find((one) => one.item.id === view.current_item);
  const voted = view.motion?.announced_at ?? view.motion?.opened_at;
  if (voted) {
    const last = view.floor?.since ?? view.contributions?.at(-1)?.began_at;
    return !!last && Date.parse(last) > Date.parse(voted);
  }
  if (state?.item.kind === 'report') return view.spoke_on_item > 1;
  return !!view.floor || view.spoke_on_item > 0;
}

/** An announced result stays in front until the discussion goes on. */
function result(view: SessionView): Content | null {
  if (view.motion?.state !== 'announced') return null;
  const load = () => import('./Result.svelte');
  return { key: `result ${view.motion.id}`, load, front: !discussing(view) };
}

/** A secret ballot on devices shows how many have voted, until its result is announced. */
function turnout({ motion }: SessionView): Content | null {
  if (!motion?.box || !/^(open|closed)$/.test(motion.state)) return null;
  return { key: 'turnout', load: () => import('./BoxTurnout.svelte'), front: true };
}

/**
 * The item's draft resolution. It draws the results of its own votes above the text, because the
 * work on it goes on. It gives way to a speaker unless an amendment waits.
 */
function draft(view: SessionView): Content | null {
  const { motion } = view;
  const shown = view.drafts?.find((one) => one.id === view.current_item);
  if (!shown || (motion?.state === 'announced' && !motion.draft && !view.floor)) return null;
  const amending = shown.state !== 'adopted' && shown.amendments.some((one) => one.fate === 'open');
  return {
    key: `draft ${shown.id}`,
    load: () => import('../resolution/DraftStage.svelte'),
    front: amending || !discussing(view),
  };
}

/** A shown paper yields to a vote or a discussion that began after the chair last moved in it. */
function paper(view: SessionView): Content | null {
  const { shown, shown_at } = view;
  const later = (time?: string | null) => Date.parse(time ?? '') > Date.parse(shown_at ?? '');
  if (!shown || later(view.motion?.opened_at)) return null;
  return {
    key: `paper ${shown.document}`,
    load: () => import('./ShownPaper.svelte'),
    front: !(discussing(view) && later(view.floor?.since)),
  };
}

/** The earlier task or the score that the cell is asked about. */
function review(view: SessionView): Content | null {
  const { score, under_review } = view.work;
  const scoring = score && !score.agreed && /^(items|concluding|minutes)$/.test(view.stage);
  if (!(scoring && view.work.sheet.length) && !under_review?.length) return null;
  const answering = under_review?.some(({ person }) => person === view.floor?.person);
  const load = () => import('../followup/UnderReview.svelte');
  return { key: 'review', load, front: !!answering || !view.floor };
}

/** The item's own text. Members open one about people themselves. */
function itemText(view: SessionView): Content | null {
  if (!view.item_text) return null;
  return {
    key: `text ${view.current_item}`,
    load: () => import('../texts/ItemTextStage.svelte'),
    front: !view.item_text.personal && !discussing(view),
  };
}

function recess(view: SessionView): Content | null {
  if (view.stage !== 'recess') return null;
  return { key: 'recess', load: () => import('../recess/Recess.svelte'), front: true };
}

/** The minutes while they are read out and agreed. The hall's display is not sent their text. */
function minutes(view: SessionView): Content | null {
  if (view.stage !== 'minutes' || !view.minutes_draft) return null;
  return { key: 'minutes', load: () => import('./ReadMinutes.svelte'), front: true };
}

/** In order of precedence. */
const SOURCES = [recess, paper, minutes, turnout, draft, result, review, itemText];

export function contentOf(view: SessionView): Content | null {
  const offered = SOURCES.flatMap((source) => source(view) ?? []);
  return offered.find((one) => one.front) ?? offered[0] ?? null;
}
