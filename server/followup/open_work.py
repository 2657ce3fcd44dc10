"""The tasks that a cell's sessions have left open, and what the next one brings back."""

import json
from collections.abc import Collection
from dataclasses import dataclass, replace

from server.session.log import events as e
from server.session.log.times import VIETNAM
from server.store import followup as store
from server.store.database import Connection
from server.store.people import Line
from voting.kinds import REGULAR


@dataclass(frozen=True, slots=True)
class OpenTask:
    line: e.TaskLine
    kind: str  # of the session that gave it


def event_of(row: Line) -> e.Event:
    return e.from_data(row["type"], json.loads(row["body"])["data"])


def open_tasks(conn: Connection, cell_id: str) -> list[OpenTask]:
    """The one due first stands first."""
    rows = store.lines(conn, cell_id, ("task-given", "task-withdrawn", "task-reviewed"))
    people = store.summoned(conn, cell_id) if rows else {}
    tasks: dict[str, OpenTask] = {}
    reviews: dict[tuple[str, str], e.TaskReviewed] = {}  # each session's last word on a task
    for row in rows:
        session = row["session_id"]
        match event_of(row):
            case e.TaskGiven(name, person, text, due):
                member_id, who = people[session, person]
                line = e.TaskLine(
                    id=f"{session}:{name}",
                    member_id=member_id,
                    name=who,
                    text=text,
                    due=due,
                    given_on=row["opened_at"].astimezone(VIETNAM).date().isoformat(),
                )
                tasks[line.id] = OpenTask(line, row["kind"])
            case e.TaskWithdrawn(name):
                tasks.pop(f"{session}:{name}", None)
            case e.TaskReviewed() as review:
                reviews[session, review.task] = review
            case _:
                pass
    for review in reviews.values():
        if review.outcome != "ongoing":
            tasks.pop(review.task, None)
        elif review.due and (task := tasks.get(review.task)):
            tasks[review.task] = replace(task, line=replace(task.line, due=review.due))
    return sorted(tasks.values(), key=lambda task: task.line.due)


def tasks_for(conn: Connection, session: Line, members: Collection[str]) -> tuple[e.TaskLine, ...]:
    """The committee reviews its own tasks, a monthly session all others, a group its members'."""
    kind = session["kind"]
    if kind not in (*REGULAR, "committee", "group"):
        return ()
    return tuple(
        task.line
        for task in open_tasks(conn, session["cell_id"])
        if (task.kind == "committee") == (kind == "committee")
        and (kind != "group" or task.line.member_id in members)
    )
