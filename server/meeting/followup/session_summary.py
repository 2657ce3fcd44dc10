"""The attendance summary of an ended session that is stored for the calendar.

The cell and the upper committee store the same summary.
"""

from datetime import datetime

from server.base.model import Model
from server.session.log.state import Attendance, State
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


def roll_of(state: State) -> Roll:
    members, marked = state.members.values(), (Attendance.ABSENT, Attendance.ABSENT_REASON)
    return Roll(
        kind=state.convened.kind,
        ended_at=state.ended_at or state.time,
        came=[member.line.member_id for member in members if member.attended],
        absent={
            member.line.member_id: Absent(
                name=member.line.name, excused=member.attendance is Attendance.ABSENT_REASON
            )
            for member in members
            if member.attendance in marked
            and not member.attended
            and not not_expected(member.standing)
        },
    )
