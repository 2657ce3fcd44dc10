"""Row types of the queries for accounts, members, messages and access."""

import datetime as dt
from dataclasses import dataclass
from typing import Any, Literal

from server.base.account_control import Control

FactorKind = Literal["totp", "card", "recovery", "passkey"]
LeftReason = Literal["transferred", "died", "expelled", "unknown"]
Temporary = Literal["none", "elsewhere", "here"]


@dataclass(frozen=True, slots=True)
class InstallationRow:
    id: str
    name: str
    kind: str
    operator: str
    place: str
    helper_name: str
    helper_phone: str
    created_at: dt.datetime


@dataclass(frozen=True, slots=True)
class CellRow:
    id: str
    name: str
    committee: str
    code: str
    created_at: dt.datetime


@dataclass(frozen=True, slots=True)
class CountedCell(CellRow):
    official: int
    probationary: int


@dataclass(frozen=True, slots=True)
class AccountRow:
    id: str
    phone: str
    name: str
    password_hash: str | None
    disabled: bool
    created_at: dt.datetime


@dataclass(frozen=True, slots=True)
class MemberRow:
    id: str
    cell_id: str
    account_id: str | None
    name: str
    phone: str
    kind: str
    exempt: bool
    suspended: bool
    detained: bool
    temporary: Temporary
    circumstance: str
    honour: str
    email: str
    left_at: dt.date | None
    left_reason: LeftReason  # means nothing without `left_at`
    admitted_on: dt.date | None  # to the Party, as a probationary member
    official_on: dt.date | None
    transferred_to: str  # the Party organisation; empty unless they left by transfer
    created_at: dt.datetime
    control: Control
    waiting_account_id: str | None

    @property
    def named_account(self) -> str:
        """The account that the entry has or waits for. Never grant access by it."""
        return self.account_id or self.waiting_account_id or ""


@dataclass(frozen=True, slots=True)
class MemberWithFactor(MemberRow):
    has_factor: bool  # a confirmed second factor other than recovery codes


@dataclass(frozen=True, slots=True)
class RoleRow:
    id: str
    account_id: str
    role: str
    cell_id: str | None
    granted_at: dt.datetime
    ended_at: dt.datetime | None
    body_id: str | None


@dataclass(frozen=True, slots=True)
class RoleHolder:
    id: str  # of the account
    name: str


@dataclass(frozen=True, slots=True)
class FactorRow:
    id: str
    account_id: str
    kind: FactorKind
    secret: bytes
    counter: int
    label: str
    created_at: dt.datetime
    confirmed_at: dt.datetime | None
    revoked_at: dt.datetime | None


@dataclass(frozen=True, slots=True)
class PasskeyRow:
    factor_id: str
    credential_id: str
    public_key: bytes
    host: str
    counter: int


@dataclass(frozen=True, slots=True)
class AccountPasskey(PasskeyRow):
    id: str
    account_id: str
    label: str


@dataclass(frozen=True, slots=True)
class SignInRow:
    id: str
    token_hash: str
    account_id: str
    device: str
    created_at: dt.datetime
    last_seen_at: dt.datetime
    expires_at: dt.datetime
    factor_at: dt.datetime | None
    stepped_up_at: dt.datetime | None
    revoked_at: dt.datetime | None
    challenge: str | None
    challenge_until: dt.datetime | None
    sso_issuer: str
    provider_factor: bool


@dataclass(frozen=True, slots=True)
class ActiveSignIn:
    """The columns of a sign-in that authentication reads on every request."""

    id: str
    token_hash: str
    account_id: str
    last_seen_at: dt.datetime
    factor_at: dt.datetime | None
    stepped_up_at: dt.datetime | None
    sso_issuer: str
    provider_factor: bool


@dataclass(frozen=True, slots=True)
class ThrottleRow:
    key: str
    failures: int
    last_at: dt.datetime
    blocked_until: dt.datetime | None


@dataclass(frozen=True, slots=True)
class OneTimeLinkRow:
    id: str
    token_hash: str
    purpose: str
    account_id: str | None
    given_by: str | None
    created_at: dt.datetime
    expires_at: dt.datetime
    used_at: dt.datetime | None


@dataclass(frozen=True, slots=True)
class ResetRow:
    id: str
    account_id: str
    reason: str
    requested_at: dt.datetime
    secretary_id: str | None
    administrator_id: str | None
    approved_at: dt.datetime | None


@dataclass(frozen=True, slots=True)
class NamedReset(ResetRow):
    """An account reset with the names of the owner, the requester and the approver."""

    name: str
    secretary_name: str | None
    administrator_name: str | None


@dataclass(frozen=True, slots=True)
class NoticeRow:
    id: str
    account_id: str
    code: str
    params: dict[str, Any]
    created_at: dt.datetime
    seen_at: dt.datetime | None


@dataclass(frozen=True, slots=True)
class AuditRow:
    n: int
    at: dt.datetime
    account_id: str | None
    action: str
    subject: str


@dataclass(frozen=True, slots=True)
class NamedAuditEntry(AuditRow):
    name: str | None  # of the account that acted


@dataclass(frozen=True, slots=True)
class AuthorisationRow:
    id: str
    cell_id: str
    issuer: str
    number: str
    date: dt.date
    valid_until: dt.date
    created_at: dt.datetime


@dataclass(frozen=True, slots=True)
class RulingRow:
    id: str
    key: str
    value: Any
    effective_from: dt.date
    issuer: str
    number: str
    date: dt.date
    account_id: str
    created_at: dt.datetime
    body_id: str
    binding: bool = False


@dataclass(frozen=True, slots=True)
class MessageRow:
    id: str
    session_id: str | None
    member_id: str | None
    recipient: str
    kind: str
    way: str
    starts_at: dt.datetime
    state: str
    due_at: dt.datetime
    next_try_at: dt.datetime
    sent_at: dt.datetime | None
    error: str


@dataclass(frozen=True, slots=True)
class NewsMessage(MessageRow):
    """A message that tells a member of an unread notice or answer."""

    phone: str
    email: str
    left_at: dt.date | None
    has_unread: bool  # a notice that is not withdrawn


@dataclass(frozen=True, slots=True)
class MemberMessage(MessageRow):
    """A message to a local cell's member about one of its sessions."""

    session_id: str
    member_id: str


@dataclass(frozen=True, slots=True)
class AddressedMessage(MemberMessage):
    """A session message with the recipient's contacts and reply, and the session's stage."""

    phone: str
    email: str
    left_at: dt.date | None
    person: str
    reply: str
    stage: str
    minutes: int


@dataclass(frozen=True, slots=True)
class AccessLineRow:
    session_id: str
    seq: int
    prev: str
    hash: str
    body: str
    at: dt.datetime | None


@dataclass(frozen=True, slots=True)
class ReadingGrantRow:
    id: str
    peer_id: str
    cell_id: str
    session_id: str
    account_id: str
    purpose: str
    asked_at: dt.datetime
    decided_by: str | None
    decided_at: dt.datetime | None
    until: dt.date | None
    ended_at: dt.datetime | None


@dataclass(frozen=True, slots=True)
class NamedGrant(ReadingGrantRow):
    """An access grant with the names of its requester and decider, and any session's title."""

    name: str
    decider: str | None
    title: str | None
    starts_at: dt.datetime | None
