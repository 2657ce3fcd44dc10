"""API models for enrolling members' devices: the member's page and the officer's controls."""

from datetime import datetime
from typing import Annotated, Any, Literal

from pydantic import Field

from server.base.interface_text import DeviceName
from server.base.model import Model
from server.oversight.enrolment.doubts import DeviceDoubt
from server.oversight.enrolment.tables import EnrolmentWay


class DeviceProof(Model):
    """A signature by the browser's key, or else what `navigator.credentials.get` gave."""

    signature: str = Field(default="", max_length=100)
    credential: dict[str, Any] | None = None


class MemberCode(Model):
    code: str = Field(max_length=60)


class EnrolmentOffer(Model):
    """Whom a code is for. Asking changes nothing."""

    committee: str
    cell_name: str
    member_id: str
    member_name: str
    passkey_options: dict[str, Any]


class EnrolDeviceBody(MemberCode):
    spki: str = Field(max_length=200)
    signature: str = Field(max_length=100)  # over the code, by that key
    credential: dict[str, Any] | None = None  # a new passkey


class BrowserProof(Model):
    spki: str = Field(max_length=200)
    signature: str = Field(max_length=100)  # over `spki`, by that key


class OwnEnrolment(Model):
    member_id: str
    member_name: str  # at enrolment
    state: Literal["enrolled", "held", "revoked"]
    number: str  # for the officer to compare


class OwnEnrolments(Model):
    """The members who enrolled one browser, the latest first."""

    members: list[OwnEnrolment]


class EnrolledDevice(Model):
    id: str
    number: str  # the phone shows it while it is held
    label: DeviceName
    has_passkey: bool
    way: EnrolmentWay
    issued_by: str
    enrolled_at: datetime
    enrolled_as: str  # the member's name at that time
    shared_with: list[str]  # names of this cell's members
    shared_elsewhere: int  # members of other cells
    doubt: DeviceDoubt | None
    checked_by: str
    revoked_at: datetime | None
    disowned: bool


class OpenInvitation(Model):
    way: EnrolmentWay
    expires_at: datetime


class VerifiedContact(Model):
    email: str
    phone: str
    verified_by: str
    verified_at: datetime


class MemberEnrolment(Model):
    member_id: str
    name: str
    has_left: bool
    is_enrolled: bool  # has a trusted device, perhaps beside a held one
    devices: list[EnrolledDevice]
    invitations: list[OpenInvitation]
    contact: VerifiedContact | None


class CellEnrolments(Model):
    cell_name: str
    members: list[MemberEnrolment]
    may_change: bool  # a grant allows only reading
    channels: list[Literal["email", "sms"]]  # on which this installation can send


class RecoveredInCell(Model):
    peer_id: str
    cell_id: str
    cell_name: str
    members: int  # whose device is held since their account was recovered


class OpenRecoveries(Model):
    cells: list[RecoveredInCell]


class EnrolmentCard(Model):
    """Shown once: only the code's hash is kept."""

    member_name: str
    code: str
    link: str
    qr_svg: str
    expires_at: datetime


class EnrolmentCards(Model):
    committee: str
    cell_name: str
    address: str  # where the code is typed
    cards: list[EnrolmentCard]


class InviteBody(Model):
    way: Literal["officer", "card"]


class VerifiedContactBody(Model):
    """A telephone number or an e-mail address."""

    contact: str = Field(max_length=254)


class CheckedDevices(Model):
    device_ids: list[Annotated[str, Field(max_length=40)]] = Field(min_length=1, max_length=1000)


class RevokeDeviceBody(Model):
    disowned: bool = False  # it never was the member's, so its earlier answers do not count
