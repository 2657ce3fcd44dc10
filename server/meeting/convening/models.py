"""Request and response models for preparing a session: agenda, attachments, summons."""

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from server.base.interface_text import InterfaceText, MessageError
from server.base.model import Model
from server.base.revisions import Edit
from server.federation.protocol.models import SittingLink
from server.session.log.events import AnswerLine, Declared, SessionMode, TaskLine
from server.session.view.agenda_models import AgendaItem, Document, ItemKind, Stage
from voting.kinds import SessionKind

MemberId = Annotated[str, Field(max_length=40)]
AbsenceAnswer = Literal["none", "accepted", "refused"]  # a leader's, to an absence request


class AgendaItemBody(Model):
    kind: ItemKind
    title: str
    minutes: int
    motion: str | None = None  # the text to vote on
    decision: str = "ordinary"  # decision kind of the rule set
    id: str | None = None
    contents: list[Declared] = Field(default_factory=list, max_length=4)
    presenter_id: MemberId | None = None  # a member id; if omitted, it stays
    presenter_name: str = ""  # ignored, so that a client can send back an item that it read


class SessionBody(Edit):
    """A draft, or a change to one that is not yet convened."""

    title: str
    starts_at: datetime
    place: str
    mode: SessionMode
    items: list[AgendaItemBody]
    kind: SessionKind = "monthly"
    # Member ids of a committee or a group; the first of a group presides. No ids: every group.
    participants: list[str] = Field(default_factory=list, max_length=1000)
    month: str | None = None  # that it is for, such as 2026-12; None: that of `starts_at`
    # Member ids. An omitted one stays as it is.
    chair_id: MemberId | None = None  # None: by office
    minute_taker_id: MemberId | None = None


class DocumentOptions(Model):
    """Fields of the upload form beside the file."""

    preview: str | None = None  # id of the caller's preview, which takes the place of the file
    item_id: str | None = None
    late_reason: str | None = None
    replaces: str | None = None  # id of the attachment that this one replaces, once convened
    reason: str | None = None  # why it is replaced
    content: Declared | None = None


class ReadBody(Model):
    page: int


class Summons(Model):
    member_id: str
    name: str
    sent_at: datetime
    seen_at: datetime | None
    reply: Literal["none", "coming", "absent"]
    reason: str
    answer: AbsenceAnswer = "none"
    entered_by: str = ""  # the leader who entered the reply, if the member did not
    phone: str
    reached_at: datetime | None  # when an e-mail or SMS with the current start time was sent
    not_reached: MessageError  # why neither went out, as sentences; empty also while under way
    unconfirmed: str  # why it is unknown whether one went out, as sentences; it can be resent


class ReplyBody(Model):
    coming: bool
    reason: str = ""


class RescheduleBody(Edit):
    """Another time and place of a convened session."""

    starts_at: datetime
    place: str
    reason: str
    month: str | None = None  # None: it stays, unless the new day is more than a month from it
    title: str | None = None


class GroupTimeBody(Edit):
    """When and where a party group meets in a round."""

    starts_at: datetime
    place: str


class CopyBody(Model):
    """When the session that was called off is to be held after all."""

    starts_at: datetime
    late_reason: str | None = None  # when its attachments come later than the rules ask


class ReasonBody(Model):
    """Why a convened session is cancelled or amended, or one of its attachments withdrawn."""

    reason: str


class Rescheduling(Model):
    """The session was put off; these are the time and place it had before."""

    starts_at: datetime
    place: str
    by: str
    reason: str
    at: datetime
    rule_version: str  # of the rules that came with the new day; empty when they stayed
    time_changed: bool = True
    place_changed: bool = False


class WithdrawnDocument(Model):
    """An attachment that was withdrawn before the opening. Its content is destroyed."""

    id: str
    name: str
    sha256: str
    by: str
    reason: str
    replaced_by: str | None
    at: datetime
    remains_in: list[str]  # for leaders: the round's groups that still have the file


