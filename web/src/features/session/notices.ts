/** The notices of a running session, and the order in which they get the one slot. */

/** The highest first. */
const PRIORITIES = [
  'connection', // this device is cut off, or its command failed
  'session', // recording stopped, quorum lost, chair away
  'answer', // the person must decide something, such as sending late speech
  'weak', // a weak connection, or a problem with a device
  'receipt', // expires after RECEIPT_MS in the slot
  'info', // lasting information, such as a guest's presence
] as const;

export const RECEIPT_MS = 5000;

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

/** The notice to show, then those that wait. `expired` has the titles of receipts already shown. */
export function chooseNotices(
  candidates: readonly MaybeNotice[],
  expired: readonly string[] = [],
): Notice[] {
  return candidates
    .filter((notice) => !!notice)
    .filter(({ priority, title }) => priority !== 'receipt' || !expired.includes(title))
    .sort((a, b) => PRIORITIES.indexOf(a.priority) - PRIORITIES.indexOf(b.priority));
}

/** Screen readers announce it at once, and it also shows above a sheet. */
export const isUrgent = ({ priority }: Notice) =>
  priority === 'connection' || priority === 'session';
