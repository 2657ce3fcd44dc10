"""Tables for enrolling members' devices at the committee."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Literal

from sqlalchemy import BigInteger, Index

from server.store.columns import Key, Sql, ref, table

EnrolmentWay = Literal["officer", "card", "contact"]


# A QR code, a card or a link; never removed.
@dataclass(frozen=True, slots=True)
class EnrolmentInvitationRow:
    id: Key
    member_id: Annotated[str, ref("registered_member")]
    way: Annotated[EnrolmentWay, Sql(20)]
    code_hash: Annotated[str, Sql(64, unique=True)]
    issued_by: Annotated[str, ref("account")]
    issued_at: dt.datetime
    expires_at: dt.datetime
    used_at: dt.datetime | None = None
    revoked_at: dt.datetime | None = None


enrolment_invitation = table("enrolment_invitation", EnrolmentInvitationRow)


# A member's enrolled device. Rows are never deleted.
@dataclass(frozen=True, slots=True)
class MemberDeviceRow:
    id: Key
    member_id: Annotated[str, ref("registered_member")]
    member_name: str  # at enrolment
    invitation_id: Annotated[str, ref("enrolment_invitation")]
    label: str
    spki: str  # a browser has one key for all members who enrol it
    network: Annotated[str, Sql(64)]  # a keyed hash of the client's address
    enrolled_at: dt.datetime
    credential_id: str = ""  # of the passkey; empty: it has none
    passkey: bytes = b""  # COSE
    host: str = ""
    counter: Annotated[int, Sql(type=BigInteger())] = 0
    checked_by: Annotated[str | None, ref("account")] = None
    checked_at: dt.datetime | None = None
    revoked_by: Annotated[str | None, ref("account")] = None
    revoked_at: dt.datetime | None = None
    disowned: bool = False  # revoked because it never was the member's
    # The member's account was recovered then, so the device may be lost. A check clears it.
    recovered_at: dt.datetime | None = None


member_device = table("member_device", MemberDeviceRow, Index("ix_member_device_spki", "spki"))


# Typed in by an officer, never taken from the cell.
@dataclass(frozen=True, slots=True)
class VerifiedContactRow:
    member_id: Annotated[str, ref("registered_member", primary_key=True)]
    email: str
    phone: str
    verified_by: Annotated[str, ref("account")]
    verified_at: dt.datetime


verified_contact = table("verified_contact", VerifiedContactRow)
