"""Passages in wordings 0 to 3 for documents that are issued besides the minutes and the report.

They are the introduction, the votes, the attendance list and the list of tasks.
"""

from collections.abc import Iterator
from dataclasses import replace

from server.session.log.attendance import count_attendance
from server.session.log.resolution import DraftTask, ResolutionText
from server.session.log.state import Attendance, Member, State
from server.session.minutes.document import (
    Block,
    Table,
    paragraph,
    time_vi,
)
from server.session.minutes.earlier.course import task_table
from server.session.minutes.earlier.minutes import remark_text
from server.session.minutes.earlier.report import session_blocks
from server.session.minutes.earlier.votes import vote_paragraphs
from server.session.minutes.facts import SessionFacts, reason_of
from server.session.minutes.origins import cite

# The attendance table's columns: the text key of each heading, and the column's relative width.
_COLUMN_WIDTHS = {"n": 2, "name": 11, "standing": 5, "presence": 7, "remarks": 8}


def text(key: str, **params: object) -> str:
    return cite(f"issuing.{key}", **params)


def introduction(facts: SessionFacts) -> Iterator[Block]:
    yield from session_blocks(replace(facts, amendments=()))


def each_vote(facts: SessionFacts) -> Iterator[Block]:
    return (block for vote in facts.votes for block in vote_paragraphs(vote))


def attendance_list(facts: SessionFacts) -> Iterator[Block]:
    yield attendance_table(facts.record.logged)


def task_blocks(facts: SessionFacts) -> Iterator[Block]:
    yield from task_table(facts)
    remarks = (*(remark for item in facts.items for remark in item.said), *facts.said)
    yield from (paragraph(remark_text(remark)) for remark in remarks if remark.kind == "task")


def attendance_table(state: State) -> Table:
    """Returns the table of all roster members, with attendance as the minutes count it."""
    absence_keys = _absence_keys(state)
    rows = []
    for number, (person, member) in enumerate(state.members.items(), 1):
        line = member.line
        presence = _presence_text(member, absence_keys.get(person))
        standing = text("roll.official" if line.official else "roll.probationary")
        remarks = "; ".join(_remarks(state, member))
        rows.append((str(number), line.name, standing, presence, remarks))
    head = tuple(text(f"roll.{key}") for key in _COLUMN_WIDTHS)
    return Table(weights=tuple(_COLUMN_WIDTHS.values()), head=head, rows=tuple(rows))


def _absence_keys(state: State) -> dict[str, str]:
    """Returns the text key of each absent member's kind of absence, by person id."""
    counts = count_attendance(state)
    absentees_by_key = {
        "absent": counts.absent,
        "absent_with_reason": counts.absent_with_reason,
        "uncalled": counts.uncalled,
        "turned_away": counts.turned_away,
    }
    return {person: key for key, absentees in absentees_by_key.items() for person in absentees}


def _presence_text(member: Member, absence_key: str | None) -> str:
    """Returns where the member attended, or else the kind of their absence."""
    if member.attended:
        place = member.place.value if member.place else "remote"
        return text(f"roll.{place}")
    if absence_key is None:
        return text("roll.not_counted")
    return text(f"roll.{absence_key}")


def _remarks(state: State, member: Member) -> Iterator[str]:
    line = member.line
    is_gone = member.attendance in (Attendance.LEFT, Attendance.REMOVED)
    if line.title:
        yield line.title
    if line.exempt:
        yield text("roll.exempt")
    if line.temporary != "none":
        yield text(f"roll.{line.temporary}")
    if state.attended_by_telephone(line.id):
        yield text("roll.telephone")
    if member.attended and state.came_late(member):
        yield text("roll.came", time=time_vi(member.intervals[0].start))
    if member.attended and is_gone and member.since:
        yield text("roll.left", time=time_vi(member.since))
    if member.reason and (is_gone or not member.attended):
        yield reason_of(state, member).cited()


def task_rows(resolution: ResolutionText, _state: State) -> list[tuple[DraftTask, str]]:
    return [(task, "") for task in resolution.tasks]
