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
from server.verify.log.sittings import EarlierSittings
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
    earlier: Sequence[Log] = ()  # the logs of the sessions reported before, newest first
    same_round: Sequence[Log] = ()  # the other reported sessions of its round of party groups


def check_against_other_sessions(
    log: Sequence[VerifiedEntry], beside: RelatedSessions
) -> Iterator[Finding]:
    for other in beside.others:
        key = "same_day" if other.reported or other.stage in BROKEN_OFF else "same_day_unreported"
        yield finding(f"committee_sessions.{key}", at=stamp_vi(other.opened_at))
    if log[0].data is None:
        return
    yield from _check_round(log, beside.same_round)
    whole_cell_logs = (
        old_log for old_log in beside.earlier if session_kind(old_log) not in PARTIAL
    )
    if whole_cell_log := next(whole_cell_logs, None):
        yield from _check_roster(log, whole_cell_log)
    if previous_log := _numbered_before(log, beside):
        yield from _check_document_numbers(log, previous_log)


def round_of(log: Log) -> RoundLine | None:
    """Returns the round of party groups that a log states, if it is readable."""
    try:
        return stored_line((log[0].data or {}).get("round")) if log else None
    except ValueError:
        return None


def _check_round(log: Log, other_logs: Sequence[Log]) -> Iterator[Finding]:
    """Checks that a round's groups are the whole cell, and that nobody counts in two sessions."""
    if (line := round_of(log)) is None:
        return
    member_ids = {member.member_id for member in _roster(log)}
    round_size = len(line.in_other_groups | member_ids)
    cell_size = _claimed_cell_size(log)
    if round_size < cell_size:
        yield finding("committee_sessions.round_size", listed=round_size, members=cell_size)
    if not _is_closed(log):
        return
    for other_log in filter(_is_closed, other_logs):
        if shared_count := sum(member.member_id in member_ids for member in _roster(other_log)):
            yield finding(
                "committee_sessions.round_twice", count=shared_count, at=_opening_stamp(other_log)
            )
        if (other_line := round_of(other_log)) and other_line.groups != line.groups:
            yield finding("committee_sessions.round_differs", at=_opening_stamp(other_log))


def _claimed_cell_size(log: Log) -> int:
    size: int = (last_summons(log).data or {}).get("cell_members", 0)
    return size


def _is_closed(log: Log) -> bool:
    return any(entry.type == "closed" for entry in log)


def _numbered_before(log: Log, beside: RelatedSessions) -> Log | None:
    """Returns the log whose document numbers this one's should follow.

    The groups of a round meet side by side, so they end in another order than they begin.
    """
    last_log = beside.earlier[0] if beside.earlier else None
    if not (round_of(log) or round_of(last_log or ())):
        return last_log

    def numbering_order(session_log: Log) -> tuple[datetime, int]:
        return _time_of(session_log, "documents-numbered"), max(
            _document_numbers(session_log).values(), default=0
        )

    preceding_logs = (
        old_log
        for old_log in (*beside.earlier, *beside.same_round)
        if numbering_order(old_log) <= numbering_order(log)
    )
    return max(preceding_logs, key=numbering_order, default=last_log)


def _check_roster(
    log: Sequence[VerifiedEntry], whole_cell_log: Sequence[VerifiedEntry]
) -> Iterator[Finding]:
    """Compares the session's roster with that of the last session of the whole cell."""
    old_roster = _roster(whole_cell_log)
    roster = _roster(log)
    if session_kind(log) in PARTIAL:
        claimed_size = _claimed_cell_size(log)
        old_size = sum(member.temporary != "here" for member in old_roster)
        if claimed_size != old_size:
            yield finding(
                "committee_sessions.size",
                at=_opening_stamp(whole_cell_log),
                said=claimed_size,
                had=old_size,
            )
        expected_ids = {member.member_id for member in roster}
        if line := round_of(log):  # whoever is in no other group should be in this one
            expected_ids |= {member.member_id for member in old_roster} - line.in_other_groups
        old_roster = [member for member in old_roster if member.member_id in expected_ids]
    if changes := join(_describe_changes(compare_rosters(old_roster, roster)), "; "):
        yield finding(
            "committee_sessions.roster", at=_opening_stamp(whole_cell_log), changes=changes
        )


