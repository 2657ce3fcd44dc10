"""Request bodies of the commands: POST /api/sessions/{session_id}/commands/<name>."""

from datetime import date, datetime
from functools import cache
from typing import Literal

from pydantic import Field, field_validator

from server.base.model import Model
from server.base.times import VIETNAM
from server.base.user_text import OneLine, Paragraphs, ScreenText
from server.session.log.events import Choice, NoteKind, Standing


class Command(Model):
    """`command_id` (a UUID made on the device) makes every command idempotent.

    With `warn`, a command that would lose the quorum, change a threshold or excuse an absence that
    nobody answered is refused with the code `warning`. To go ahead, send it again without.
    """

    command_id: str = Field(min_length=8, max_length=64)
    warn: bool = False


@cache
def minimum_lengths(request: type[Command]) -> dict[str, int]:
    return {
        name: rule.min_length
        for name, field in request.model_fields.items()
        for rule in field.metadata
        if hasattr(rule, "min_length")
    }


class PersonCommand(Command):
    person: str


class EndFloor(Command):
    """With `person`, the command does nothing once somebody else has the floor."""

    person: str | None = None


class NameSecretary(PersonCommand):
    pass


class RevokeDevice(Command):
    key_id: str


class CorrectReport(Command):
    text: Paragraphs = Field(max_length=8000)
    by_section: bool = False  # refuse it unless it answers each part that the return names


class CheckInStatement(Model):
    purpose: Literal["check-in"]
    installation: str
    session: str
    member: str
    device: str  # key id
    counter: int
    seen_seq: int
    seen_head: str


class CheckIn(Command):
    statement: CheckInStatement
    signature: str
    in_room: bool = False  # the word of the chair, the session secretary or a site's teller


class CheckInByCode(Command):
    code: str


class MarkInRoom(PersonCommand):
    all_along: bool = False  # there since the roll call, which marked them absent by mistake


class MarkAbsent(PersonCommand):
    with_reason: bool
    reason: OneLine = ""


class ItemCommand(Command):
    item: str


class FinishItem(ItemCommand):
    conclusion: Paragraphs = ""


class PostponeItem(ItemCommand):
    reason: OneLine


class MutePerson(PersonCommand):
    source: Literal["microphone", "camera", "screen"]


class RemovePerson(PersonCommand):
    reason: OneLine


class NoteStanding(PersonCommand):
    """`document` is the decision it rests on; for `as_convened`, why the note was wrong."""

    standing: Standing
    since: date | None = None
    document: OneLine = Field(min_length=3, max_length=300)


class AddNote(Command):
    item: str | None = None  # None: the item under way, if any
    person: str | None = None
    text: Paragraphs = Field(max_length=4000)
    kind: NoteKind = "opinion"


class ProposeMotion(ItemCommand):
    text: Paragraphs = Field(min_length=3, max_length=2000)
    decision: str = "ordinary"
    why_ordinary: OneLine | None = Field(default=None, max_length=500)


class MotionCommand(Command):
    motion: str


class VoteOpening(Command):
    """Options for opening a vote: its duration, and the chair's reasons for overriding warnings.

    A required reason may be omitted, but not sent empty.
    """

    seconds: int = Field(default=120, ge=15, le=3600)
    why_ordinary: OneLine | None = Field(default=None, max_length=500)
    why_unheard: OneLine | None = Field(default=None, max_length=500)


class OpenVote(VoteOpening, MotionCommand):
    """Unless `on_devices` says otherwise, a secret vote is on devices if it has, or had, a box."""

    on_devices: bool | None = None
    despite_without_device: bool = False  # the chair has seen who is present and cannot vote


class RequestBox(MotionCommand):
    without: list[str] = Field(default_factory=list, max_length=500)  # of the board


class CloseVote(MotionCommand):
    despite_disconnected: bool = False


class ExtendVote(MotionCommand):
    seconds: int = Field(default=60, ge=15, le=600)


class VoidVote(MotionCommand):
    reason: OneLine = Field(min_length=3, max_length=500)


class Objection(MotionCommand):
    text: Paragraphs = Field(min_length=3, max_length=1000)


class _BallotFields(Model):
    purpose: Literal["ballot"]
    installation: str
    session: str
    motion: str
    motion_hash: str
    rule_version: str
    member: str
    device: str
    counter: int
    previous: str | None
    seen_seq: int
    seen_head: str


class BallotStatement(_BallotFields):
    """RFC 8785 canonical JSON of exactly these fields is what the device signs."""

    choice: Choice


class BoxBallotStatement(_BallotFields):
    """The same statement about an encrypted ballot, whose hash stands for the choice."""

    choice: str = Field(pattern="^[0-9a-f]{64}$")


class CastBallot(Command):
    ballot: BallotStatement
    signature: str


class EnterHand(MotionCommand):
    person: str
    choice: Choice


class AnswerGuest(Command):
    guest: str
    admitted: bool


class AllowChat(Command):
    allowed: bool


class Say(Command):
    text: ScreenText = Field(min_length=1, max_length=1000)


class ReserveOpinion(Command):
    text: Paragraphs = Field(min_length=1, max_length=1000)
    item: str | None = None  # a started agenda item; by default the current one


class Reason(Command):
    reason: OneLine = Field(min_length=3, max_length=500)


class Adjourn(Reason):
    until: datetime

    @field_validator("until")
    @classmethod
    def _fits_the_calendar(cls, until: datetime) -> datetime:
        """Refuses a time whose day in Vietnam lies after the year 9999, as the verifier does."""
        if until.tzinfo and until > datetime.max.replace(tzinfo=VIETNAM):
            raise ValueError("after the calendar's end")
        return until


class BeginRecess(Command):
    """`minutes` is the planned length. Screens show it; the log does not hold it."""

    minutes: int | None = Field(default=None, ge=1, le=120)


class Conclude(Command):
    text: Paragraphs = Field(max_length=4000)


class AgreeMinutes(Command):
    minutes_hash: str
