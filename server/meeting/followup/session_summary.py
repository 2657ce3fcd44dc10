"""The attendance summary of an ended session that is stored for the calendar.

The cell and the upper committee store the same summary.
"""

from datetime import datetime
from typing import Annotated

from server.base.model import Model
from server.meeting.rounds.month import RoundPart, part_of
from server.session.log.resolution import OMITTED_IF_NONE
from server.session.record.record import SessionRecord
from voting.electorate import not_expected


class Absent(Model):
    name: str
    excused: bool


class Roll(Model):
    """A session's attendance by member id. Exempt or barred members are not listed as absent."""

    kind: str
    ended_at: datetime
    came: list[str]
    absent: dict[str, Absent]
    round: Annotated[RoundPart | None, OMITTED_IF_NONE] = None


def roll_of(record: SessionRecord) -> Roll:
    people = {person.member.line.member_id: person for person in record.people.values()}
    return Roll(
        kind=record.state.convened.kind,
        round=part_of(record.state.convened.round),
        ended_at=record.ended_at,
        came=[member_id for member_id, person in people.items() if person.attended],
        absent={
            member_id: Absent(name=person.name, excused=person.excused)
            for member_id, person in people.items()
            if (person.excused or person.unexcused) and not not_expected(person.member.standing)
        },
    )
