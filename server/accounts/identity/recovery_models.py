"""Requests and responses of a member's recovery."""

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from server.base.interface_text import DeviceName
from server.base.model import Model
from server.store.tables.accounts import Verification


class NewRecovery(Model):
    secret: str  # only this browser has it
    code: str
    expires_at: datetime


class RecoverySecretBody(Model):
    secret: Annotated[str, Field(max_length=100)]


class RecoveryProgress(Model):
    """An unknown, expired, refused or used request is `ended`, without saying which."""

    state: Literal["waiting", "approved", "ended"]
    expires_at: datetime | None = None
    link: str | None = None


class RecoveryCodeBody(Model):
    code: Annotated[str, Field(max_length=40)]


class StartRecoveryBody(RecoveryCodeBody):
    verified_by: Verification


class WaitingBrowser(Model):
    device: DeviceName
    created_at: datetime


class RecoveryApprover(Model):
    name: str
    in_session: bool


class NumberChange(Model):
    at: datetime
    by: str


class RecoveryFacts(Model):
    """What both people should know before they let a browser into the account."""

    name: str
    phone: str | None  # None if the member has no telephone
    in_session: bool  # a device of the account is connected to a session now
    number_change: NumberChange | None  # the latest of the last 90 days
    approvers: list[RecoveryApprover]  # who is asked
    reserves: list[str]  # administrators who may approve instead
    dependent: list[str]  # leaders who may not, because of whose link they or the verifier used
    makes_dependent: bool  # the member is a leader, and would be no second person afterwards
    better_verifiers: list[str]  # then, the administrators who can take the code instead
    may_issue_card: bool  # the reader


class Recovery(Model):
    id: str
    state: Literal["verified", "approved", "ended"]
    member: RecoveryFacts
    browser: WaitingBrowser
    verifier: str
    verified_by: Verification
    verified_at: datetime
    expires_at: datetime
    signed_in_at: datetime | None  # the account's latest sign-in after the request
    own: bool  # the caller verified the member, and so may only withdraw the request


class Recoveries(Model):
    recoveries: list[Recovery]


class RecoveryDecisionBody(Model):
    approve: bool
