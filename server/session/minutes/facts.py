"""The projection of the log from which minutes and report are written, as plain data.

It uses the log up to the session's end and nothing else, so the same log gives the same
documents at any time and on any machine. Names and numbers come from here only.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import lru_cache, reduce
from typing import Annotated

from pydantic import Field

from server.base.texts import in_wording, wording_before
from server.base.times import VIETNAM, from_text
from server.session.log import events
from server.session.log.attendance import AttendanceFigures, count_attendance, seconds_present
from server.session.log.chain import Entry
from server.session.log.events import LoggedEvent
from server.session.log.fold import apply, initial_state
from server.session.log.outage_reasons import reason_text
from server.session.log.stages import ENDED, Stage
from server.session.log.state import (
    Amendment,
    Attendance,
    Item,
    ItemStage,
    Member,
    MotionStage,
    Note,
    State,
)
from server.session.minutes.corrections import correction_sentence
from server.session.minutes.course_facts import CourseFacts, course_facts
from server.session.minutes.drafts import DraftFacts, draft_facts
from server.session.minutes.origins import Origin, TypedText, members_own, noted, said_by_chair
from server.session.minutes.telephone import call_sentences
from server.session.minutes.vote_facts import VoteFacts as VoteFacts
from server.session.minutes.vote_facts import in_order_held, vote_facts
from server.session.record import people
from server.session.record.record import SessionRecord
from server.verify.malformed import Malformed
from voting.decision import DecisionKind


class NotEnded(Malformed):
    """The log has no end yet, so there is nothing to report."""


@dataclass(frozen=True, slots=True)
class Absence:
    name: str
    with_reason: bool
    reason: TypedText
    guest: bool


@dataclass(frozen=True, slots=True)
class StandingFacts:
    """A member's suspension, prosecution or reinstatement, as noted during the session."""

    name: str
    standing: str  # suspended, prosecuted, as_convened
    since: str | None  # ISO date
    document: TypedText
    at: datetime


@dataclass(frozen=True, slots=True)
class Attendee:
    """A member who attended at some time. `seconds` counts presence, not connection."""

    name: str
    title: str
    official: bool
    came_at: datetime | None  # after the roll was finished
    misnoted: datetime | None  # called absent by mistake, until then
    returns: tuple[tuple[datetime, datetime], ...]  # from leaving to coming back
    place: str  # remote, in_room; where they were last
    moves: tuple[tuple[datetime, str], ...]  # when they came to another place, and to which
    how: str  # device, code, secretary, vouch, telephone; of the last check-in
    vouched: bool  # some check-in rests on chair and secretary
    seconds: int
    drops: int
    left_at: datetime | None
    removed: bool
    reason: TypedText


@dataclass(frozen=True, slots=True)
class Remark:
    """A note of the session secretary, or an opinion that a member reserved."""

    kind: str  # opinion, reserved, task, conclusion
    name: str
    text: TypedText


@dataclass(frozen=True, slots=True)
class ItemFacts:
    number: int
    title: TypedText
    kind: str
    state: str
    started_at: datetime | None
    ended_at: datetime | None
    speakers: tuple[str, ...]
    said: tuple[Remark, ...]
    votes: tuple[VoteFacts, ...]
    conclusion: TypedText
    postponed_why: TypedText


@dataclass(frozen=True, slots=True)
class GapFacts:
    start: datetime
    end: datetime | None
    reason: str


@dataclass(frozen=True, slots=True)
class RecordingFacts:
    """What the recorder had confirmed when the session ended."""

    checkpoints: int
    last_checkpoint: str  # SHA-256 of its last signed statement before the end
    segments: int
    bytes: int
    gaps: tuple[GapFacts, ...]


