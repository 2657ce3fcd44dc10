"""Builds the statement of attendance and votes that a member is asked to confirm. Pure."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from operator import not_
from typing import Literal

from pydantic import Field

from server.base.model import Model
from server.base.times import to_text
from server.base.user_text import one_line, paragraphs, shorten
from server.session.log.resolution import MAX_CHARACTERS, PartKind, labels
from server.session.log.state import Attendance, Motion, MotionStage, Place, State
from server.session.record.missing_ballots import HINDRANCES
from server.session.record.people import Person
from server.session.record.record import SessionRecord, left_out
from server.verify.verdict.vote_witnesses import STATE_SECRET
from voting.electorate import Exclusion
from voting.paper import PaperResult
from voting.signing import statement_hash
from voting.tally import Tally

MAX_NAME = 200  # characters
MAX_MOTION = 2000  # a motion's full length, so that no member confirms a truncated one

Part = Literal["attended", "put_out", "absent", "kept_out", "excused", "barred", "not_summoned"]
# voted: the choice is not shown. paper: in the room during a secret ballot on paper.
# secret: cast a secret ballot on a device.
OwnVote = Literal["approve", "disapprove", "abstain", "voted", "paper", "secret", "none"]
CHOICES = ("approve", "disapprove", "abstain")
# Why a voter cast no ballot, as far as the log tells. The member may say otherwise.
Missed = Literal["by_choice", "unable"]
_NOT_BY_CHOICE = ("unreached", "disconnected", "on_hold", "call_ended", "removed", "barred")
WHOLE_SESSION = "session"
MAX_NOTE = 8000  # characters; no lawful log has longer words


class StatedPart(Model):
    kind: PartKind
    label: str
    text: str


class StatedTask(Model):
    name: str  # empty if the task names no member
    text: str
    due: str | None  # ISO date


class StatedText(Model):
    """The whole text of a draft resolution, as it was put to the vote."""

    title: str
    parts: tuple[StatedPart, ...]
    tasks: tuple[StatedTask, ...]


class StatedPerson(Model):
    """The announced result for one name in an election or a classification."""

    name: str
    result: str  # a value of `voting.paper.Verdict`
    votes: int | None  # only in an election


class StatedRow(Model):
    name: str  # empty for a single question, and for a state secret
    marks: tuple[int, ...]


class StatedCount(Model):
    """The tally sheet that the member signed as a counter."""

    issued: int
    returned: int
    valid: int
    invalid: int
    columns: tuple[str, ...]
    rows: tuple[StatedRow, ...]


class StatedWords(Model):
    kind: str  # a kind of note, or "petition"
    text: str  # empty for a state secret


class StatedAbsence(Model):
    start: str
    end: str


class StatedRecord(Model):
    """What the session's record says of the member, besides votes."""

    minutes: int  # present, of `session_minutes`
    session_minutes: int
    absences: tuple[StatedAbsence, ...]
    circumstance: str  # why they could not meet in one place; empty if no reason is claimed
    words: tuple[StatedWords, ...]


class StatedVote(Model):
    at: str
    title: str  # empty where it is not shown
    own: OwnVote
    outcome: Literal["passed", "rejected", "void", "unfinished"]
    in_favour: int | None  # None where it is not shown, and for a slip with several names
    base: int | None
    # Omitted when empty, so that a statement from a release without them keeps its hash.
    adopted: StatedText | None = Field(default=None, exclude_if=not_)
    people: tuple[StatedPerson, ...] | None = Field(default=None, exclude_if=not_)
    by_telephone: bool | None = Field(default=None, exclude_if=not_)
    rejected: StatedText | None = Field(default=None, exclude_if=not_)
    missed: Missed | None = Field(default=None, exclude_if=not_)
    count: StatedCount | None = Field(default=None, exclude_if=not_)

    def without(self, *names: str, choice: bool) -> StatedVote:
        """Returns a copy without these optional fields and, if asked, without the choice."""
        own_vote = "voted" if choice and self.own in CHOICES else self.own
        return self.model_copy(update={**dict.fromkeys(names), "own": own_vote})