def _time_of(log: Log, entry_type: str) -> datetime:
    return next((entry for entry in log if entry.type == entry_type), log[-1]).time


def _opening_stamp(log: Log) -> str:
    return stamp_vi(_time_of(log, "opened"))


def _roster(log: Sequence[VerifiedEntry]) -> Sequence[events.RosterLine]:
    entry = last_summons(log)
    summons = events.from_data(entry.type, entry.data or {})
    return summons.roster if isinstance(summons, events.Convened | events.SummonsAmended) else ()


def _describe_changes(changes: RosterChanges) -> Iterator[str]:
    kinds = (("gone", changes.gone), ("new", changes.new), ("standing", changes.other))
    for kind, names in kinds:
        if names:
            omitted_count = len(names) - MAX_LISTED
            suffix = (
                phrase("committee_sessions.more", count=omitted_count) if omitted_count > 0 else ""
            )
            name_list = join([", ".join(names[:MAX_LISTED]), suffix], "")
            yield phrase(f"committee_sessions.{kind}", names=name_list)


def _document_numbers(log: Iterable[VerifiedEntry]) -> dict[tuple[int, str], int]:
    """Returns the official document numbers that a session's log assigns, by year and kind."""
    payloads = [entry.data for entry in log if entry.type == "documents-numbered" and entry.data]
    return {(data["year"], kind): number for data in payloads for kind, number in data["numbers"]}


def _check_document_numbers(log: Log, previous_log: Log) -> Iterator[Finding]:
    """Checks that document numbers rise by one, in the order in which the sessions ended."""
    previous_numbers = _document_numbers(previous_log)
    problems: dict[str, list[str]] = {"again": [], "back": [], "missing": []}
    for (year, kind), number in _document_numbers(log).items():
        previous_number = previous_numbers.get((year, kind))
        if previous_number is None or number == previous_number + 1:
            continue
        label = phrase(
            "committee_sessions.number",
            kind=phrase(f"committee_sessions.{kind}"),
            number=number,
            last=previous_number,
        )
        problems[_numbering_problem(number, previous_number)].append(label)
    if _time_of(log, "documents-numbered") < _time_of(previous_log, "documents-numbered"):
        del problems["back"]  # this session was numbered first, so lower numbers are expected
    for problem, labels in problems.items():
        if papers := join(labels, "; "):
            key = f"committee_sessions.number_{problem}"
            yield finding(key, papers=papers, at=_opening_stamp(previous_log))


def _numbering_problem(number: int, previous_number: int) -> str:
    """Names the fault of a document number that does not directly follow the previous one."""
    if number == previous_number:
        return "again"
    return "back" if number < previous_number else "missing"


@dataclass(slots=True)
class Task:
    text: str
    member_id: str
    of_committee: bool
    dues: set[str] = field(default_factory=set)  # every deadline that it was given


@dataclass(slots=True)
class TaskHistory:
    """What the logs of earlier sessions say about the cell's tasks."""

    tasks: dict[str, Task] = field(default_factory=dict)  # by id
    settled_ids: set[str] = field(default_factory=set)  # of finished or withdrawn tasks


def session_kind(log: Log) -> str:
    return str((log[0].data or {}).get("kind", "monthly"))


def earlier_sitting_ids(log: Log) -> list[str]:
    first = log[0].data if log else None
    return [row["session"] for row in EarlierSittings(first or {}).rows]


