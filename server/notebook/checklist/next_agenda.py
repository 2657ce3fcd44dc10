"""Composes next month's agenda from the last one and from what was left open. Pure."""

import re
from collections.abc import Sequence
from dataclasses import replace

from server.base.months import month_number
from server.base.texts import say
from server.meeting.convening.agenda import MAX_ITEMS
from server.meeting.convening.named_months import shift_months
from server.meeting.convening.open_business import OpenItem
from server.store.tables.meeting import AgendaItemRow, SessionRow


def next_agenda(
    model: SessionRow, agenda: Sequence[AgendaItemRow], business: Sequence[OpenItem], month: int
) -> list[AgendaItemRow]:
    """Returns the model's monthly items, and the open business before the closing ones.

    A monthly item that was left open stands once, in its place. Each row keeps the ids of its
    original.
    """
    open_rows = {(item.row.session_id, item.row.id): item.row for item in business}
    rows = []
    for row in agenda:
        if _recurs(row, model.kind):
            latest_row = open_rows.pop((row.session_id, row.id), row)
            rows.append(_for_month(latest_row, month_number(model.month), month))
    place = len(rows)
    while place and rows[place - 1].kind in ("vote", "other"):
        place -= 1
    # What does not fit stays open, and the draft names it.
    carried_rows = list(open_rows.values())[: MAX_ITEMS - len(rows)]
    return [*rows[:place], *carried_rows, *rows[place:]]


def _recurs(item: AgendaItemRow, session_kind: str) -> bool:
    """Whether it is no single motion, no item about people or secrets, and no special theme."""
    is_theme = session_kind == "monthly_thematic" and say("month.theme") in item.title.lower()
    is_single_motion = item.kind == "vote" and item.decision != "resolution"
    return not (item.contents or is_single_motion or is_theme)


def is_formality(item: AgendaItemRow) -> bool:
    """Whether the item names nothing but steps of the opening or the closing."""
    remaining_title, step_count = re.subn(say("month.formalities"), "", item.title.lower())
    remaining_title = re.sub(say("month.formality_fillers"), "", remaining_title)
    return item.kind != "vote" and step_count > 0 and not any(map(str.isalnum, remaining_title))


def _for_month(item: AgendaItemRow, written_for: int, month: int) -> AgendaItemRow:
    motion = item.motion and shift_months(item.motion, written_for, month)
    return replace(item, title=shift_months(item.title, written_for, month), motion=motion)
