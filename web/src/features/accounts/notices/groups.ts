/** Folds like notices into one row. The server says which are alike, and never folds a warning. */
import type { Notice } from '$lib/api/types';

/** One notice, or like ones in the order given. */
export type NoticeGroup = [Notice, ...Notice[]];

/** A group takes the place of its first notice. */
export function groupNotices(notices: readonly Notice[]): NoticeGroup[] {
  const groups = new Map<string, NoticeGroup>();
  for (const notice of notices) {
    const key = notice.group ? `group/${notice.group}` : notice.id;
    const group = groups.get(key);
    if (group) group.push(notice);
    else groups.set(key, [notice]);
  }
  return [...groups.values()];
}

/** `/api/me/notices` lists the oldest first. */
export const newestFirst = (unread: readonly Notice[] = []) => groupNotices(unread.toReversed());