def check_carried_tasks(log: Log, earlier: Sequence[Log]) -> Iterator[Finding]:
    """Reports carried-over tasks that were dropped, changed or invented since earlier logs.

    The cell lists them without proof, and they weigh most in the score. No finding is "broken",
    because a session whose report has not come may have given or ended a task.
    """
    kind = session_kind(log)
    if kind not in (*REGULAR, "committee", "group"):
        return
    ended_logs = _logs_ended_before(earlier, log[0].time)
    history = _task_history(ended_logs)
    convening = log[0].data or {}
    carried_tasks = {row["id"]: row for row in convening.get("tasks", ())}
    summoned_ids = {row["member_id"] for row in convening["roster"]}
    handled_ids = EarlierSittings(convening).task_ids
    dropped_deadlines = [
        _last_deadline(task)
        for task_id, task in history.tasks.items()
        if task_id not in history.settled_ids
        and task_id not in carried_tasks
        and task_id not in handled_ids
        and _belongs_in_session(task, kind, summoned_ids)
    ]
    # Only a monthly session lists all tasks that were open before it.
    has_monthly_log = any(session_kind(old_log) in REGULAR for old_log in ended_logs)
    is_history_complete = kind != "committee" and has_monthly_log
    changed_texts = []
    unfounded_texts = []
    for task_id, row in carried_tasks.items():
        task = history.tasks.get(task_id)
        if task_id in history.settled_ids or (task is None and is_history_complete):
            unfounded_texts.append(row["text"])
        elif task and (row["text"] != task.text or row["due"] not in task.dues):
            changed_texts.append(row["text"])
    if dropped_deadlines:
        dates = ", ".join(dropped_deadlines[:MAX_LISTED_TASKS])
        yield finding("committee_sessions.tasks_dropped", count=len(dropped_deadlines), tasks=dates)
    if changed_texts:
        yield _finding_on_tasks("changed", changed_texts)
    if unfounded_texts:
        yield _finding_on_tasks("unfounded", unfounded_texts)


def _logs_ended_before(logs: Sequence[Log], moment: datetime) -> list[Log]:
    ended_logs = []
    for log in logs:
        timeline = session_timeline(log)
        if timeline and timeline.ended < moment.timestamp():
            ended_logs.append(log)
    return ended_logs


def _belongs_in_session(task: Task, kind: str, summoned_ids: set[str]) -> bool:
    """Checks if a session of this kind has to carry an open task over."""
    if task.of_committee != (kind == "committee"):
        return False
    return kind != "group" or task.member_id in summoned_ids


def _last_deadline(task: Task) -> str:
    """Returns a task's latest deadline as day/month/year."""
    return "/".join(reversed(max(task.dues).split("-")))


def _finding_on_tasks(problem: str, texts: Sequence[str]) -> Finding:
    quotes = "; ".join(f"“{shorten(text, MAX_QUOTED)}”" for text in texts[:MAX_LISTED_TASKS])
    return finding(f"committee_sessions.tasks_{problem}", count=len(texts), tasks=quotes)


def _task_history(logs: Sequence[Log]) -> TaskHistory:
    history = TaskHistory()
    for log in logs:
        _add_session_tasks(history, log)
    return history


def _add_session_tasks(history: TaskHistory, log: Log) -> None:
    """Adds the tasks that a session carried over, gave, withdrew or reviewed to the history."""
    convening = log[0].data or {}
    of_committee = session_kind(log) == "committee"
    member_ids = {row["id"]: row["member_id"] for row in roster_of(log)}
    rows = list(convening.get("tasks", ()))
    last_reviews = {}
    for entry in log:
        data = entry.data
        if not data:
            continue
        if entry.type == "task-given":
            task_id = f"{entry.session}:{data['id']}"
            rows.append({**data, "id": task_id, "member_id": member_ids[data["person"]]})
        elif entry.type == "task-withdrawn":
            history.settled_ids.add(f"{entry.session}:{data['task']}")
        elif entry.type == "task-reviewed":
            last_reviews[data["task"]] = data
    for row in rows:
        new_task = Task(row["text"], row["member_id"], of_committee)
        task = history.tasks.setdefault(row["id"], new_task)
        task.dues.add(row["due"])
    for task_id, review in last_reviews.items():
        if review["outcome"] != "ongoing":
            history.settled_ids.add(task_id)
        elif review["due"] and task_id in history.tasks:
            history.tasks[task_id].dues.add(review["due"])
