"""Checks a session's carried-over tasks against those earlier reports left open. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from server.base.shortening import shorten
from server.base.texts import say
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding
from server.verify.log.amendments import roster_of
from server.verify.log.session_times import session_timeline
from voting.kinds import REGULAR

MAX_LISTED, MAX_QUOTED = 5, 80  # tasks of each kind; characters of each
Log = Sequence[VerifiedEntry]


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
            named = "; ".join(f"“{shorten(text, MAX_QUOTED)}”" for text in texts[:MAX_LISTED])
            yield Finding("unchecked", say(f"portal.carried.{how}", count=len(texts), tasks=named))


def _tasks(logs: Sequence[Log]) -> tuple[dict[str, Task], set[str]]:
    """The tasks in the logs, and which of them are done, dropped or withdrawn."""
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