@dataclass(frozen=True, slots=True)
class SessionFacts:
    session: str
    cell_name: str
    committee: str
    title: str
    mode: str
    place: str
    authorisation: events.Authorisation
    eligibility: str
    convened_at: datetime
    starts_at: datetime  # as last appointed
    stage: str  # closed, adjourned, abandoned
    end_reason: TypedText
    leaderless_since: datetime | None  # it ended because nobody entitled to the chair was there
    ended_by: str  # name; empty when the application ended it
    adjourned_until: str
    opened_at: datetime
    ended_at: datetime
    chair: str
    chair_title: str
    secretary: str
    chairs_before: tuple[str, ...]  # names of those who had the chair and gave or lost it
    secretaries_before: tuple[str, ...]
    members: int  # this and the next three figures cover the whole roster, guests included
    official: int
    probationary: int
    exempt: int
    guests: int  # of another cell, here on temporary activities
    own: AttendanceFigures  # of this cell's members alone
    roll_called: bool  # false if the roll call never began
    roll: tuple[int, int] | None  # voters present of the base, when the roll was finished
    struck: tuple[tuple[str, datetime, datetime], ...]  # entered by mistake: from, until
    officers: tuple[tuple[str, str, datetime], ...]  # who sat in: name, committee, from when
    standings: tuple[StandingFacts, ...]
    attended: int
    in_room: int
    absent: tuple[Absence, ...]  # marked so
    uncalled: tuple[str, ...]  # names, when the roll was broken off
    turned_away: tuple[Attendee, ...]  # removed before having been counted
    attenders: tuple[Attendee, ...]
    agenda_approved_at: datetime | None
    items: tuple[ItemFacts, ...]
    recesses: tuple[tuple[datetime, datetime], ...]
    speakers: tuple[str, ...]  # on no item
    said: tuple[Remark, ...]  # on no item
    conclusion: TypedText
    minutes_read: str  # the text that was read out; empty when it never was
    minutes_hash: str
    minutes_agreed_at: datetime | None
    recording: RecordingFacts
    course: CourseFacts
    rule_version: str
    web_bundle: str
    head_seq: int
    head: str
    record: Annotated[SessionRecord, Field(exclude=True)] = field(compare=False, repr=False)
    numbers: tuple[tuple[str, int], ...] = ()  # of the documents, by kind
    amendments: tuple[Amendment, ...] = ()  # of the summons
    # A sentence for each. Without any, the data lacks the key, as in earlier releases.
    corrected_steps: Annotated[tuple[str, ...], Field(exclude_if=lambda steps: not steps)] = ()
    calls: Annotated[tuple[str, ...], Field(exclude_if=lambda calls: not calls)] = ()  # likewise
    drafts: tuple[DraftFacts, ...] = ()
    absences: Annotated[  # of attendees, with their names; from wording 4 on
        tuple[tuple[str, people.Absence], ...], Field(exclude_if=lambda rows: not rows)
    ] = ()

    @property
    def running(self) -> bool:
        return self.stage not in ENDED

    @property
    def over_midnight(self) -> bool:
        begin, end = (at.astimezone(VIETNAM) for at in (self.opened_at, self.ended_at))
        return begin.date() != end.date()

    @property
    def votes(self) -> tuple[VoteFacts, ...]:
        return tuple(vote for item in self.items for vote in item.votes)

    @property
    def resolved(self) -> bool:
        """Whether a resolution was passed and announced, however the session ended."""
        return any(v.decision == DecisionKind.RESOLUTION and v.passed for v in self.votes)

    @property
    def absent_with_reason(self) -> tuple[Absence, ...]:
        return tuple(a for a in self.absent if a.with_reason)

    @property
    def absent_without(self) -> tuple[Absence, ...]:
        return tuple(a for a in self.absent if not a.with_reason)


ENDS = (events.Closed, events.Adjourned, events.Abandoned)


@dataclass(frozen=True, slots=True)
class FoldedLog:
    """An ended session's state and facts, computed from its log to write minutes and report."""

    ended: SessionFacts
    # The facts at the reading of the agreed minutes. None unless those are sealed word for word.
    read: SessionFacts | None
    whole: State  # after the whole log


def fold_ended_log(session: str, log: Sequence[LoggedEvent]) -> FoldedLog:
    """Computes state and document facts from a log. Raises NotEnded unless opened and ended."""
    if not log:
        raise NotEnded("an empty log")
    state = initial_state(session, log[0])
    state_at_reading: State | None = None
    end_state = None
    entries = log
    for index, logged in enumerate(log[1:], 2):
        if isinstance(logged.event, events.MinutesRead) and end_state is None:
            state_at_reading = state if logged.event.verbatim else None
        state = apply(state, logged)
        if isinstance(logged.event, ENDS) and end_state is None:
            end_state = state
            entries = log[:index]
    if end_state is None or end_state.opened_at is None:
        raise NotEnded("the session has not ended, or was never opened")
    ended_at = entries[-1].time
    were_minutes_agreed = state_at_reading is not None and end_state.stage is Stage.CLOSED
    with in_wording(state.convened.wording):
        return FoldedLog(
            replace(session_facts(end_state, ended_at, entries), numbers=state.numbers),
            session_facts(state_at_reading, ended_at)
            if state_at_reading is not None and were_minutes_agreed
            else None,
            state,
        )