_DETAILS = ("adopted", "people", "rejected", "missed", "count")


class MemberStatement(Model):
    """The facts about one member's part in a session, which that member confirms or disputes.

    A device signs its hash, so times are text and it contains no display wording.
    """

    session_id: str
    cell_name: str
    name: str
    opened_at: str
    ended_at: str
    completed: bool  # closed, and neither adjourned nor broken off
    part: Part
    place: Literal["remote", "in_room", "both"] | None
    came_at: str | None
    left_at: str | None
    votes: tuple[StatedVote, ...]
    by_telephone: bool | None = Field(default=None, exclude_if=not_)  # at any time
    recovered_at: tuple[str, ...] | None = Field(default=None, exclude_if=not_)  # their account
    # None in a link, for somebody who was not summoned, and from a release without it.
    record: StatedRecord | None = Field(default=None, exclude_if=not_)

    @property
    def digest(self) -> str:
        return statement_hash(self.model_dump(mode="json"))

    @property
    def questions(self) -> set[str]:
        """What the member may say that they were unable to take part in."""
        was_absent = self.record and self.part in ("absent", "kept_out", "excused")
        return {WHOLE_SESSION} if was_absent else {vote.at for vote in self.votes if vote.missed}

    def only_adds_to(self, old: MemberStatement) -> bool:
        """Checks if `old` is this statement without the details that an earlier release lacked."""
        if old.record or len(old.votes) != len(self.votes):
            return False
        reduced_votes = []
        for vote, old_vote in zip(self.votes, old.votes, strict=True):
            missing_details = [name for name in _DETAILS if not getattr(old_vote, name)]
            reduced_votes.append(vote.without(*missing_details, choice=old_vote.own == "voted"))
        votes = tuple(reduced_votes)
        return old == self.model_copy(update={"votes": votes, "record": None})

    def for_link(self) -> MemberStatement:
        """Returns a copy without subjects, choices, counts or words, which could reveal a vote."""
        blank_fields = {"title": "", "in_favour": None, "base": None}
        bare_votes = (vote.without(*_DETAILS, choice=True) for vote in self.votes)
        votes = tuple(vote.model_copy(update=blank_fields) for vote in bare_votes)
        return self.model_copy(update={"votes": votes, "record": None})


def statement_of_outsider(state: State, name: str) -> MemberStatement:
    """Builds the "you were not summoned" statement that a member left out of a session confirms."""
    assert state.opened_at is not None
    assert state.ended_at is not None
    return MemberStatement(
        session_id=state.session,
        cell_name=_short_line(state.convened.cell_name),
        name=_short_line(name),
        opened_at=to_text(state.opened_at),
        ended_at=to_text(state.ended_at),
        completed=state.stage == "closed",
        part="not_summoned",
        place=None,
        came_at=None,
        left_at=None,
        votes=(),
    )


def statement_of(state: State, person: str, record: SessionRecord | None = None) -> MemberStatement:
    """Builds the statement of a member's attendance and votes, for them to confirm.

    Absent members learn nothing of the votes, and removed members nothing of later ones.
    Pass the state's `record` to share it between members.
    """
    member = state.members[person]
    record = record or SessionRecord(state)
    statement = statement_of_outsider(state, member.line.name)
    recovered_at = tuple(entry.at for entry in state.recoveries if entry.person == person)
    own_facts = {"record": _stated_record(record, person), "recovered_at": recovered_at or None}
    statement = statement.model_copy(update=own_facts)
    opened_motions = [motion for motion in state.motions.values() if motion.opened_at is not None]
    opened_motions.sort(key=lambda motion: motion.opened_seq)
    if not member.attended:
        cast_votes = tuple(
            _stated_vote(record, vote, person) for vote in opened_motions if vote.has_voted(person)
        )
        part = _kind_of_absence(record.people[person])
        return statement.model_copy(update={"part": part, "votes": cast_votes})
    return statement.model_copy(update=_attendance_fields(state, record, person, opened_motions))


