/** How a member's list of sessions is ordered. */
import type { SessionListed, Stage } from '$lib/api/types';

const OVER: readonly Stage[] = ['closed', 'abandoned', 'adjourned'];
const BEFORE: readonly Stage[] = ['draft', 'convened'];

export const isOver = ({ stage }: { stage: Stage | null }): boolean =>
  stage !== null && OVER.includes(stage);

export const isRunning = (one: Pick<SessionListed, 'stage'>): boolean =>
  !isOver(one) && !BEFORE.includes(one.stage);

/** Running first, then by nearness in time: coming ones soonest first, past ones latest first. */
export function order(sessions: readonly SessionListed[]): SessionListed[] {
  const time = (one: SessionListed) => new Date(one.meets_at).getTime();
  const rank = (one: SessionListed) => (isRunning(one) ? 0 : isOver(one) ? 2 : 1);
  return sessions.toSorted((a, b) => {
    const by = rank(a) - rank(b);
    if (by) return by;
    return rank(a) === 2 ? time(b) - time(a) : time(a) - time(b);
  });
}

/** How long before its start it is time to join a session. */
const JOINING_MS = 30 * 60_000;

/** What a summoned member is asked to do now: reply, then read, and join when it is time. */
export function memberStep(
  session: Pick<SessionListed, 'stage' | 'starts_at'>,
  reply: SessionListed['reply'] | undefined,
  toRead: boolean,
  now: number,
): 'reply' | 'read' | 'wait' | 'join' {
  const opened = isRunning(session) && session.stage !== 'waiting';
  if (opened || Date.parse(session.starts_at) - now <= JOINING_MS) return 'join';
  return reply === 'none' ? 'reply' : toRead ? 'read' : 'wait';
}

export const ONE_ROOM = 'tap-trung';
/** The way in; for a session in one room it switches no camera on. */
export const entryPath = ({ id, mode }: { id: string; mode: string }): string =>
  `/phien/${id}/vao${mode === 'in_room' ? `?${ONE_ROOM}` : ''}`;
