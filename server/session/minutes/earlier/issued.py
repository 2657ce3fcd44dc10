"""The passages that only the other issued documents have."""

from collections.abc import Iterator
from dataclasses import replace

from server.session.log.attendance import count_attendance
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
    sums = count_attendance(state)
    absence_keys = {
        person: key
        for key in ("absent", "absent_with_reason", "uncalled", "turned_away")
        for person in getattr(sums, key)
    }
    rows = []
    for number, (person, member) in enumerate(state.members.items(), 1):
        line = member.line
        place = member.place.value if member.place else "remote"
        how = text(f"roll.{place if member.attended else absence_keys.get(person, 'not_counted')}")
        standing = text("roll.official" if line.official else "roll.probationary")
        rows.append((str(number), line.name, standing, how, "; ".join(_remarks(state, member))))
    head = tuple(text(f"roll.{key}") for key in ("n", "name", "standing", "presence", "remarks"))
    return Table((2, 11, 5, 7, 8), head, tuple(rows))


def _remarks(state: State, member: Member) -> Iterator[str]:
    line = member.line
    gone = member.attendance in (Attendance.LEFT, Attendance.REMOVED)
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
    if member.attended and gone and member.since:
        yield text("roll.left", time=time_vi(member.since))
    if member.reason and (gone or not member.attended):
        yield reason_of(state, member).cited()
