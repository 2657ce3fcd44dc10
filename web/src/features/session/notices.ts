/** The notices of a running session, and the order in which they get the one slot. */

/** The highest first. */
const PRIORITIES = [
  'connection', // this device is cut off, or its command failed
  'session', // recording stopped, quorum lost, chair away
  'news', // a vote was voided, late speech has arrived; ranks as `info` once it has expired
  'answer', // the person must decide something, such as sending late speech
  'offer', // must show on a weak line too: what was missed, the progress of late speech
  'weak', // a weak connection, or a problem with a device
  'receipt', // disappears once it has expired
  'info', // lasting information, such as a guest's presence
] as const;

/** After how many milliseconds in the slot a notice expires. */
export const EXPIRY: Partial<Record<Notice['priority'], number>> = { news: 15_000, receipt: 5000 };

export interface Notice {
  priority: (typeof PRIORITIES)[number];
  /** Short enough for one line, where possible. */
  title: string;
  /** The cause or the remedy. A phone shows it when the slot is unfolded. */
  text?: string;
  /** The first stands beside the title; the others show when the slot is unfolded. */
  actions?: { label: string; press: () => void }[];
}

/** Lets a caller list `condition && notice`. */
export type MaybeNotice = Notice | false | null | undefined | '';

/** The notice to show, then those that wait. `expired` has the titles of expired notices. */
export function chooseNotices(
  candidates: readonly MaybeNotice[],
  expired: readonly string[] = [],
): Notice[] {
  const rank = ({ priority, title }: Notice) =>
    PRIORITIES.indexOf(priority === 'news' && expired.includes(title) ? 'info' : priority);
  return candidates
    .filter((notice) => !!notice)
    .filter(({ priority, title }) => priority !== 'receipt' || !expired.includes(title))
    .sort((a, b) => rank(a) - rank(b));
}

/** Screen readers announce it at once, and it also shows above a sheet. */
export const isUrgent = ({ priority }: Notice) =>
  priority === 'connection' || priority === 'session';
