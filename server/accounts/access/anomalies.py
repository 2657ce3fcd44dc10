"""Detects unusual access: many dossiers in a short time, or access at night. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Literal

from server.base.times import VIETNAM


@dataclass(frozen=True, slots=True)
class AccessEntry:
    """One entry of an access log."""

    at: datetime
    account_id: str
    name: str
    session_id: str
    glance: bool = False  # a search showed a line of it: one page of hits is not many dossiers


@dataclass(frozen=True, slots=True)
class AccessThresholds:
    """`many` dossiers within `minutes`; a night lasts from one hour to another in Vietnam."""

    many: int
    minutes: int
    night_from: int
    night_to: int


@dataclass(frozen=True, slots=True)
class UnusualAccess:
    """`dossiers`: of a night all, else the most within the minutes of the limit."""

    kind: Literal["many", "night"]
    name: str
    first: datetime
    last: datetime
    dossiers: int
    sessions: frozenset[str]


def find_unusual_access(
    looks: Iterable[AccessEntry], limits: AccessThresholds
) -> list[UnusualAccess]:
    """The newest first."""
    people = defaultdict[str, list[AccessEntry]](list)
    for access in sorted(looks, key=lambda one: one.at):
        people[access.account_id].append(access)
    found = [
        one
        for accesses in people.values()
        for one in (*_bulk_access(accesses, limits), *_night_access(accesses, limits))
    ]
    return sorted(found, key=lambda one: (one.last, one.name), reverse=True)


def _bulk_access(looked: Sequence[AccessEntry], limits: AccessThresholds) -> list[UnusualAccess]:
    """Overlapping periods are reported as one."""
    looked = [access for access in looked if not access.glance]
    found, begin, within = list[UnusualAccess](), 0, timedelta(minutes=limits.minutes)
    for end, access in enumerate(looked, 1):
        while access.at - looked[begin].at >= within:
            begin += 1
        sessions = frozenset(one.session_id for one in looked[begin:end])
        if len(sessions) < limits.many:
            continue
        first, most = looked[begin].at, len(sessions)
        if found and first <= found[-1].last:
            before = found.pop()
            first, most = before.first, max(most, before.dossiers)
            sessions |= before.sessions
        found.append(UnusualAccess("many", access.name, first, access.at, most, sessions))
    return found


def _night_access(
    looked: Sequence[AccessEntry], limits: AccessThresholds
) -> Iterator[UnusualAccess]:
    nights = defaultdict[date, list[AccessEntry]](list)
    for access in looked:
        local = access.at.astimezone(VIETNAM)
        if _is_night(local.hour, limits):
            nights[(local - timedelta(hours=limits.night_to)).date()].append(access)
    for night in nights.values():
        sessions = frozenset(one.session_id for one in night)
        first, last = night[0], night[-1]
        yield UnusualAccess("night", last.name, first.at, last.at, len(sessions), sessions)


def _is_night(hour: int, limits: AccessThresholds) -> bool:
    if limits.night_from <= limits.night_to:
        return limits.night_from <= hour < limits.night_to
    return hour >= limits.night_from or hour < limits.night_to
