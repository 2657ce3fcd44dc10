"""Consistency checks of a session against the same cell's other sessions. Pure.

Whoever controls the cell's server could withhold a session and hold another in its
place, leave somebody off the roster for one vote, or give two documents the same
number. Each log would still be valid on its own.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from server.base.times import stamp_vi
from server.base.user_text import shorten
from server.meeting.rounds.groups import stored_line
from server.session.log import events
from server.session.log.events_convened import RoundLine
from server.session.log.rosters import RosterChanges, compare_rosters
from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.log.amendments import last_summons, roster_of
from server.verify.log.session_times import session_timeline
from voting.kinds import PARTIAL, REGULAR
from voting.translatable import join

MAX_LISTED = 5  # of each kind of change
BROKEN_OFF = ("adjourned", "abandoned")
MAX_LISTED_TASKS = 5  # of each kind
MAX_QUOTED = 80  # characters of each task
Log = Sequence[VerifiedEntry]


@dataclass(frozen=True, slots=True)
class SameDaySession:
    """Another session of the cell that was opened on the same day, as last reported."""

    opened_at: datetime
    stage: str
    reported: bool  # until then its kind is unknown


@dataclass(frozen=True, slots=True)
class RelatedSessions:
    others: Sequence[SameDaySession] = ()
    earlier: Sequence[
        Sequence[VerifiedEntry]
    ] = ()  # the logs of those reported before, the last first
    same_round: Sequence[Log] = ()  # the other reported sessions of its round of party groups


def check_against_other_sessions(
    log: Sequence[VerifiedEntry], beside: RelatedSessions
) -> Iterator[Finding]:
    for other in beside.others:
        key = "same_day" if other.reported or other.stage in BROKEN_OFF else "same_day_unreported"
        yield finding(f"committee_sessions.{key}", at=stamp_vi(other.opened_at))
    if log[0].data is None:
        return
    yield from _round(log, beside.same_round)
    if whole := next((old for old in beside.earlier if session_kind(old) not in PARTIAL), None):
        yield from _people(log, whole)
    if before := _numbered_before(log, beside):
        yield from _numbers(log, before)


def round_of(log: Log) -> RoundLine | None:
    """Returns the round of party groups that a log states, if it is readable."""
    try:
        return stored_line((log[0].data or {}).get("round")) if log else None
    except ValueError:
        return None


def _round(log: Log, others: Sequence[Log]) -> Iterator[Finding]:
    """Checks that a round's groups are the whole cell, and that nobody counts in two sessions."""
    if (line := round_of(log)) is None:
        return
    own = {member.member_id: member.name for member in _roster(log)}
    listed = len(line.in_other_groups | own.keys())
    if listed < (members := (last_summons(log).data or {}).get("cell_members", 0)):
        yield finding("committee_sessions.round_size", listed=listed, members=members)
    for other in filter(_is_closed, others if _is_closed(log) else ()):
        if twice := sum(member.member_id in own for member in _roster(other)):
            yield finding("committee_sessions.round_twice", count=twice, at=_opening(other))
        if (theirs := round_of(other)) and theirs.groups != line.groups:
            yield finding("committee_sessions.round_differs", at=_opening(other))


def _is_closed(log: Log) -> bool:
    return any(entry.type == "closed" for entry in log)


def _numbered_before(log: Log, beside: RelatedSessions) -> Log | None:
    """Returns the log whose document numbers this one's should follow.

    The groups of a round meet side by side, so they end in another order than they begin.
    """
    last = beside.earlier[0] if beside.earlier else None
    if not (round_of(log) or round_of(last or ())):
        return last

    def order(of: Log) -> tuple[datetime, int]:
        return _time_of(of, "documents-numbered"), max(_register(of).values(), default=0)

    before = (old for old in (*beside.earlier, *beside.same_round) if order(old) <= order(log))
    return max(before, key=order, default=last)


def _people(log: Sequence[VerifiedEntry], whole: Sequence[VerifiedEntry]) -> Iterator[Finding]:
    """Compares the session's roster with that of the last session of the whole cell."""
    before = _roster(whole)
    now = _roster(log)
    if session_kind(log) in PARTIAL:
        claimed_size = (last_summons(log).data or {}).get("cell_members", 0)
        had = sum(member.temporary != "here" for member in before)
        if claimed_size != had:
            yield finding("committee_sessions.size", at=_opening(whole), said=claimed_size, had=had)
        summoned = {member.member_id for member in now}
        if line := round_of(log):  # whoever is in no other group should be in this one
            summoned |= {member.member_id for member in before} - line.in_other_groups
        before = [member for member in before if member.member_id in summoned]
    if changes := join(_describe_changes(compare_rosters(before, now)), "; "):
        yield finding("committee_sessions.roster", at=_opening(whole), changes=changes)


