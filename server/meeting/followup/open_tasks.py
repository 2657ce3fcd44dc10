"""Finds tasks and petitions left open by earlier sessions, for the next session to review."""

import json
from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import date
from typing import Literal

from server.base.times import VIETNAM
from server.meeting.followup import queries
from server.meeting.followup.models import PetitionListed
from server.meeting.followup.queries import EndedSessionEntry
from server.meeting.followup.task_counting import fingerprint
from server.session.log import events
from server.store.database import Connection
from server.store.federation.dispatches import answers_to_petitions
from server.store.tables.meeting import CellSession
from voting.kinds import REGULAR


@dataclass(frozen=True, slots=True)
class GivenTask:
    line: events.TaskLine
    kind: str  # of the session that gave it
    voted: bool  # it follows from a passed motion
    fingerprint: str  # with the deadline that it was given
    outcome: Literal["open", "done", "dropped"] = "open"


def event_of(row: EndedSessionEntry) -> events.Event:
    return events.from_data(row.type, json.loads(row.body)["data"])


def _day(row: EndedSessionEntry) -> str:
    return f"{row.opened_at.astimezone(VIETNAM):%Y-%m-%d}"


def open_tasks(conn: Connection, cell_id: str) -> list[GivenTask]:
    """Returns the cell's unfinished tasks, earliest deadline first."""
    return [task for task in given_tasks(conn, cell_id) if task.outcome == "open"]


def given_tasks(conn: Connection, cell_id: str, until: date = date.max) -> list[GivenTask]:
    """Returns the cell's tasks as of a day, also done and dropped ones, earliest deadline first."""
    rows = queries.log_entries(conn, cell_id, ("task-given", "task-withdrawn", "task-reviewed"))
    rows = [row for row in rows if _day(row) <= until.isoformat()]
    people = queries.summoned_members(conn, cell_id) if rows else {}
    tasks: dict[str, GivenTask] = {}
    reviews: dict[
        tuple[str, str], events.TaskReviewed
    ] = {}  # each session's latest review of a task
    for row in rows:
        session = row.session_id
        match event_of(row):
            case events.TaskGiven(name, person, text, due, motion):
                member_id, person_name = people[session, person]
                line = events.TaskLine(
                    id=f"{session}:{name}",
                    member_id=member_id,
                    name=person_name,
                    text=text,
                    due=due,
                    given_on=_day(row),
                )
                key = fingerprint(member_id, text, due)
                tasks[line.id] = GivenTask(line, row.kind, motion is not None, key)
            case events.TaskWithdrawn(name):
                tasks.pop(f"{session}:{name}", None)
            case events.TaskReviewed() as review:
                reviews[session, review.task] = review
            case _:
                pass
    for review in reviews.values():
        task = tasks.get(review.task)
        if task is None or task.outcome != "open":
            continue
        if review.outcome != "ongoing":
            outcome: Literal["done", "dropped"] = "done" if review.outcome == "done" else "dropped"
            tasks[review.task] = replace(task, outcome=outcome)
        elif review.due:
            tasks[review.task] = replace(task, line=replace(task.line, due=review.due))
    return sorted(tasks.values(), key=lambda task: task.line.due)


def tasks_for(
    conn: Connection, session: CellSession, members: Collection[str]
) -> tuple[events.TaskLine, ...]:
    """Returns the open tasks that this session must review.

    The cell's committee reviews its own, a monthly session all others, a group its members'.
    """
    kind = session.kind
    if kind not in (*REGULAR, "committee", "group"):
        return ()
    return tuple(
        task.line
        for task in open_tasks(conn, session.cell_id)
        if (task.kind == "committee") == (kind == "committee")
        and (kind != "group" or task.line.member_id in members)
    )


def list_petitions(conn: Connection, cell_id: str) -> list[tuple[str, PetitionListed]]:
    """Lists the cell's petitions, oldest first, each with the kind of its session."""
    answers = answers_to_petitions(conn, cell_id)
    petitions: dict[tuple[str, str], tuple[str, PetitionListed]] = {}
    for row in queries.log_entries(conn, cell_id, ("petition-made", "petition-withdrawn")):
        session = row.session_id
        event = event_of(row)
        if isinstance(event, events.PetitionWithdrawn):
            petitions.pop((session, event.petition), None)
        elif isinstance(event, events.PetitionMade):
            petition_view = PetitionListed(
                id=f"{session}:{event.id}",
                text=event.text,
                made_on=_day(row),
                answer=answers.get((session, event.id), ""),
            )
            petitions[session, event.id] = row.kind, petition_view
    return list(petitions.values())


def answers_for(conn: Connection, session: CellSession) -> tuple[events.AnswerLine, ...]:
    """Returns the upper committee's answers to petitions that this session has yet to read out."""
    kind = session.kind
    cell_id = session.cell_id
    if kind not in (*REGULAR, "committee"):
        return ()
    answers = [
        events.AnswerLine(id=petition.id, text=petition.text, answer=petition.answer)
        for made_in, petition in list_petitions(conn, cell_id)
        if petition.answer and (made_in == "committee") == (kind == "committee")
    ]
    rows = queries.log_entries(conn, cell_id, ("convened",)) if answers else ()
    convenings = (event_of(row) for row in rows if row.stage == "closed")
    answer_lines = {
        line for first in convenings if isinstance(first, events.Convened) for line in first.answers
    }
    return tuple(line for line in answers if line not in answer_lines)
