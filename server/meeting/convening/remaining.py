"""Finds the agenda items that an ended session did not finish. Pure."""

from collections.abc import Sequence
from dataclasses import asdict

from server.base.texts import say
from server.session.log.events import AgendaLine
from server.session.log.state import Item, ItemStage, State
from server.store.tables.meeting import AgendaItemRow

CLOSING_MINUTES = 15  # of a sitting that has only to conclude and to approve the minutes


def remaining_agenda(state: State, summoned: Sequence[AgendaItemRow]) -> list[AgendaItemRow]:
    """Returns the items for another sitting, which needs at least one."""
    return unfinished_items(state, summoned) or [closing_row(state)]


def unfinished_items(state: State, summoned: Sequence[AgendaItemRow]) -> list[AgendaItemRow]:
    """Returns the agenda with the added items, and without the finished ones."""
    rows = {row.id: row for row in summoned}
    return [
        rows.get(key) or row_of_line(state.session, item.line)
        for key, item in state.items.items()
        if not _is_finished(state, item)
    ]


def closing_row(state: State) -> AgendaItemRow:
    """Returns the one item of a sitting whose session has finished all others."""
    title = say("convening.closing_item")
    line = AgendaLine(id="closing", number=1, kind="other", title=title, minutes=CLOSING_MINUTES)
    return row_of_line(state.session, line)


def row_of_line(session_id: str, line: AgendaLine) -> AgendaItemRow:
    values = asdict(line)
    values["contents"] = list(line.contents)
    return AgendaItemRow(session_id=session_id, **values)


def _is_finished(state: State, item: Item) -> bool:
    """Whether the item was concluded, or its draft or all its motions were adopted.

    An item for a vote is concluded only after a vote.
    """
    motions = [motion for motion in state.motions_on(item.line.id) if not motion.repeated_by]
    if item.stage is ItemStage.DONE:
        return item.line.kind != "vote" or any(motion.result for motion in motions)
    if draft := state.draft_of(item.line.id):
        return draft.adopted_by is not None
    motion_outcomes = [bool(m.result and m.result.passed and m.matter is None) for m in motions]
    return item.line.kind == "vote" and bool(motion_outcomes) and all(motion_outcomes)
