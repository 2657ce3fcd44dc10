"""The attendance summary of an ended session that is stored for the calendar.

The cell and the upper committee store the same summary.
"""

from datetime import datetime
from typing import Annotated

from server.base.model import Model
from server.base.times import from_text
from server.meeting.rounds.month import RoundPart, part_of
from server.session.log.resolution import OMITTED_IF_NONE
from server.session.log.stages import BROKEN_OFF
from server.session.record.record import SessionRecord
from server.session.record.sittings import WholeSession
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
    # The opening of the first sitting that took up an item, unless that one closed the session.
    began_at: Annotated[datetime | None, OMITTED_IF_NONE] = None


def roll_of(record: SessionRecord) -> Roll:
    session = WholeSession(record)
    people = {person.member.line.member_id: person for person in record.people.values()}
    came = [member_id for member_id, person in people.items() if person.attended]
    came += [member.member_id for member in session.attendees if member.member_id not in came]
    unexpected_ids = {key for key, person in people.items() if not_expected(person.member.standing)}
    openings = [from_text(sitting.opened_at) for sitting in session.earlier if sitting.items]
    if record.state.stage in BROKEN_OFF and any(i.started_at for i in record.state.items.values()):
        openings.append(record.opened_at)
    return Roll(
        kind=record.state.convened.kind,
        round=part_of(record.state.convened.round),
        ended_at=record.ended_at,
        began_at=min(openings, default=None),
        came=came,
        absent={
            member.member_id: Absent(name=member.name, excused=member.excused)
            for member in session.expected
            if (member.excused or member.unexcused) and member.member_id not in unexpected_ids
        },
    )
