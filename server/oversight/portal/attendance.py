"""The attendance chart of an ended session, from its record. Pure.

Times are milliseconds since the opening.
"""

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta
from typing import Literal, TypedDict

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.recordings.chapters import result_summary
from server.recordings.timeline import gap_reason, section_title, sections
from server.session.log.state import Attendance
from server.session.minutes.current.sentences import vote_names
from server.session.record.people import Absence, Cause, Person, WaitCause, all_absences
from server.session.record.periods import Period, within, without
from server.session.record.record import SessionRecord, Vote
from server.session.record.waits import parts_outside
from server.verify.log.held_vote import short_title

NeverCame = Literal["excused", "unexcused", "kept_out", "turned_away", "uncalled", "not_counted"]
Standing = Literal["official", "probationary", "exempt", "visitor"]
Outcome = Literal["", "passed", "rejected", "void"]

_NEVER_CAME: dict[Attendance, NeverCame] = {
    Attendance.ABSENT_REASON: "excused",
    Attendance.ABSENT: "unexcused",
    Attendance.REMOVED: "turned_away",
}


class ChartSpan(Model):
    start_ms: int
    end_ms: int


class ChartSection(ChartSpan):
    text: InterfaceText


class ChartHeadcount(Model):
    present: int
    base: int
    needed: int


class ChartCount(ChartSpan, ChartHeadcount):
    pass


class ChartVote(ChartSpan):
    name: InterfaceText  # its item, as the minutes cite it
    text: str
    outcome: Outcome  # none for an election
    figures: InterfaceText


class ChartAbsence(ChartSpan):
    cause: Cause | WaitCause | NeverCame | Literal["not_present"]
    reason: str = ""
    missed: InterfaceText = ""  # names of votes
    brief: bool = False  # the minutes do not list it, but the headcount shows it


class ChartMember(Model):
    name: str
    standing: Standing
    attended: bool
    minutes: int
    absences: list[ChartAbsence]


class AttendanceChart(Model):
    opened_at: datetime
    length_ms: int
    minutes: int
    roll_ms: int | None  # the end of the roll call
    items: list[ChartSection]
    pauses: list[ChartSpan]  # recesses and idle hours
    counts: list[ChartCount]  # in working time, from the roll call on
    lowest: ChartHeadcount | None  # before the approval of the minutes
    without_quorum: list[ChartSpan]
    hall_outages: list[ChartSpan]
    server_outages: list[ChartSpan]
    sound: list[ChartSpan] | None  # None if the log's law does not state it
    picture: list[ChartSpan] | None
    gaps: list[ChartSection]  # the recorder's outages, with their reasons
    votes: list[ChartVote]
    members: list[ChartMember]  # absences first


class _Times(TypedDict):
    start_ms: int
    end_ms: int


def attendance_chart(record: SessionRecord) -> AttendanceChart:
    state = record.state
    lowest = record.lowest_count
    # From law 4 on, a checkpoint says whether sound and picture were being recorded.
    media_logged = state.convened.under_law(4)
    items = ((s.start, s.end, section_title(item)) for s, item in sections(state) if item)
    gaps = ((gap.start, gap.end, gap_reason(gap.reason)) for gap in state.recorder.gaps)
    people = sorted(record.people.values(), key=lambda person: _rank(record, person))
    return AttendanceChart(
        opened_at=record.opened_at,
        length_ms=_ms(record, record.ended_at),
        minutes=record.minutes,
        roll_ms=_ms(record, state.roll_at) if state.roll_at else None,
        items=list(_sections(record, items)),
        pauses=_spans(record, [*record.recesses, *record.idle]),
        counts=list(_counts(record)),
        lowest=ChartHeadcount.from_row(lowest) if lowest else None,
        without_quorum=_spans(record, record.without_quorum),
        hall_outages=_spans(record, record.hall_outages),
        server_outages=_spans(record, record.outages),
        sound=_spans(record, record.recorded("sound")) if media_logged else None,
        picture=_spans(record, record.recorded("picture")) if media_logged else None,
        gaps=list(_sections(record, gaps)),
        votes=[_vote(record, vote) for vote in record.votes.values()],
        members=[_member(record, person) for person in people],
    )


