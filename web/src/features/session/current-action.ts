/** Chooses the one thing that a member's home page asks for. */
import type { components } from '$lib/api/schema';
import type { SessionListed } from '$lib/api/types';
import { isOver, isRunning, memberStep, order } from './sessions';

export type MemberHome = components['schemas']['MemberHome'];
type Task = MemberHome['tasks'][number];

export type SessionAction = { kind: 'join' | 'reply' | 'read'; session: SessionListed };
export type OtherAction =
  | { kind: 'sign'; signatures: MemberHome['signatures'][number] }
  | { kind: 'catchUp'; session: MemberHome['missed'][number] }
  | { kind: 'confirm'; session: MemberHome['confirmations'][number] }
  | { kind: 'resolution'; session: MemberHome['resolutions'][number] }
  | { kind: 'report'; task: Task };

export interface Situation {
  /** See `nextSession`. */
  session?: SessionListed;
  unreadDraft?: boolean;
  home?: MemberHome;
  /** What was followed or dismissed on this device, as `markOf` names it. */
  followed: readonly string[];
  now: number;
}

const DAY_MS = 24 * 3_600_000;
/** A task is asked about from so long before its day, and again so long after a report. */
const REPORT_MS = 7 * DAY_MS;
/** An older resolution is no news, as on a new phone. */
const NEWS_MS = 30 * DAY_MS;

export const markOf = (kind: 'confirm' | 'answered' | 'resolution', session: string) =>
  `${kind}/${session}`;

export const isForNextSession = (action: SessionAction | OtherAction): action is SessionAction =>
  action.kind === 'join' || action.kind === 'reply' || action.kind === 'read';

/** Nobody opened it, and its day has passed. */
const lapsed = (session: SessionListed, now: number) =>
  (session.stage === 'convened' || session.stage === 'waiting') &&
  now - Date.parse(session.starts_at) > DAY_MS;

/** The session that the home page shows: the running one, or else the nearest one to come. */
export function nextSession(all: readonly SessionListed[], now: number): SessionListed | undefined {
  const coming = order(all).filter((one) => !isOver(one) && one.stage !== 'draft');
  const open = coming.filter((one) => !one.removed);
  return open.find((one) => !lapsed(one, now)) ?? open[0] ?? coming[0];
}

/** What others wait for comes first: join, reply, sign. Then read, catch up, confirm, and the rest. */
export function currentAction(situation: Situation): SessionAction | OtherAction | undefined {
  const { session, now } = situation;
  const forSession = sessionAction(situation);
  const other = otherAction(situation);
  if (session && lapsed(session, now)) return other ?? forSession;
  if (forSession?.kind === 'read' && other?.kind === 'sign') return other;
  return forSession ?? other;
}

function sessionAction({ session, unreadDraft, now }: Situation): SessionAction | undefined {
  if (!session || session.removed) return undefined;
  const absent = session.reply === 'absent' && session.reply_answer !== 'refused';
  // A comment on the draft is the only say that an absent member has.
  const toRead = !!unreadDraft || (!absent && session.documents_read < session.documents);
  const kind = memberStep(session, session.reply, toRead, now);
  if (kind === 'wait' || (kind === 'join' && absent && !isRunning(session))) return undefined;
  return { kind, session };
}

export function otherAction({ home, followed, now }: Situation): OtherAction | undefined {
  if (!home) return undefined;
  const [signatures] = home.signatures;
  if (signatures) return { kind: 'sign', signatures };
  const [missed] = home.missed;
  if (missed) return { kind: 'catchUp', session: missed };
  const asked = home.confirmations.find(({ id }) => !followed.includes(markOf('confirm', id)));
  if (asked) return { kind: 'confirm', session: asked };
  const [signed] = home.resolutions;
  if (
    signed &&
    now - Date.parse(signed.meets_at) < NEWS_MS &&
    !followed.includes(markOf('resolution', signed.id))
  )
    return { kind: 'resolution', session: signed };
  const task = home.tasks.find((one) => needsReport(one, now));
  return task && { kind: 'report', task };
}

function needsReport({ due, report }: Task, now: number): boolean {
  if (Date.parse(due) - now > REPORT_MS) return false;
  return !report || (report.state !== 'done' && now - Date.parse(report.reported_at) > REPORT_MS);
}
