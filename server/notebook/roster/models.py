"""Request and response models for the roster over the years."""

from datetime import date as Day
from datetime import datetime

from pydantic import Field

from server.accounts.people.tables import ChangeKind
from server.base.interface_text import ApprovalSubject
from server.base.model import Model
from server.base.revisions import Edit
from server.base.user_text import OneLine
from server.documents.issuing.models import OpenSignatures
from server.session.log.events import TaskLine


class WaitingOffice(Model):
    """A change of office that a second person has not approved yet."""

    id: str
    subject: ApprovalSubject
    deciders: list[str]


class RosterProposal(Model):
    """A change of the roster that a vote has proposed."""

    id: str
    kind: ChangeKind
    session_id: str
    voted_on: Day
    text: ApprovalSubject  # of the motion
    # A motion on official membership is free text: this is then the one member whom it names.
    member_id: str | None
    name: str
    replaces: list[str]  # the names of those who would lose the office
    waiting: WaitingOffice | None = None


class AnsweredChange(Model):
    id: str
    kind: ChangeKind
    name: str
    document: str  # empty: dismissed
    reason: str
    entered_by: str
    entered_at: datetime


class RosterChanges(Model):
    issuer: str  # the cell's upper committee, for the form
    proposals: list[RosterProposal]
    answered: list[AnsweredChange]  # the newest first


class ApprovingDocument(Model):
    issuer: str
    number: str
    date: Day


class ConfirmChangeBody(ApprovingDocument):
    """`on` is the day of admission, of official membership or of leaving."""

    on: Day | None = None
    member_id: str | None = None  # who becomes official
    name: str = ""  # who is admitted
    phone: str = ""


class DismissChangeBody(Model):
    reason: OneLine = Field(max_length=500)


class SuccessorBody(ApprovingDocument):
    member_id: str


class Successor(Model):
    id: str
    name: str
    can_sign_in: bool


class SessionAhead(Model):
    id: str
    title: str
    starts_at: datetime


class SecretaryHandover(Model):
    """Who can become secretary, and what the present one leaves open."""

    secretary: str  # empty if the cell has none
    issuer: str
    successors: list[Successor]
    signatures: list[OpenSignatures]
    tasks: list[TaskLine]
    sessions: list[SessionAhead]
    waiting: WaitingOffice | None


class PartyGroup(Model):
    """Without those who have left the cell. `head_id` is empty if its head can no longer be one."""

    id: str
    name: str
    head_id: str
    member_ids: list[str]  # without the head
    revision: str


class PartyGroups(Model):
    groups: list[PartyGroup]


class PartyGroupBody(Edit):
    name: OneLine = Field(max_length=80)
    head_id: str
    member_ids: list[str] = Field(max_length=500)