def _ms(record: SessionRecord, at: datetime) -> int:
    return max(0, (min(at, record.ended_at) - record.opened_at) // timedelta(milliseconds=1))


def _times(record: SessionRecord, period: Period) -> _Times:
    return {"start_ms": _ms(record, period.start), "end_ms": _ms(record, period.end)}


def _spans(record: SessionRecord, periods: Iterable[Period]) -> list[ChartSpan]:
    return [ChartSpan(**_times(record, period)) for period in periods]


def _sections(
    record: SessionRecord, parts: Iterable[tuple[datetime, datetime | None, str]]
) -> Iterator[ChartSection]:
    for start, end, text in parts:
        times = _times(record, Period(start, end or record.ended_at))
        if times["start_ms"] < times["end_ms"]:
            yield ChartSection(**times, text=short_title(text))


def _counts(record: SessionRecord) -> Iterator[ChartCount]:
    counts = [record.corrected(count, count.at) for count in record.state.history.counts]
    ends = [*(count.at for count in counts), record.ended_at][1:]
    for count, end in zip(counts, ends, strict=True):
        if count.at < end:
            for period in within([Period(count.at, end)], record.working):
                yield ChartCount.from_row(count, **_times(record, period))


def _vote(record: SessionRecord, vote: Vote) -> ChartVote:
    result = vote.motion.result
    outcome, figures = result_summary(result) if result else ("", "")
    return ChartVote(
        **_times(record, vote.period),
        name=vote_names(record, [vote.motion.id]),
        text=short_title(vote.motion.text),
        outcome=outcome if result else "void",
        figures=figures,
    )


def _rank(record: SessionRecord, person: Person) -> tuple[int, datetime]:
    if not person.attended:
        return 0 if person.expected else 3, record.opened_at
    away = [*(absence.period for absence in person.absences), *person.reconnects]
    return (1, away[0].start) if away else (2, record.opened_at)


def _member(record: SessionRecord, person: Person) -> ChartMember:
    absences = sorted(_absences(record, person), key=lambda absence: absence.start_ms)
    return ChartMember.from_row(person, standing=_standing(person), absences=absences)


def _standing(person: Person) -> Standing:
    line = person.member.line
    if line.temporary == "here":
        return "visitor"
    if not line.official:
        return "probationary"
    return "exempt" if line.exempt else "official"


def _absences(record: SessionRecord, person: Person) -> Iterator[ChartAbsence]:
    """Yields the member's waits, and the rest of the time in which they were away."""
    wait_periods = [wait.period for wait in person.waits]
    session = Period(record.opened_at, record.ended_at)
    for wait in (wait for wait in person.waits if wait.period.overlaps(session)):
        missed = _missed_in(record, person.absences, wait.period)
        yield ChartAbsence(**_times(record, wait.period), cause=wait.cause, missed=missed)
    if not person.attended:
        cause = _why_never_counted(person)
        for period in without([session], wait_periods) if wait_periods else [session]:
            yield ChartAbsence(**_times(record, period), cause=cause, reason=person.member.reason)
        return
    for absence in person.absences:
        for part in parts_outside(absence, wait_periods, record.vote_periods):
            missed = vote_names(record, part.missed)
            times = _times(record, part.period)
            yield ChartAbsence.from_row(part, **times, cause=_cause(absence, part), missed=missed)
    listed = {absence.period for absence in person.absences}
    for absence in all_absences(record.state, person.member, record.ended_at):
        if absence.period not in listed and not record.is_reconnection(absence):
            yield ChartAbsence(**_times(record, absence.period), cause=absence.cause, brief=True)


def _cause(absence: Absence, part: Absence) -> Cause | Literal["not_present"]:
    """A wait that failed is followed by no new departure or loss, and its start is no arrival."""
    if absence.cause == "late":
        return "late" if part.period.end == absence.period.end else "not_present"
    return "not_present" if part.follows_wait and part.cause != "unreached" else part.cause


def _missed_in(record: SessionRecord, absences: Iterable[Absence], period: Period) -> str:
    motions = dict.fromkeys(motion for absence in absences for motion in absence.missed)
    return vote_names(record, (m for m in motions if record.votes[m].period.overlaps(period)))


def _why_never_counted(person: Person) -> NeverCame:
    if not person.expected or person.absence_waived:
        return "not_counted"
    return "kept_out" if person.kept_out else _NEVER_CAME.get(person.member.attendance, "uncalled")
