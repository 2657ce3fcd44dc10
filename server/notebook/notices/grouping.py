"""Finds the system notices that a page may fold under one heading.

Only a code with a heading in `[notice_group]` is folded. A notice that asks its reader to check or
report something has none, so that it is always read on its own.
"""

from collections import Counter
from collections.abc import Sequence

from server.base.texts import catalogue, say
from server.store.tables.messages import NoticeRow


def group_headings(rows: Sequence[NoticeRow]) -> dict[str, str]:
    """Returns the heading for each unread notice that has an unread like, by the notice's id."""
    unread = [row for row in rows if row.seen_at is None]
    counts = Counter(row.code for row in unread)
    return {
        row.id: say(f"notice_group.{row.code}", n=counts[row.code])
        for row in unread
        if counts[row.code] > 1 and f"notice_group.{row.code}" in catalogue()
    }
