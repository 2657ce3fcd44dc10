"""Consistency checks of a session against the same cell's other sessions. Pure.

Whoever controls the cell's server could withhold a session and hold another in its
place, leave somebody off the roster for one vote, or give two documents the same
number. Each log would still be valid on its own.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from server.base.texts import say
from server.base.times import stamp_vi
from server.oversight.verdict.carried_tasks import session_kind
from server.session.log import events as e
from server.session.log.rosters import RosterChanges, compare_rosters
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, Level
from server.verify.log.amendments import last_summons
from voting.kinds import PARTIAL

MAX_LISTED = 5  # of each kind of change
BROKEN_OFF = ("adjourned", "abandoned")


@dataclass(frozen=True, slots=True)
class SameDaySession:
    """Another session of the cell that was opened on the same day, as last reported."""

    title: str
    starts_at: datetime
    stage: str


@dataclass(frozen=True, slots=True)
class RelatedSessions:
    others: Sequence[SameDaySession] = ()
    earlier: Sequence[
        Sequence[VerifiedEntry]
    ] = ()  # the logs of those reported before, the last first


def check_against_other_sessions(
    log: Sequence[VerifiedEntry], beside: RelatedSessions
) -> Iterator[Finding]:
    for other in beside.others:
        message = _finding_text("other", title=other.title, at=stamp_vi(other.starts_at))
        level: Level = "note" if other.stage in BROKEN_OFF else "unchecked"
        yield Finding(level, message, code="same_day")
    if not beside.earlier or log[0].data is None:
        return
    if whole := next((old for old in beside.earlier if session_kind(old) not in PARTIAL), None):
        yield from _people(log, whole)
    last = beside.earlier[0]
    yield from _numbers(_register(last), _register(log), _start_time_params(last))


def _people(log: Sequence[VerifiedEntry], whole: Sequence[VerifiedEntry]) -> Iterator[Finding]:
    """Compares the session's roster with that of the last session of the whole cell."""
    before, now = _roster(whole), _roster(log)
    if session_kind(log) in PARTIAL:
        claimed_size = (last_summons(log).data or {}).get("cell_members", 0)
        had = sum(member.temporary != "here" for member in before)
        if claimed_size != had:
            yield Finding(
                "note",
                _finding_text("size", **_start_time_params(whole), said=claimed_size, had=had),
            )
        summoned = {member.member_id for member in now}
        before = [member for member in before if member.member_id in summoned]
    if changes := "; ".join(_describe_changes(compare_rosters(before, now))):
        yield Finding("note", _finding_text("roster", **_start_time_params(whole), changes=changes))


def _start_time_params(log: Sequence[VerifiedEntry]) -> dict[str, str]:
    return {"at": stamp_vi(datetime.fromisoformat((log[0].data or {})["starts_at"]))}


def _roster(log: Sequence[VerifiedEntry]) -> Sequence[e.RosterLine]:
    entry = last_summons(log)
    summons = e.from_data(entry.type, entry.data or {})
    return summons.roster if isinstance(summons, e.Convened | e.SummonsAmended) else ()


def _describe_changes(changes: RosterChanges) -> Iterator[str]:
    kinds = (("gone", changes.gone), ("new", changes.new), ("standing", changes.other))
    for kind, names in kinds:
        if names:
            more = len(names) - MAX_LISTED
            rest = _finding_text("more", count=more) if more > 0 else ""
            yield _finding_text(kind, names=", ".join(names[:MAX_LISTED]) + rest)


def _register(log: Iterable[VerifiedEntry]) -> dict[tuple[int, str], int]:
    """The number that each kind of document got, by year."""
    payloads = [entry.data for entry in log if entry.type == "documents-numbered" and entry.data]
    return {(data["year"], kind): number for data in payloads for kind, number in data["numbers"]}


def _numbers(
    then: Mapping[tuple[int, str], int],
    now: Mapping[tuple[int, str], int],
    params: Mapping[str, Any],
) -> Iterator[Finding]:
    """Check that document numbers rise by one. Sessions that end together may swap theirs."""
    problems: dict[str, list[str]] = {"again": [], "back": [], "missing": []}
    for (year, kind), number in now.items():
        last = then.get((year, kind))
        if last is not None and number != last + 1:
            problem = "again" if number == last else "back" if number < last else "missing"
            label = say(f"portal.beside.{kind}")
            problems[problem].append(_finding_text("number", kind=label, number=number, last=last))
    levels: Mapping[str, Level] = {"again": "broken", "back": "unchecked", "missing": "note"}
    for problem, labels in problems.items():
        if labels:
            yield Finding(
                levels[problem],
                _finding_text(f"number_{problem}", papers="; ".join(labels), **params),
            )


def _finding_text(key: str, /, **params: object) -> str:
    return say(f"portal.beside.{key}", **params)
