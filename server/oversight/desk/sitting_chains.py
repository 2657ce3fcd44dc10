"""Relates reported sittings to each other, by the earlier ones that each log names. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import Protocol

from server.session.log.stages import BROKEN_OFF, Stage


class ReportedSitting(Protocol):
    @property
    def peer_id(self) -> str: ...
    @property
    def cell_id(self) -> str: ...
    @property
    def session_id(self) -> str: ...
    @property
    def stage(self) -> str: ...
    @property
    def earlier_sittings(self) -> Sequence[str] | None: ...


SittingKey = tuple[str, str, str]  # the ids of the peer, its cell and the sitting


def key_of(row: ReportedSitting) -> SittingKey:
    return row.peer_id, row.cell_id, row.session_id


def finished_later(rows: Iterable[ReportedSitting]) -> set[SittingKey]:
    """Returns the sittings that one of these rows continued and closed."""
    return {
        (row.peer_id, row.cell_id, earlier_id)
        for row in rows
        if row.stage == Stage.CLOSED
        for earlier_id in row.earlier_sittings or ()
    }


def by_session[S: ReportedSitting](rows: Iterable[S]) -> list[list[S]]:
    """Groups rows, given oldest first, by their first sitting.

    Each group ends with the row whose figures count, also if two continue the same sitting.
    """
    groups = defaultdict[tuple[str, str, str, bool], list[S]](list)
    for row in rows:
        first_id = row.earlier_sittings[0] if row.earlier_sittings else row.session_id
        # No log can make a session that was not broken off a part of its own.
        stands_alone = not row.earlier_sittings and row.stage not in BROKEN_OFF
        groups[row.peer_id, row.cell_id, first_id, stands_alone].append(row)
    return [sorted(group, key=_completeness) for group in groups.values()]


def _completeness(row: ReportedSitting) -> tuple[bool, int]:
    return row.stage == Stage.CLOSED, len(row.earlier_sittings or ())


def are_rivals(one: ReportedSitting, other: ReportedSitting) -> bool:
    """Whether both continue the same sitting, and neither continues the other."""
    own_ids = {*(one.earlier_sittings or ())}
    other_ids = {*(other.earlier_sittings or ())}
    is_one_chain = one.session_id in {other.session_id, *other_ids} or other.session_id in own_ids
    return bool(own_ids & other_ids) and not is_one_chain
