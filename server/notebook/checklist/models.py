"""Request and response models of the secretary's checklist."""

from datetime import datetime
from typing import Literal

from pydantic import AwareDatetime, Field

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.meeting.convening.models import AbsenceAnswer, ReplyBody
from server.session.log.events import SessionMode
from voting.kinds import SessionKind

TaskKey = Literal[
    "prepare", "papers", "summons", "absences", "dues", "score", "meet", "sign", "next"
]
# open: to be done now. optional: can be done now, and holds nothing up. waiting: not the
# reader's turn, or not yet. locked: an earlier task comes first.
TaskState = Literal["done", "open", "optional", "waiting", "locked"]


class MonthTask(Model):
    key: TaskKey
    state: TaskState
    title: InterfaceText
    detail: InterfaceText
    status: InterfaceText  # the state in a word or two
    link: str = ""
    act: Literal["prepare", "copy"] | None = None  # in place of a link
    button: InterfaceText = ""  # the button's label when this task is the next step


class MonthStep(Model):
    """What the bar offers."""

    task: TaskKey
    title: InterfaceText
    detail: InterfaceText


class Forecast(Model):
    """The quorum if everybody comes who has no absence request standing."""

    expected: int
    base: int
    needed: int


class ReplyCounts(Model):
    coming: int
    absent: int
    silent: int
    to_remind: int  # of those who have not read or replied, those not reminded lately
    reminded_at: datetime | None


class MonthSession(Model):
    id: str
    title: str
    kind: SessionKind
    starts_at: datetime
    meets_at: datetime
    place: str
    mode: SessionMode
    stage: str
    replies: ReplyCounts | None  # while it is convened and not opened
    group_name: str | None = None  # in a round of party groups


class MonthNote(Model):
    title: InterfaceText
    detail: InterfaceText
    link: str
    urgent: bool


class MonthView(Model):
    month: str  # 2026-12
    is_new: bool  # the cell has never convened here
    session: MonthSession | None
    tasks: list[MonthTask]
    step: MonthStep | None
    next_starts_at: datetime  # of the session that the acts `prepare` and `copy` make
    called_off: str | None  # the session that the act `copy` starts from
    attention: list[MonthNote]


class PrepareMonthBody(Model):
    starts_at: AwareDatetime


class Summoned(Model):
    member_id: str
    name: str


class AbsenceRequest(Summoned):
    reason: str
    answer: AbsenceAnswer
    entered_by: str  # the leader who took it by telephone
    counts: bool  # towards the quorum


class Absences(Model):
    title: str
    starts_at: datetime
    open: bool  # requests can still be entered and answered
    requests: list[AbsenceRequest]
    others: list[Summoned]
    forecast: Forecast
    effect: InterfaceText  # of the requests on the quorum, as a sentence


class SeenRequest(Model):
    member_id: str = Field(max_length=40)
    reason: str = Field(max_length=500)  # as the leader read it


class AbsenceAnswerBody(Model):
    requests: list[SeenRequest] = Field(min_length=1, max_length=1000)
    accepted: bool


class PhonedReplyBody(ReplyBody):
    member_id: str = Field(max_length=40)
