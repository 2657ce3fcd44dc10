"""API models for members who confirm or dispute a session, and for the officer's list."""

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from server.base.interface_text import InterfaceText, MessageError
from server.base.model import Model
from server.base.user_text import Paragraphs
from server.oversight.confirmations.statement import MemberStatement
from server.oversight.confirmations.tables import Disputed, DisputeOutcome, Way
from server.oversight.confirmations.testimony import Outdated
from server.oversight.enrolment.models import DeviceProof
from server.store.federation.dispatch_models import MAX_DISPATCH_TEXT
from server.verify.answers import DeviceHold

MAX_WORDS = 1000  # characters
Ident = Annotated[str, Field(max_length=40)]
Reply = Literal["confirmed", "disputed"]
Reach = Literal["sent", "unknown", "waiting", "failed", "device", "none"]


class ConfirmationToken(Model):
    token: str = Field(max_length=100)


class DeviceChallenge(Model):
    committee: str
    challenge: str  # what a device signs in order to read


class LinkedStatement(DeviceChallenge):
    """The same whatever has been answered, because the cell's operator may hold the link."""

    id: str
    statement: MemberStatement
    member_id: str | None
    passkeys: list[str]


class OwnStatementsBody(Model):
    member_id: Ident
    challenge: str = Field(max_length=100)
    proof: DeviceProof


class OwnStatement(Model):
    id: str
    statement: MemberStatement
    abridged: bool = False  # as a link shows it, because the device is held after a recovery
    answer: Reply | None  # given on a device
    session_id: str
    cell_url: str  # of the cell's installation, for the way back


class OwnStatements(Model):
    statements: list[OwnStatement]  # the newest first


class Testimony(Model):
    answer: Reply
    about: Disputed = ""
    words: str = Field(default="", max_length=MAX_WORDS)


class LinkAnswerBody(Testimony, ConfirmationToken):
    shown: str = Field(max_length=64)  # hash of the statement


class DeviceAnswerBody(Testimony):
    """The device signs all the other fields, but `unable` only if it is given."""

    id: Ident
    shown: str = Field(max_length=64)
    # The `at` of each vote that the member was unable to vote in, or "session" if unable to attend.
    # A page that sends it, even empty, has shown the statement's `record`, `missed` and `count`.
    unable: list[Ident] | None = Field(default=None, max_length=1000)
    proof: DeviceProof


class CallAnswerBody(Testimony):
    id: Ident


class DisputeShown(Model):
    id: str
    way: Way
    sender_doubted: bool  # it came from a device that is held or revoked
    about: Disputed
    words: str
    entered_by: str
    at: datetime
    released_at: datetime | None
    outcome: DisputeOutcome
    outcome_note: str
    settled_by: str


class Witness(Model):
    id: str
    statement: MemberStatement  # as a link shows it, and as the officer reads it out
    answer: Reply | None
    way: Way | None
    device_doubted: bool  # answered on a device that does not count as the member's own yet
    sender_doubted: bool  # the answer counts as direct, but its device is now held or revoked
    not_counted: DeviceHold | Outdated | None  # why a confirmation is not direct, beyond its `way`
    reach: Reach
    problem: MessageError  # why the message has not gone out
    sampled: bool
    to_call: bool  # sampled, and has not yet answered independently of the cell
    is_call_required: bool  # `to_call`, however far the results are confirmed
    phone: str
    phone_verified: bool
    disputes: list[DisputeShown]
    demo_link: str  # only in the demo, which sends nothing


class Witnesses(Model):
    cell_id: str
    asked_at: datetime | None
    obstacles: list[InterfaceText]  # why some could not be asked
    members: list[Witness]
    open_disputes: int
    to_remind: int
    no_reminder: InterfaceText  # why no reminder can be sent now
    read_only: bool  # the reader has a grant, or is of the cell's former body


class SettleDisputeBody(Model):
    id: Ident
    outcome: Literal["upheld", "unfounded"]
    note: Paragraphs = Field(max_length=MAX_WORDS)


class ReleaseDisputeBody(Model):
    id: Ident
    text: Paragraphs = Field(max_length=MAX_DISPATCH_TEXT)  # all that the cell will see
