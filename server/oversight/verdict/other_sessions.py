"""Consistency checks of a session against the same cell's other sessions. Pure.

Whoever controls the cell's server could withhold a session and hold another in its
place, leave somebody off the roster for one vote, or give two documents the same
number. Each log would still be valid on its own.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from server.base.texts import say
from server.base.times import stamp_vi
from server.base.user_text import shorten
from server.session.log import events
from server.session.log.rosters import RosterChanges, compare_rosters
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, Level
from server.verify.log.amendments import last_summons, roster_of
from server.verify.log.session_times import session_timeline
from voting.kinds import PARTIAL, REGULAR

MAX_LISTED = 5  # of each kind of change
BROKEN_OFF = ("adjourned", "abandoned")
MAX_LISTED_TASKS, MAX_QUOTED = 5, 80  # tasks of each kind; characters of each
Log = Sequence[VerifiedEntry]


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


def _roster(log: Sequence[VerifiedEntry]) -> Sequence[events.RosterLine]:
    entry = last_summons(log)
    summons = events.from_data(entry.type, entry.data or {})
    return summons.roster if isinstance(summons, events.Convened | events.SummonsAmended) else ()


def _describe_changes(changes: RosterChanges) -> Iterator[str]:
    kinds = (("gone", changes.gone), ("new", changes.new), ("standing", changes.other))
    for kind, names in kinds:
        if names:
            more = len(names) - MAX_LISTED
            rest = _finding_text("more", count=more) if more > 0 else ""
            yield _finding_text(kind, names=", ".join(names[:MAX_LISTED]) + rest)


def _register(log: Iterable[VerifiedEntry]) -> dict[tuple[int, str], int]:
    """Returns the official document numbers that a session's log assigns, by year and kind."""
    payloads = [entry.data for entry in log if entry.type == "documents-numbered" and entry.data]
    return {(data["year"], kind): number for data in payloads for kind, number in data["numbers"]}


def _numbers(
    then: Mapping[tuple[int, str], int],
    now: Mapping[tuple[int, str], int],
    params: Mapping[str, Any],
) -> Iterator[Finding]:
    """Checks that document numbers rise by one. Sessions that end together may swap theirs."""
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


@dataclass(slots=True)
class Task:
    text: str
    member_id: str
    of_committee: bool
    dues: set[str] = field(default_factory=set)  # every deadline that it was given


def session_kind(log: Log) -> str:
    return str((log[0].data or {}).get("kind", "monthly"))


def check_carried_tasks(log: Log, earlier: Sequence[Log]) -> Iterator[Finding]:
    """Reports carried-over tasks that were dropped, changed or invented since earlier logs.

    The cell lists them without proof, and they weigh most in the score. No finding is "broken",
    because a session whose report has not come may have given or ended a task.
    """
    first, kind = log[0].data or {}, session_kind(log)
    if kind not in (*REGULAR, "committee", "group"):
        return
    convened = log[0].time.timestamp()
    ended = [
        old for old in earlier if (session := session_timeline(old)) and session.ended < convened
    ]
    known, settled = _tasks(ended)
    brought = {row["id"]: row for row in first.get("tasks", ())}
    summoned = {row["member_id"] for row in first["roster"]}
    dropped = [
        task.text
        for name, task in known.items()
        if name not in settled
        and name not in brought
        and task.of_committee == (kind == "committee")
        and (kind != "group" or task.member_id in summoned)
    ]
    # Only a monthly session lists all tasks that were open before it.
    all_known = kind != "committee" and any(session_kind(old) in REGULAR for old in ended)
    changed, unfounded = [], []
    for name, row in brought.items():
        task = known.get(name)
        if name in settled or (task is None and all_known):
            unfounded.append(row["text"])
        elif task and (row["text"] != task.text or row["due"] not in task.dues):
            changed.append(task.text)
    for how, texts in (("dropped", dropped), ("changed", changed), ("unfounded", unfounded)):
        if texts:
            named = "; ".join(f"“{shorten(text, MAX_QUOTED)}”" for text in texts[:MAX_LISTED_TASKS])
            yield Finding("unchecked", say(f"portal.carried.{how}", count=len(texts), tasks=named))


def _tasks(logs: Sequence[Log]) -> tuple[dict[str, Task], set[str]]:
    """Returns the tasks in session logs by id, and the ids of finished or withdrawn ones."""
    known: dict[str, Task] = {}
    settled: set[str] = set()
    for log in logs:
        first, of_committee = log[0].data or {}, session_kind(log) == "committee"
        members = {row["id"]: row["member_id"] for row in roster_of(log)}
        rows, reviews = list(first.get("tasks", ())), {}
        for entry in log:
            data = entry.data
            if data and entry.type == "task-given":
                name = f"{entry.session}:{data['id']}"
                rows.append({**data, "id": name, "member_id": members[data["person"]]})
            elif data and entry.type == "task-withdrawn":
                settled.add(f"{entry.session}:{data['task']}")
            elif data and entry.type == "task-reviewed":
                reviews[data["task"]] = data
        for row in rows:
            task = known.setdefault(row["id"], Task(row["text"], row["member_id"], of_committee))
            task.dues.add(row["due"])
        for name, review in reviews.items():
            if review["outcome"] != "ongoing":
                settled.add(name)
            elif review["due"] and name in known:
                known[name].dues.add(review["due"])
    return known, settled
