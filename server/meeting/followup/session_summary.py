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
    """People by their id at the cell. Who need not or may not come is not absent."""

    kind: str
    ended_at: datetime
    came: list[str]
    absent: dict[str, Absent]


def roll_of(state: State) -> Roll:
    members, marked = state.members.values(), (Attendance.ABSENT, Attendance.ABSENT_REASON)
    return Roll(
        kind=state.convened.kind,
        ended_at=state.ended_at or state.time,
        came=[one.line.member_id for one in members if one.attended],
        absent={
            one.line.member_id: Absent(
                name=one.line.name, excused=one.attendance is Attendance.ABSENT_REASON
            )
            for one in members
            if one.attendance in marked and not one.attended and not not_expected(one.standing)
        },
    )