def _attendance_fields(
    state: State, record: SessionRecord, person: str, motions: Sequence[Motion]
) -> dict[str, object]:
    """Returns the fields of `MemberStatement` that describe a member who attended."""
    member = state.members[person]
    left_at = min(member.intervals[-1].end or state.time, state.ended_at or state.time)
    places = {arrival.place for arrival in member.arrivals} or {Place.REMOTE}
    visible_motions = (
        motion
        for motion in motions
        if not member.is_excluded or motion.has_voted(person) or _was_opened_before(motion, left_at)
    )
    return {
        "part": "put_out" if member.is_excluded else "attended",
        "place": "both" if len(places) > 1 else places.pop().value,
        "by_telephone": state.attended_by_telephone(person) or None,
        "came_at": to_text(member.intervals[0].start),
        "left_at": to_text(left_at),
        "votes": tuple(_stated_vote(record, motion, person) for motion in visible_motions),
    }


def _was_opened_before(motion: Motion, time: datetime) -> bool:
    return motion.opened_at is not None and motion.opened_at < time


def _kind_of_absence(person: Person) -> Part:
    member = person.member
    if member.attendance is Attendance.REMOVED:
        return "put_out"
    if member.barred is not None:
        return "barred"
    if person.kept_out:
        return "kept_out"
    return "excused" if member.attendance is Attendance.ABSENT_REASON else "absent"


def _is_secret(state: State, item: str | None) -> bool:
    row = state.items.get(item or "")
    return row is not None and STATE_SECRET in row.line.contents


def _stated_record(record: SessionRecord, person: str) -> StatedRecord:
    state = record.logged
    presence = record.people[person]
    circumstance = presence.member.line.circumstance
    has_reason = circumstance != "none" and not state.convened.one_room
    return StatedRecord(
        minutes=presence.minutes,
        session_minutes=record.minutes,
        absences=tuple(
            StatedAbsence(start=to_text(absence.period.start), end=to_text(absence.period.end))
            for absence in presence.absences
        ),
        circumstance=_short_line(circumstance) if has_reason else "",
        words=tuple(_stated_words(state, person)),
    )


def _stated_words(state: State, person: str) -> Iterator[StatedWords]:
    def words_of(kind: str, item: str | None, text: str) -> StatedWords:
        visible_text = "" if _is_secret(state, item) else paragraphs(text[:MAX_NOTE])
        return StatedWords(kind=kind, text=visible_text)

    for note in state.notes:
        if note.person == person and note.kind not in ("task", "conclusion"):
            yield words_of(note.kind, note.item, note.text)
    for petition in state.work.petitions.values():
        if petition.person == person:
            yield words_of("petition", None, petition.text)


def _stated_vote(record: SessionRecord, motion: Motion, person: str) -> StatedVote:
    assert motion.opened_at is not None
    state = record.logged
    result = motion.result
    is_secret = _is_secret(state, motion.item)
    is_announced = motion.stage is MotionStage.ANNOUNCED
    cast = motion.cast_of(person)
    outcome = _outcome(motion)
    in_favour = _votes_in_favour(motion)
    shows_details = is_announced and not is_secret
    text = _stated_draft(state, motion) if shows_details else None
    text_field = "adopted" if outcome == "passed" else "rejected"
    return StatedVote.model_validate(
        {
            "at": to_text(motion.opened_at),
            "title": "" if is_secret else _short_line(motion.text, MAX_MOTION),
            "own": _own_vote(motion, person, is_secret),
            "by_telephone": (cast and cast.by_telephone) or None,
            "outcome": outcome,
            "in_favour": in_favour,
            "base": None if result is None or in_favour is None else result.base,
            text_field: text,
            "people": _stated_people(state, motion) if shows_details else None,
            "missed": _reason_for_missing(record, motion, person) if is_announced else None,
            "count": _stated_count(state, motion, is_secret)
            if person in motion.counting.confirmed
            else None,
        }
    )


