"""API models for a leader who invites the cell's members and sees who can get in."""

from datetime import datetime
from typing import Literal

from pydantic import AwareDatetime, Field

from server.accounts.messages.queries.invitations import Stage
from server.base.model import Model
from server.federation.protocol.register import MAX_MEMBERS, RowId
from server.notebook.rehearsal.models import Outcome

MOST_INVITED = 300  # in one request
Channel = Literal["email", "sms"]


class MemberAccess(Model):
    id: str
    name: str
    short_name: str
    phone: str  # with which they sign in
    probationary: bool
    counts: bool  # towards the quorum
    stage: Stage
    may_invite: bool  # the caller may, and the member has not set up their account
    may_get_card: bool  # likewise
    awaits_approval: bool  # their link works once a second person agrees
    channels: list[Channel]  # by which this installation can send them an invitation
    device_test: Outcome | None  # the latest
    ready: bool  # signed in, on a device that passed the test
    to_remind: bool  # of the device test


class ComingSession(Model):
    id: str
    starts_at: datetime


class CellAccess(Model):
    members: list[MemberAccess]
    needed: int  # of those who count, for a quorum
    session: ComingSession | None  # the next convened one, whose page has the device test
    dependent_leaders: list[str]  # names of those who cannot approve another leader's recoveries


class CellInvitationsBody(Model):
    """`link` is for a private message. `paper` adds a code card, and never ends a valid link."""

    way: Literal["link", "paper", "email", "sms"]
    member_ids: list[str] = Field(min_length=1, max_length=MOST_INVITED)


class MemberInvitation(Model):
    member_name: str
    phone: str
    link: str | None  # null if it is sent for the caller, or somebody else's link stays valid
    qr_svg: str | None  # of the link, for paper
    expires_at: datetime | None
    awaits_approval: bool
    codes: list[str]  # of a new card, from number 1


class CellInvitations(Model):
    invitations: list[MemberInvitation]


class EnrolledMembers(Model):
    """The members who have a device that the committee trusts."""

    member_ids: list[RowId] = Field(max_length=MAX_MEMBERS)
    # When the newest of each member's trusted devices was enrolled or checked.
    known_at: dict[RowId, AwareDatetime] = Field(default_factory=dict, max_length=MAX_MEMBERS)
    # Those who have no trusted device, but one that is held since their account was recovered.
    recovered_ids: list[RowId] = Field(default_factory=list, max_length=MAX_MEMBERS)


class CellEnrolment(Model):
    paired: bool
    enrolled: list[str] | None  # member ids; null if the committee gave no answer
    # Those whose account was recovered after they enrolled, so that the phone may be lost.
    recovered_since: list[str] = Field(default_factory=list)