@lru_cache(maxsize=4)
def fold_ended_entries(session: str, entries: tuple[Entry, ...]) -> FoldedLog:
    """Like `fold_ended_log`. Cached, because several checks of one report need the result."""
    return fold_ended_log(session, [entry.logged() for entry in entries])


def extend_folded_log(history: FoldedLog, new_entries: Iterable[LoggedEvent]) -> FoldedLog:
    """Applies newer log entries to an already computed state, to avoid a full replay."""
    state = reduce(apply, new_entries, history.whole)
    return FoldedLog(replace(history.ended, numbers=state.numbers), history.read, state)


def session_facts(
    state: State, ended_at: datetime, log: Sequence[LoggedEvent] = ()
) -> SessionFacts:
    """Extracts the data for the minutes from an opened session's state.

    The time of approval and the recording's figures are taken from `log`, if given.
    """
    assert state.opened_at is not None
    sums = count_attendance(state)
    convening = state.convened
    chair = state.members[state.chair].line
    record = SessionRecord(state)
    # Wording 4 takes the names and attendance from the session's record, and tells namesakes apart.
    is_old_wording = wording_before(4)
    named_state = state if is_old_wording else record.state
    everybody = () if is_old_wording else record.people.values()
    were_minutes_agreed = state.stage is Stage.CLOSED if is_old_wording else state.minutes_agreed
    return SessionFacts(
        record=record,
        absences=tuple(
            (person.name, absence) for person in everybody for absence in person.absences
        ),
        session=state.session,
        cell_name=convening.cell_name,
        committee=convening.committee,
        title=convening.title,
        mode=convening.mode,
        place=state.place,
        authorisation=state.authorisation,
        eligibility=state.eligibility.sentence,
        convened_at=state.convened_at,
        starts_at=state.starts_at,
        stage=state.stage.value,
        end_reason=noted(state, "end", None, state.end_reason).brief(),
        leaderless_since=from_text(since) if (since := state.leaderless_since) else None,
        ended_by=state.name(state.ended_by),
        adjourned_until=state.adjourned_until,
        opened_at=state.opened_at,
        ended_at=ended_at,
        chair=chair.name,
        chair_title=chair.title,
        secretary=state.name(state.secretary),
        chairs_before=_former_holders(state, state.chairs, state.chair),
        secretaries_before=_former_holders(state, state.secretaries, state.secretary),
        members=sums.members,
        official=sums.official,
        probationary=sums.probationary,
        exempt=sums.exempt,
        guests=sums.guests,
        own=sums.own,
        roll_called=state.roll_seq > 0,
        roll=state.roll,
        struck=tuple((state.name(p), at.start, at.end or ended_at) for p, at in state.struck),
        officers=tuple(
            (g.name, g.committee, g.came_at)
            for g in state.guests.values()
            if g.came_at and not g.is_speaker
        ),
        standings=tuple(_standing(state, note, at) for at, note in state.standings),
        attended=sums.attended,
        in_room=sum(m.attended and m.place == "in_room" for m in state.members.values()),
        absent=tuple(
            _absence(state, state.members[p], p in sums.absent_with_reason)
            for p in (*sums.absent_with_reason, *sums.absent)
        ),
        uncalled=tuple(state.name(p) for p in sums.uncalled),
        turned_away=tuple(_attender(state, state.members[p], ended_at) for p in sums.turned_away),
        attenders=tuple(
            _attender(state, m, ended_at, () if is_old_wording else record.people[person].absences)
            for person, m in state.members.items()
            if m.attended
        ),
        agenda_approved_at=state.agenda_approved_at,
        items=tuple(_item(named_state, item) for item in state.items.values()),
        recesses=tuple((pause.start, pause.end or ended_at) for pause in state.recesses),
        speakers=_speakers(named_state, None),
        said=_remarks(named_state, None),
        conclusion=said_by_chair(state.conclusion),
        minutes_read=state.minutes_text,
        minutes_hash=state.minutes_hash,
        minutes_agreed_at=_agreed_at(log) if were_minutes_agreed else None,
        recording=_recording(state, log),
        course=course_facts(named_state),
        rule_version=state.rules.version,
        web_bundle=convening.web_bundle,
        head_seq=state.seq,
        head=state.head,
        amendments=state.amendments,
        corrected_steps=tuple(correction_sentence(state, step) for step in state.corrected_steps),
        calls=tuple(call_sentences(state)),
        drafts=draft_facts(named_state),
    )


def _former_holders(state: State, holders: Sequence[str], current: str | None) -> tuple[str, ...]:
    """Returns the names of an office's earlier holders in the session, without the final one."""
    return tuple(dict.fromkeys(state.name(p) for p in holders if p != current))