def _time_of(log: Log, entry_type: str) -> datetime:
    return next((entry for entry in log if entry.type == entry_type), log[-1]).time


def _opening(log: Log) -> str:
    return stamp_vi(_time_of(log, "opened"))


def _roster(log: Sequence[VerifiedEntry]) -> Sequence[events.RosterLine]:
    entry = last_summons(log)
    summons = events.from_data(entry.type, entry.data or {})
    return summons.roster if isinstance(summons, events.Convened | events.SummonsAmended) else ()


def _describe_changes(changes: RosterChanges) -> Iterator[str]:
    kinds = (("gone", changes.gone), ("new", changes.new), ("standing", changes.other))
    for kind, names in kinds:
        if names:
            more = len(names) - MAX_LISTED
            rest = phrase("committee_sessions.more", count=more) if more > 0 else ""
            listed = join([", ".join(names[:MAX_LISTED]), rest], "")
            yield phrase(f"committee_sessions.{kind}", names=listed)


def _register(log: Iterable[VerifiedEntry]) -> dict[tuple[int, str], int]:
    """Returns the official document numbers that a session's log assigns, by year and kind."""
    payloads = [entry.data for entry in log if entry.type == "documents-numbered" and entry.data]
    return {(data["year"], kind): number for data in payloads for kind, number in data["numbers"]}


def _numbers(log: Log, before: Log) -> Iterator[Finding]:
    """Checks that document numbers rise by one, in the order in which the sessions ended."""
    then = _register(before)
    problems: dict[str, list[str]] = {"again": [], "back": [], "missing": []}
    for (year, kind), number in _register(log).items():
        last = then.get((year, kind))
        if last is not None and number != last + 1:
            problem = "again" if number == last else "back" if number < last else "missing"
            params = {"kind": phrase(f"committee_sessions.{kind}"), "number": number, "last": last}
            problems[problem].append(phrase("committee_sessions.number", **params))
    if _time_of(log, "documents-numbered") < _time_of(before, "documents-numbered"):
        del problems["back"]
    for problem, labels in problems.items():
        if papers := join(labels, "; "):
            key = f"committee_sessions.number_{problem}"
            yield finding(key, papers=papers, at=_opening(before))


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
    first = log[0].data or {}
    kind = session_kind(log)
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
        "/".join(reversed(max(task.dues).split("-")))
        for name, task in known.items()
        if name not in settled
        and name not in brought
        and task.of_committee == (kind == "committee")
        and (kind != "group" or task.member_id in summoned)
    ]
    # Only a monthly session lists all tasks that were open before it.
    all_known = kind != "committee" and any(session_kind(old) in REGULAR for old in ended)
    changed = []
    unfounded = []
    for name, row in brought.items():
        task = known.get(name)
        if name in settled or (task is None and all_known):
            unfounded.append(row["text"])
        elif task and (row["text"] != task.text or row["due"] not in task.dues):
            changed.append(row["text"])
    if dropped:
        dues = ", ".join(dropped[:MAX_LISTED_TASKS])
        yield finding("committee_sessions.tasks_dropped", count=len(dropped), tasks=dues)
    for how, texts in (("changed", changed), ("unfounded", unfounded)):
        if texts:
            named = "; ".join(f"“{shorten(text, MAX_QUOTED)}”" for text in texts[:MAX_LISTED_TASKS])
            yield finding(f"committee_sessions.tasks_{how}", count=len(texts), tasks=named)


def _tasks(logs: Sequence[Log]) -> tuple[dict[str, Task], set[str]]:
    """Returns the tasks in session logs by id, and the ids of finished or withdrawn ones."""
    known: dict[str, Task] = {}
    settled: set[str] = set()
    for log in logs:
        first = log[0].data or {}
        of_committee = session_kind(log) == "committee"
        members = {row["id"]: row["member_id"] for row in roster_of(log)}
        rows = list(first.get("tasks", ()))
        reviews = {}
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
