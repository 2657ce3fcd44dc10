"""Reads the tasks of a draft's points for its editor, and for a draft that is not yet convened."""

from dataclasses import replace

from server.base.times import vietnam_day
from server.meeting.convening.resolution.models import PointReading, PointReadings
from server.meeting.convening.resolution.views import draft_people
from server.session.law.assignments import Reader
from server.session.law.draft_tasks import reader_of, untracked_points
from server.session.log.resolution import ResolutionText
from server.session.log.state import State
from server.store.database import Connection
from server.store.tables.meeting import CellSession


def editor_reader(conn: Connection, session: CellSession, state: State | None) -> Reader:
    """Until the opening, the editor names people by member id, and from then on by pseudonym."""
    if state and state.opened_at:
        return reader_of(state)
    people = () if session.round else draft_people(conn, session, state)
    names = tuple((person.id, person.name) for person in people)
    if state:
        return replace(reader_of(state), names=names)
    return Reader(names, vietnam_day(session.starts_at))


def point_readings(text: ResolutionText, reader: Reader) -> PointReadings:
    untracked = {point.id for point, _ in untracked_points(text.parts, text.tasks, reader)}
    wanted = untracked | {task.part for task in text.tasks}
    points = {}
    for part in text.parts:
        if part.id in wanted:
            person, due = reader.terms(part.text)
            points[part.id] = PointReading(person=person, due=due, untracked=part.id in untracked)
    return PointReadings(points=points)
