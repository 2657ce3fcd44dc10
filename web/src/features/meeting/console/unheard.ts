/** Which speakers the chair is told were not heard. Pure. */
import type { LateSpeech, SessionView } from '$lib/api/types';
import { spansOf } from '$features/recordings/late-speech/plan';
import { total } from '$features/recordings/late-speech/spans';

/** After this the discussion has moved on. */
const RECENT_MS = 10 * 60_000;
/** Nobody is reminded of a word or two. */
const UNSENT_MS = 3000;

/** After the close and until the deadline: what other speakers can still send, if anything. */
export function unsentSpeech(
  { unheard, deadline_ms, now_ms }: Pick<LateSpeech, 'unheard' | 'deadline_ms' | 'now_ms'>,
  me: SessionView['me'],
): { people: string[]; ms: number } | null {
  if (!deadline_ms || now_ms > deadline_ms) return null;
  const open = unheard
    .filter((one) => one.sendable && one.person !== me)
    .map((one) => ({ person: one.person, ms: one.to_ms - one.from_ms - one.sent_ms }))
    .filter((one) => one.ms >= UNSENT_MS);
  if (!open.length) return null;
  return {
    people: [...new Set(open.map((one) => one.person))],
    ms: open.reduce((sum, one) => sum + one.ms, 0),
  };
}

/**
 * The last speaker with drops that ended after `read`, unless they have had the floor again.
 * `onsets` are the times at which this page heard the floor's holder begin to speak. They end a
 * drop seconds before the server does.
 */
export function lastUnheard(
  { unheard, settled_ms }: Pick<LateSpeech, 'unheard' | 'settled_ms'>,
  view: Pick<SessionView, 'me' | 'floor' | 'contributions'>,
  read: Record<string, number>,
  onsets: readonly number[] = [],
) {
  const spokeAgain = (person: string, after: number) =>
    view.contributions?.some((one) => one.person === person && Date.parse(one.began_at) >= after);
  const open = unheard
    .filter(({ person, to_ms }) => to_ms > Math.max(read[person] ?? 0, settled_ms - RECENT_MS))
    .filter(({ person, to_ms }) => person !== view.me && !spokeAgain(person, to_ms))
    .sort((a, b) => b.to_ms - a.to_ms);
  const [last] = open;
  if (!last) return null;
  const drops = open.filter((one) => one.person === last.person);
  const holdsFloor = view.floor?.person === last.person;
  const isOngoing = holdsFloor && last.ongoing;
  const heardAgainAt = isOngoing ? onsets.find((at) => at >= last.to_ms) : undefined;
  const unsettledMs = heardAgainAt === undefined ? 0 : heardAgainAt - last.to_ms;
  return {
    person: last.person,
    from: Math.min(...drops.map((one) => one.from_ms)),
    to: last.to_ms,
    count: drops.length,
    ms: total(spansOf(drops)) + unsettledMs,
    sentMs: drops.reduce((sum, one) => sum + one.sent_ms, 0),
    sendable: last.sendable,
    holdsFloor,
    lasts: isOngoing && heardAgainAt === undefined,
  };
}
