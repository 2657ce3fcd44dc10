/** Decides when sound is kept, and what of it is offered, sent or erased. Pure. */
import type { LateSpeech, SessionView } from '$lib/api/types';
import { audible, type Block } from './pcm';
import { intersect, merge, overlap, SAME_DROP_MS, subtract, type Span } from './spans';

/** The server reports no shorter hole, and so none that began this shortly before `settled_ms`. */
const SHORTEST_MS = 300;
/** Blocks this close together are one stretch of speech: a busy device skips some sound. */
const SEAM_MS = 500;
/** Device and recorder may disagree by this much on when a microphone was switched. */
const SWITCHING_MS = 1500;
/** Speech this far apart is offered separately: the member may want to send only one. */
const APART_MS = 30_000;
const DISCUSSING = ['open', 'roll_call', 'agenda', 'items', 'concluding', 'minutes'];

export const isRecorded = (view: SessionView) =>
  view.mode !== 'in_room' && view.kind !== 'rehearsal' && view.recorder.state !== 'off';

/** The chair has the floor while nobody else does. */
export const holdsFloor = (view: SessionView) =>
  !!view.me && view.me === (view.floor?.person ?? view.chair) && DISCUSSING.includes(view.stage);

/** What the member has pressed for. */
export interface Choices {
  approved: Span[];
  discarded: Span[];
}

interface Plan {
  /** Speech that the recording lacks, and about which the member has not decided. */
  offered: Span[];
  due: Span[];
  needless: Block[];
  /** The server has not yet seen the end of a hole. */
  growing: boolean;
}

export const spansOf = (spans: LateSpeech['missing']): Span[] =>
  spans.map((one) => ({ start: one.from_ms, end: one.to_ms }));

export function plan(
  blocks: Block[],
  server: Pick<LateSpeech, 'missing' | 'settled_ms' | 'unheard'>,
  { approved, discarded }: Choices,
): Plan {
  const long = (span: Span) => span.end - span.start >= SHORTEST_MS;
  const missing = spansOf(server.missing);
  const lacking = subtract(intersect(merge(blocks, SEAM_MS), missing), discarded);
  const unfinished = (span: Span) => span.end >= server.settled_ms;
  // One drop is one offer, also if the microphone was off or some sound arrived during it.
  const openDrops = merge(missing, SAME_DROP_MS).filter(unfinished);
  const growing = blocks.some(unfinished) ? intersect(lacking, openDrops) : [];
  const due = intersect(lacking, approved).filter(long);
  const muted = missing.filter(
    (hole) =>
      subtract([hole], lacking).length &&
      !intersect([hole], spansOf(server.unheard)).length &&
      intersect([hole], lacking).every((span) => span.end - span.start < SWITCHING_MS),
  );
  const offered = subtract(lacking, [...approved, ...growing, ...muted]).filter(
    (span) => long(span) && audible(blocks, span),
  );
  const unsettled = { start: server.settled_ms - SHORTEST_MS, end: Infinity };
  const needed = [...offered, ...due, ...growing, unsettled];
  const needless = blocks.filter((block) => !needed.some((span) => overlap(block, span)));
  return { offered, due, needless, growing: growing.length > 0 };
}

/** The spans about which the member decides next. */
export const firstOffer = (offered: Span[]) =>
  intersect(offered, merge(offered, APART_MS).slice(0, 1));

/** The first `ms` of a span, or all of it if the rest would be too short to send. */
export const firstPiece = ({ start, end }: Span, ms: number): Span => ({
  start,
  end: end - start < ms + 2 * SHORTEST_MS ? end : start + ms,
});
