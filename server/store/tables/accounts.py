"""Tables of accounts, their second factors and their sign-ins."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any, Literal

from sqlalchemy import Index, text

from server.store.columns import Flag, Id, Key, Sql, ref, table

FactorKind = Literal["totp", "card", "recovery", "passkey"]
ApprovalKind = Literal[
    "role",
    "invitation",
    "assignment",
    "office",
    "staff",
    "tree",
    "reset",
    "listed",
    "return",
    "consent",
    "confirm",
]
ApprovalState = Literal["waiting", "approved", "refused", "replaced"]
Verification = Literal["call", "in_person"]  # how a leader made sure who asks for a recovery


@dataclass(frozen=True, slots=True)
class InstallationRow:
    id: Key
    name: str
    kind: str
    operator: str
    place: str
    helper_name: str
    helper_phone: str
    created_at: dt.datetime


installation = table("installation", InstallationRow)


@dataclass(frozen=True, slots=True)
class AccountRow:
    id: Key
    phone: Annotated[str, Sql(20, unique=True)]
    name: str
    # argon2id, or "!" for whoever only unlocks their phone; null until the one-time link is used
    password_hash: str | None
    disabled: Flag
    created_at: dt.datetime


account = table("account", AccountRow)


@dataclass(frozen=True, slots=True)
class FactorRow:
    id: Key
    account_id: Annotated[str, ref("account")]
    kind: Annotated[FactorKind, Sql(20)]
    secret: bytes  # Encrypted under the key kept outside; empty for a passkey.
    counter: Annotated[int, Sql(default="-1")]  # last one used
    label: str
    created_at: dt.datetime
    confirmed_at: dt.datetime | None
    revoked_at: dt.datetime | None


factor = table("factor", FactorRow)


@dataclass(frozen=True, slots=True)
class RecoveryCodeRow:
    id: Key
    factor_id: Annotated[str, ref("factor")]
    code_hash: Annotated[str, Sql(64)]
    used_at: dt.datetime | None


recovery_code = table("recovery_code", RecoveryCodeRow)


@dataclass(frozen=True, slots=True)
class SignInRow:
    id: Key
    token_hash: Annotated[str, Sql(64, unique=True)]
    account_id: Annotated[str, ref("account")]
    device: str
    created_at: dt.datetime
    last_seen_at: dt.datetime
    expires_at: dt.datetime
    factor_at: dt.datetime | None
    stepped_up_at: dt.datetime | None
    revoked_at: dt.datetime | None
    challenge: Annotated[str | None, Sql(60)]  # what a passkey is to sign next
    challenge_until: dt.datetime | None
    sso_issuer: str  # the OpenID provider that stood in for the password
    provider_factor: Flag  # that provider also checked the second factor
    passkey_alone: Flag  # a passkey stood in for phone number and password
    active_at: dt.datetime | None  # as reported by the pages; null: the idle lock does not apply
    locked: Flag


sign_in = table("sign_in", SignInRow)


@dataclass(frozen=True, slots=True)
class OneTimeLinkRow:
    id: Key
    token_hash: Annotated[str, Sql(64, unique=True)]
    purpose: Annotated[str, Sql(20)]  # first_administrator, invitation, reset, host_reset
    account_id: Annotated[str | None, ref("account")]
    given_by: Id | None  # the issuer, whose rights are checked again on use
    created_at: dt.datetime
    expires_at: dt.datetime
    used_at: dt.datetime | None


one_time_link = table("one_time_link", OneTimeLinkRow)


@dataclass(frozen=True, slots=True)
class ResetRow:
    id: Key
    account_id: Annotated[str, ref("account")]
    reason: str
    requested_at: dt.datetime
    secretary_id: Id | None  # who vouched for the member
    administrator_id: Id | None  # who approved; in a recovery, usually a second leader
    approved_at: dt.datetime | None
    # Empty unless the reset is a recovery, whose link only the member's browser gets.
    verified_by: Annotated[Literal[Verification, ""], Sql(10, default="")]
    closed_at: dt.datetime | None  # unapproved, because the owner got back in another way


reset = table("reset", ResetRow)


@dataclass(frozen=True, slots=True)
class OutsideIdentityRow:
    account_id: Annotated[str, ref("account", index=False, primary_key=True)]
    issuer: str
    # Keyed, because the subject may be a citizen's number, which a plain hash would not hide.
    subject_hash: Annotated[str, Sql(64, unique=True)]
    linked_at: dt.datetime


outside_identity = table("outside_identity", OutsideIdentityRow)


# A device with push or offline reading. It survives its sign-in's expiry, but not its revocation.
@dataclass(frozen=True, slots=True)
class AppDeviceRow:
    id: Annotated[str, Sql(64, primary_key=True)]  # hash of the key that the browser keeps
    sign_in_id: Annotated[str, ref("sign_in")]  # the latest on this device
    endpoint: str | None  # of its push subscription; null: it only reads offline
    p256dh: str | None
    auth: str | None
    seen_at: dt.datetime


app_device = table("app_device", AppDeviceRow)


# A request for a second person's approval. Never deleted.
@dataclass(frozen=True, slots=True)
class ApprovalRow:
    id: Key
    kind: Annotated[ApprovalKind, Sql(20)]
    account_id: Annotated[str, Sql(40, index=True)]  # the account that would gain access
    cell_id: Id  # whose leaders decide; empty: nobody's
    change: dict[str, Any]
    subject: str  # what is asked, as the second person reads it
    asked_by: Annotated[str, ref("account")]
    asked_at: dt.datetime
    state: Annotated[ApprovalState, Sql(10)] = "waiting"
    decided_by: Annotated[str | None, ref("account")] = None
    decided_at: dt.datetime | None = None
    # Without a cell, the staff of this body and of those above it decide. Empty: the root.
    body_id: Annotated[str, Sql(40, default="")] = ""


approval = table("approval", ApprovalRow)


@dataclass(frozen=True, slots=True)
class AuditRow:
    n: Annotated[int, Sql(primary_key=True, autoincrement=True)]
    at: dt.datetime
    account_id: Id | None
    action: Annotated[str, Sql(60)]
    subject: str
    about_id: Id | None  # the account concerned
    address: Annotated[str, Sql(64, default="")]
    # earlier: written by release 0.4.0 or older, which did not record it.
    origin: Annotated[Literal["server", "command", "earlier"], Sql(10, default="earlier")]
    times: Annotated[int, Sql(default="1")]
    counter: Annotated[str | None, Sql(200, unique=True, index=True)]  # while `times` can grow
    seq: Annotated[int | None, Sql(unique=True, index=True)]  # position in the hash chain
    hash: Annotated[str | None, Sql(64)]


_UNCHAINED = text("seq IS NULL")
audit = table(
    "audit",
    AuditRow,
    Index("ix_audit_at", "at", "n"),
    Index("ix_audit_unchained", "n", sqlite_where=_UNCHAINED, postgresql_where=_UNCHAINED),
    # The columns after `n` let combined filters run on one index, without reading rows.
    Index("ix_audit_account_id", "account_id", "at", "n", "address", "action"),
    Index("ix_audit_about_id", "about_id", "at", "n", "address", "action"),
    Index("ix_audit_address", "address", "at", "n", "action"),
    Index("ix_audit_action", "action", "at", "n"),
)
