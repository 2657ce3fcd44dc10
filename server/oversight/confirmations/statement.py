"""Builds the statement of attendance and votes that a member is asked to confirm. Pure."""

from datetime import datetime
from operator import not_
from typing import Literal

from pydantic import Field

from server.base.model import Model
from server.base.times import to_text
from server.base.user_text import one_line, paragraphs, shorten
from server.session.log.decided import adopted_texts
from server.session.log.resolution import MAX_CHARACTERS, PartKind, labels
from server.session.log.state import Attendance, Member, Motion, MotionStage, Place, State
from server.verify.verdict.vote_witnesses import choice_is_shown
from voting.paper import PaperResult
from voting.signing import statement_hash
from voting.tally import Tally

MAX_NAME = 200  # characters
MAX_MOTION = 2000  # a motion's full length, so that no member confirms a truncated one

Part = Literal["attended", "put_out", "absent", "excused", "barred", "not_summoned"]
# voted: the choice is not shown. paper: in the room during a secret ballot on paper.
# secret: cast a secret ballot on a device.
OwnVote = Literal["approve", "disapprove", "abstain", "voted", "paper", "secret", "none"]
CHOICES = ("approve", "disapprove", "abstain")


class StatedPart(Model):
    kind: PartKind
    label: str
    text: str


class StatedTask(Model):
    name: str  # empty if the task names no member
    text: str
    due: str | None  # ISO date


class StatedText(Model):
    """The whole text of an adopted resolution."""

    title: str
    parts: tuple[StatedPart, ...]
    tasks: tuple[StatedTask, ...]


class StatedPerson(Model):
    """The announced result for one name in an election or a classification."""

    name: str
    result: str  # a value of `voting.paper.Verdict`
    votes: int | None  # only in an election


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


class MemberStatement(Model):
    """A device signs the hash of this, so times are text and there is no wording in it."""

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

    @property
    def digest(self) -> str:
        return statement_hash(self.model_dump(mode="json"))

    def without_details(self) -> "MemberStatement":
        """Returns a copy without adopted texts and results by name."""
        hidden = {"adopted": None, "people": None}
        votes = tuple(vote.model_copy(update=hidden) for vote in self.votes)
        return self.model_copy(update={"votes": votes})

    def for_link(self) -> "MemberStatement":
        """Returns a copy without subjects, choices or counts, which could reveal a vote."""
        hidden = {"title": "", "in_favour": None, "base": None}
        votes = tuple(
            vote.model_copy(update=hidden | {"own": "voted" if vote.own in CHOICES else vote.own})
            for vote in self.without_details().votes
        )
        return self.model_copy(update={"votes": votes})


def statement_of_outsider(state: State, name: str) -> MemberStatement:
    """Builds the "you were not summoned" statement that a member left out of a session confirms."""
    assert state.opened_at is not None
    assert state.ended_at is not None
    return MemberStatement(
        session_id=state.session,
        cell_name=_short(state.convened.cell_name),
        name=_short(name),
        opened_at=to_text(state.opened_at),
        ended_at=to_text(state.ended_at),
        completed=state.stage == "closed",
        part="not_summoned",
        place=None,
        came_at=None,
        left_at=None,
        votes=(),
    )


def statement_of(state: State, person: str) -> MemberStatement:
    """Builds the statement of a member's attendance and votes, for them to confirm.

    Absent members learn nothing of the votes, and removed members nothing of later ones.
    """
    member = state.members[person]
    frame = statement_of_outsider(state, member.line.name)
    opened = [motion for motion in state.motions.values() if motion.opened_at is not None]
    opened.sort(key=lambda motion: motion.opened_seq)
    if not member.attended:
        counted = tuple(_vote(state, vote, person) for vote in opened if vote.has_voted(person))
        return frame.model_copy(update={"part": _absence(member), "votes": counted})
    left_at = min(member.intervals[-1].end or state.time, state.ended_at or state.time)
    places = {arrival.place for arrival in member.arrivals} or {Place.REMOTE}
    visible = (
        motion
        for motion in opened
        if not member.is_excluded or motion.has_voted(person) or _opened_before(motion, left_at)
    )
    return frame.model_copy(
        update={
            "part": "put_out" if member.is_excluded else "attended",
            "place": "both" if len(places) > 1 else places.pop().value,
            "by_telephone": state.attended_by_telephone(person) or None,
            "came_at": to_text(member.intervals[0].start),
            "left_at": to_text(left_at),
            "votes": tuple(_vote(state, motion, person) for motion in visible),
        }
    )


def _opened_before(motion: Motion, time: datetime) -> bool:
    return motion.opened_at is not None and motion.opened_at < time


def _absence(member: Member) -> Part:
    if member.attendance is Attendance.REMOVED:
        return "put_out"
    if member.barred is not None:
        return "barred"
    return "excused" if member.attendance is Attendance.ABSENT_REASON else "absent"


def _vote(state: State, motion: Motion, person: str) -> StatedVote:
    assert motion.opened_at is not None
    item, result = state.items.get(motion.item), motion.result
    contents = item.line.contents if item else ()
    cast, on_paper = motion.cast_of(person), motion.on_paper
    own = "paper" if on_paper and person in motion.counting.voters else "none"
    if motion.box and motion.has_voted(person):
        own = "secret"
    elif cast is not None:
        shown = choice_is_shown(on_paper, motion.matter is not None, motion.kind, contents)
        own = cast.choice.value if shown else "voted"
    in_favour, outcome = None, "void" if motion.stage is MotionStage.VOID else "unfinished"
    if result is not None and motion.stage is MotionStage.ANNOUNCED:
        outcome = "passed" if result.passed else "rejected"
        if isinstance(result, Tally):
            in_favour = result.approve
        elif result.slip.form == "question":
            in_favour = result.sheet.marks[0][0]
    detailed = motion.stage is MotionStage.ANNOUNCED and "state_secret" not in contents
    return StatedVote.model_validate(
        {
            "at": to_text(motion.opened_at),
            "title": "" if "state_secret" in contents else _short(motion.text, MAX_MOTION),
            "own": own,
            "by_telephone": (cast and cast.by_telephone) or None,
            "outcome": outcome,
            "in_favour": in_favour,
            "base": None if result is None or in_favour is None else result.base,
            "adopted": _adopted(state, motion) if detailed else None,
            "people": _people(state, motion) if detailed else None,
        }
    )


def _adopted(state: State, motion: Motion) -> StatedText | None:
    text = next((row.text for row in adopted_texts(state) if row.motion == motion.id), None)
    if text is None or text.characters > MAX_CHARACTERS:  # no lawful log has a longer one
        return None
    numbers = labels(text.parts)
    return StatedText(
        title=one_line(text.title),
        parts=tuple(
            StatedPart(kind=part.kind, label=numbers[part.id], text=paragraphs(part.text))
            for part in text.parts
        ),
        tasks=tuple(
            StatedTask(name=_short(state.name(task.person)), text=one_line(task.text), due=task.due)
            for task in text.tasks
        ),
    )


def _people(state: State, motion: Motion) -> tuple[StatedPerson, ...] | None:
    result = motion.result
    if not isinstance(result, PaperResult) or not result.slip.names:
        return None
    rows = zip(result.slip.names, result.verdicts, result.sheet.marks, strict=False)
    return tuple(
        StatedPerson(
            name=_short(state.name(person)),
            result=verdict.value,
            votes=marks[0] if result.slip.form == "election" else None,
        )
        for person, verdict, marks in rows
    )


def _short(text: str, most: int = MAX_NAME) -> str:
    return shorten(one_line(text), most)
