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
    glance: bool = False  # seen only as a search hit, which does not count as bulk access


@dataclass(frozen=True, slots=True)
class AccessThresholds:
    """Limits for unusual access: `many` dossiers in `minutes`, and night hours in Vietnam."""

    many: int
    minutes: int
    night_from: int
    night_to: int


@dataclass(frozen=True, slots=True)
class UnusualAccess:
    """One person's bulk or night-time reading of session dossiers.

    `dossiers` is the night's total, or the highest count within the time window.
    """

    kind: Literal["many", "night"]
    name: str
    first: datetime
    last: datetime
    dossiers: int
    sessions: frozenset[str]


def find_unusual_access(
    entries: Iterable[AccessEntry], limits: AccessThresholds
) -> list[UnusualAccess]:
    """Returns the periods of bulk and night access, newest first."""
    people = defaultdict[str, list[AccessEntry]](list)
    for access in sorted(entries, key=lambda entry: entry.at):
        people[access.account_id].append(access)
    anomalies = [
        anomaly
        for accesses in people.values()
        for anomaly in (*_bulk_access(accesses, limits), *_night_access(accesses, limits))
    ]
    return sorted(anomalies, key=lambda anomaly: (anomaly.last, anomaly.name), reverse=True)


def _bulk_access(entries: Sequence[AccessEntry], limits: AccessThresholds) -> list[UnusualAccess]:
    """Returns the periods in which many dossiers were read, merging overlapping ones."""
    entries = [access for access in entries if not access.glance]
    periods = list[UnusualAccess]()
    begin = 0
    window = timedelta(minutes=limits.minutes)
    for end, access in enumerate(entries, 1):
        while access.at - entries[begin].at >= window:
            begin += 1
        sessions = frozenset(entry.session_id for entry in entries[begin:end])
        if len(sessions) < limits.many:
            continue
        first = entries[begin].at
        peak = len(sessions)
        if periods and first <= periods[-1].last:
            before = periods.pop()
            first = before.first
            peak = max(peak, before.dossiers)
            sessions |= before.sessions
        periods.append(
            UnusualAccess(
                kind="many",
                name=access.name,
                first=first,
                last=access.at,
                dossiers=peak,
                sessions=sessions,
            )
        )
    return periods


def _night_access(
    entries: Sequence[AccessEntry], limits: AccessThresholds
) -> Iterator[UnusualAccess]:
    nights = defaultdict[date, list[AccessEntry]](list)
    for access in entries:
        local = access.at.astimezone(VIETNAM)
        if _is_night(local.hour, limits):
            nights[(local - timedelta(hours=limits.night_to)).date()].append(access)
    for night in nights.values():
        sessions = frozenset(entry.session_id for entry in night)
        first, last = night[0], night[-1]
        yield UnusualAccess(
            kind="night",
            name=last.name,
            first=first.at,
            last=last.at,
            dossiers=len(sessions),
            sessions=sessions,
        )


def _is_night(hour: int, limits: AccessThresholds) -> bool:
    if limits.night_from <= limits.night_to:
        return limits.night_from <= hour < limits.night_to
    return hour >= limits.night_from or hour < limits.night_to