def _standing(state: State, note: events.StandingNoted, at: datetime) -> StandingFacts:
    document = noted(state, "standing", (note.person, at), note.document).brief()
    return StandingFacts(
        name=state.name(note.person),
        standing=note.standing,
        since=note.since,
        document=document,
        at=at,
    )


def _absence(state: State, member: Member, with_reason: bool) -> Absence:
    guest = member.line.temporary == "here"
    return Absence(member.line.name, with_reason, reason_of(state, member), guest)


def reason_of(state: State, member: Member) -> TypedText:
    """Returns why a member was removed, has left or is absent."""
    if member.attendance is Attendance.REMOVED:
        return said_by_chair(member.reason).brief()
    if member.attendance is Attendance.LEFT:
        return noted(state, "left", member.line.id, member.reason).brief()
    return TypedText(member.reason, Origin.ROLL_CALL).brief()


def _attender(
    state: State, member: Member, ended_at: datetime, absences: Sequence[people.Absence] = ()
) -> Attendee:
    # One stay may end in several absences, such as a lost connection and then a removal.
    gone_at = member.intervals[-1].end if absences and absences[-1].lasting else None
    ended_disconnected = gone_at is not None and member.attendance is Attendance.DROPPED
    has_left = member.attendance is Attendance.LEFT and member.noted is None
    was_removed = member.attendance is Attendance.REMOVED
    return Attendee(
        name=member.line.name,
        title=member.line.title,
        official=member.line.official,
        came_at=member.intervals[0].start if state.came_late(member) else None,
        misnoted=state.absence_corrected_at(member),
        returns=tuple((absence.start, absence.end or ended_at) for absence in member.returns),
        place=member.place.value if member.place else "remote",
        moves=tuple((move.at, move.place.value) for move in member.moves),
        how=member.how,
        vouched=member.vouched,
        seconds=seconds_present(member, ended_at),
        drops=max(0, len(member.intervals) - 1) + ended_disconnected,
        left_at=member.since if has_left or was_removed else gone_at,
        removed=was_removed,
        reason=reason_of(state, member)
        if has_left or was_removed
        else TypedText("", Origin.SYSTEM),
    )


def _item(state: State, item: Item) -> ItemFacts:
    line = item.line
    is_postponed = item.stage is ItemStage.POSTPONED
    is_in_summons = any(line.id == planned_line.id for planned_line in state.convened.items)
    return ItemFacts(
        number=line.number,
        title=TypedText(
            line.title, Origin.SUMMONS if is_in_summons else Origin.SAID_BY_CHAIR
        ).brief(),
        kind=line.kind,
        state=item.stage.value,
        started_at=item.started_at,
        ended_at=item.ended_at,
        speakers=_speakers(state, line.id),
        said=_remarks(state, line.id),
        votes=tuple(
            vote_facts(state, m)
            for m in in_order_held(state.motions_on(line.id))
            if m.stage is MotionStage.VOID or m.result is not None
        ),
        conclusion=said_by_chair(item.conclusion),
        postponed_why=said_by_chair(item.postponed_why if is_postponed else "").brief(),
    )


def _speakers(state: State, item: str | None) -> tuple[str, ...]:
    return tuple(dict.fromkeys(state.name(t.person) for t in state.turns if t.item == item))


def _remarks(state: State, item: str | None) -> tuple[Remark, ...]:
    return tuple(
        Remark(n.kind, state.name(n.person), note_text(state, n))
        for n in state.notes
        if n.item == item
    )


def note_text(state: State, note: Note) -> TypedText:
    if note.own:
        return members_own(note.text)
    words = noted(state, "note", note.id, note.text)
    return words if note.kind in ("task", "conclusion", "information") else words.brief()


def _agreed_at(log: Sequence[LoggedEvent]) -> datetime | None:
    approval_times = [entry.time for entry in log if isinstance(entry.event, events.MinutesAgreed)]
    return approval_times[-1] if approval_times else None


def _recording(state: State, log: Sequence[LoggedEvent]) -> RecordingFacts:
    checkpoints = [entry.event for entry in log if isinstance(entry.event, events.Checkpointed)]
    return RecordingFacts(
        checkpoints=len(checkpoints),
        last_checkpoint=checkpoints[-1].hash if checkpoints else "",
        segments=checkpoints[-1].segments if checkpoints else 0,
        bytes=checkpoints[-1].bytes if checkpoints else 0,
        gaps=tuple(GapFacts(g.start, g.end, reason_text(g.reason)) for g in state.recorder.gaps),
    )