def _own_vote(motion: Motion, person: str, is_secret: bool) -> str:
    """Returns how the member voted, as one of the values of `OwnVote`."""
    if motion.box and motion.has_voted(person):
        return "secret"
    cast = motion.cast_of(person)
    if cast is not None:
        return "voted" if is_secret or motion.on_paper else cast.choice.value
    return "paper" if motion.on_paper and person in motion.counting.voters else "none"


def _outcome(motion: Motion) -> str:
    if motion.result is not None and motion.stage is MotionStage.ANNOUNCED:
        return "passed" if motion.result.passed else "rejected"
    return "void" if motion.stage is MotionStage.VOID else "unfinished"


def _votes_in_favour(motion: Motion) -> int | None:
    """Returns the announced number of approvals, or None unless the vote was on one question."""
    result = motion.result
    if result is None or motion.stage is not MotionStage.ANNOUNCED:
        return None
    if isinstance(result, Tally):
        return result.approve
    return result.sheet.marks[0][0] if result.slip.form == "question" else None


def _reason_for_missing(record: SessionRecord, motion: Motion, person: str) -> Missed | None:
    # A member who was excused for the whole session may have come after all.
    excused_people = left_out(motion, Exclusion.EXCUSED_THROUGHOUT)
    if motion.on_paper or person not in (*record.votes[motion.id].not_cast, *excused_people):
        return None
    # Members have already signed the statements of earlier laws.
    if record.state.convened.under_law(5) and person in record.votes[motion.id].those(*HINDRANCES):
        return "unable"
    causes = (
        absence.cause for absence in record.people[person].absences if motion.id in absence.missed
    )
    return "unable" if any(cause in _NOT_BY_CHOICE for cause in causes) else "by_choice"


def _stated_count(state: State, motion: Motion, is_secret: bool) -> StatedCount | None:
    if not motion.on_paper or not isinstance(result := motion.result, PaperResult):
        return None
    names = [
        "" if is_secret else _short_line(state.name(person)) for person in result.slip.names
    ] or [""]
    marks = zip(names, result.sheet.marks, strict=False)
    rows = tuple(StatedRow(name=name, marks=row) for name, row in marks)
    return StatedCount.from_row(result.sheet, columns=result.slip.columns, rows=rows)


def _stated_draft(state: State, motion: Motion) -> StatedText | None:
    if motion.draft is None or not motion.draft.whole:
        return None
    text = state.drafts[motion.item].text_of(motion.draft.version)
    if text.characters > MAX_CHARACTERS:  # no lawful log has a longer one
        return None
    numbers = labels(text.parts)
    return StatedText(
        title=one_line(text.title),
        parts=tuple(
            StatedPart(kind=part.kind, label=numbers[part.id], text=paragraphs(part.text))
            for part in text.parts
        ),
        tasks=tuple(
            StatedTask(
                name=_short_line(state.name(task.person)),
                text=one_line(text.words_of(task)),
                due=task.due,
            )
            for task in text.tasks
        ),
    )


def _stated_people(state: State, motion: Motion) -> tuple[StatedPerson, ...] | None:
    result = motion.result
    if not isinstance(result, PaperResult) or not result.slip.names:
        return None
    rows = zip(result.slip.names, result.verdicts, result.sheet.marks, strict=False)
    return tuple(
        StatedPerson(
            name=_short_line(state.name(person)),
            result=verdict.value,
            votes=marks[0] if result.slip.form == "election" else None,
        )
        for person, verdict, marks in rows
    )


def _short_line(text: str, max_length: int = MAX_NAME) -> str:
    return shorten(one_line(text), max_length)
