"""Decides whether a cell has met its duty to meet in a month, for cell and committee. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import astuple
from hashlib import sha256
from typing import Any, NamedTuple, Protocol

from server.session.log.events_convened import RoundLine
from voting.kinds import REGULAR


class RoundPart(NamedTuple):
    """A session's place in a round. Holds no text and nobody's name."""

    key: str  # equal only for logs that state the same round, groups and members
    group: int  # from 0
    groups: int


class MonthEntry(Protocol):
    @property
    def kind(self) -> str | None: ...
    @property
    def part(self) -> RoundPart | None: ...


def part_of(line: RoundLine | None) -> RoundPart | None:
    """Returns None also for a round that has one group, or lacks the session's own."""
    ids = [group.id for group in line.groups] if line else []
    if line is None or line.group not in ids or len(ids) < 2:
        return None
    key = sha256(ascii((line.id, *map(astuple, line.groups))).encode()).hexdigest()[:32]
    return RoundPart(key, ids.index(line.group), len(ids))


def stored_part(stored: Sequence[Any] | None) -> RoundPart | None:
    return RoundPart(*stored) if stored else None


def sessions_meeting_month[S: MonthEntry](completed: Iterable[S]) -> list[S]:
    """Returns those of a cell's completed sessions of one month that meet its duty, if any.

    A regular session does. So does a round, with the first session of each of its groups.
    A group's session outside a round never does.
    """
    meeting: list[S] = []
    rounds = defaultdict[str, dict[int, S]](dict)
    for session in completed:
        if session.kind in REGULAR:
            meeting.append(session)
        elif (part := session.part) and part.group not in rounds[part.key]:
            rounds[part.key][part.group] = session
            if len(rounds[part.key]) == part.groups:
                meeting += rounds[part.key].values()
    return meeting
