"""Row types of the queries for device enrolment."""

from dataclasses import dataclass
from datetime import datetime
from typing import Literal

EnrolmentWay = Literal["officer", "card", "contact"]


@dataclass(frozen=True, slots=True)
class EnrolmentInvitationRow:
    id: str
    member_id: str
    way: EnrolmentWay
    code_hash: str
    issued_by: str
    issued_at: datetime
    expires_at: datetime
    used_at: datetime | None = None
    revoked_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class MemberDeviceRow:
    id: str
    member_id: str
    member_name: str
    invitation_id: str
    label: str
    spki: str
    network: str
    enrolled_at: datetime
    credential_id: str = ""
    passkey: bytes = b""
    host: str = ""
    counter: int = 0
    checked_by: str | None = None
    checked_at: datetime | None = None
    revoked_by: str | None = None
    revoked_at: datetime | None = None
    disowned: bool = False


@dataclass(frozen=True, slots=True)
class IssuedDevice(MemberDeviceRow):
    """An enrolled device with the delivery method and issuer of its invitation."""

    way: EnrolmentWay = "card"
    issued_by: str = ""


@dataclass(frozen=True, slots=True)
class VerifiedContactRow:
    member_id: str
    email: str
    phone: str
    verified_by: str
    verified_at: datetime