class SessionListed(Model):
    id: str
    cell_id: str
    cell_name: str
    title: str
    starts_at: datetime
    meets_at: datetime  # when it was opened; until then, `starts_at`
    month: str | None = None  # that it is for
    place: str
    mode: SessionMode
    kind: SessionKind = "monthly"
    stage: Stage
    cancelled: bool  # abandoned before it was opened
    documents: int
    documents_read: int
    i_chair: bool
    report_received_at: datetime | None
    report_returned: bool = False  # the latest report was returned and needs a correction
    removed: bool = False  # the chair has removed the viewer, who cannot rejoin
    needs_new_time: bool | None = None  # the viewer chairs a group of a round whose day has passed
    # The viewer's answer to the summons, while the session is not over; None: not summoned.
    reply: Literal["none", "coming", "absent"] | None = None
    reply_reason: str = ""
    reply_answer: AbsenceAnswer = "none"


class Sessions(Model):
    sessions: list[SessionListed]
    latest_resolution: str | None = None  # the last of them whose resolution is signed


class MonthChange(Model):
    """A month in a draft's agenda that differs from the same text of an earlier session."""

    item_id: str
    field: Literal["title", "motion"]
    start: int  # of `text`, in code points
    text: str
    was: str


class SessionDetail(Model):
    id: str
    cell_id: str
    cell_name: str
    committee: str
    title: str
    starts_at: datetime
    meets_at: datetime  # when it was opened; until then, `starts_at`
    month: str | None = None  # that it is for, such as 2026-12
    place: str
    mode: SessionMode
    kind: SessionKind = "monthly"
    participants: list[str] = Field(default_factory=list)
    in_round: bool | None = None  # a group's session in a round of party groups
    may_choose_time: bool | None = None  # of that group, or convene it again
    group_name: str | None = None
    needs_new_time: bool | None = None  # the viewer chairs a group of a round whose day has passed
    # The planned roles, without anybody who can no longer fill one. Empty once it has ended.
    chair_id: str | None = None  # None: by office
    chair_name: str = ""
    minute_taker_id: str | None = None
    minute_taker_name: str = ""
    i_chair: bool = False
    revision: str
    stage: Stage
    items: list[AgendaItem]
    items_with_text: list[str] = Field(default_factory=list)  # ids
    items_taking_text: list[str] = Field(default_factory=list)  # whose text can be written now
    tasks: list[TaskLine] = Field(default_factory=list)  # of earlier sessions, still open
    answers: list[AnswerLine] = Field(default_factory=list)  # to their petitions
    sittings: list[SittingLink] = Field(default_factory=list)  # all, if there are several
    documents: list[Document]
    summons: list[Summons]  # leaders see all, a member their own
    not_summoned: list[InterfaceText]  # for leaders: who is not summoned and why, as sentences
    eligible: bool
    authorised: bool
    obstacles: list[InterfaceText]  # why it cannot be convened yet, as sentences
    # Of a draft; they do not prevent convening.
    warnings: list[InterfaceText] = Field(default_factory=list)
    items_without_draft: list[str] = Field(default_factory=list)  # ids; each has a warning
    month_changes: list[MonthChange] = Field(default_factory=list)  # of a draft
    # Of a draft: by item id, the earlier month that left the item open, such as 2026-12.
    carried_from: dict[str, str] = Field(default_factory=dict)
    to_summon: int | None = None  # of a draft: how many members would get the summons
    i_lead: bool
    cancelled: bool  # abandoned before it was opened
    end_reason: str  # why it was cancelled, adjourned or abandoned
    rescheduled: list[Rescheduling]
    withdrawn: list[WithdrawnDocument]
    roster_changed: list[str]  # for leaders: members whose standing changed since the convening
    to_amend: list[str] = Field(default_factory=list)  # leaders: what an amendment would change
    amend_obstacle: InterfaceText = ""  # why the summons cannot be amended
    amended: list[str] = Field(default_factory=list)  # leaders: each amendment, as a sentence
