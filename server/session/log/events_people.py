"""Log events for attendance: connections, device keys, check-ins, absences, removal."""

from dataclasses import dataclass
from typing import Any, ClassVar, Literal

Standing = Literal["suspended", "prosecuted", "as_convened"]
CheckInHow = Literal["device", "code", "secretary", "vouch"]


@dataclass(frozen=True, slots=True)
class SingleSignOn:
    """An OpenID provider stood in for the password. `factor`: who checked the second factor."""

    issuer: str
    factor: Literal["local", "provider"]


@dataclass(frozen=True, slots=True)
class Connected:
    TYPE: ClassVar[str] = "connected"
    person: str


@dataclass(frozen=True, slots=True)
class Disconnected:
    """The lease of the person's last device ran out."""

    TYPE: ClassVar[str] = "disconnected"
    person: str


@dataclass(frozen=True, slots=True)
class DeviceCertified:
    """`by`: the second factor, or chair and secretary who vouched."""

    TYPE: ClassVar[str] = "device-certified"
    person: str
    key_id: str
    spki: str
    label: str
    by: Literal["factor", "vouch"]
    factor_at: str | None
    sso: SingleSignOn | None = None  # None: signed in with the password


@dataclass(frozen=True, slots=True)
class DeviceKeyRevoked:
    """Nothing signed by that key after this entry counts; what stands before it stays valid.

    `by`: the member on a device of theirs, or the two people who reset the member's factors.
    """

    TYPE: ClassVar[str] = "device-key-revoked"
    person: str
    key_id: str
    by: Literal["member", "reset"]


@dataclass(frozen=True, slots=True)
class CheckedIn:
    """`statement` and `signature` only when the device signed; the actor is who did it.

    `all_along`: they sat in the meeting room when the roll marked them absent by mistake.
    `sso`: only when they checked in themselves, and had not signed in with the password.
    """

    TYPE: ClassVar[str] = "checked-in"
    person: str
    place: Literal["remote", "in_room"]
    how: CheckInHow
    statement: dict[str, Any] | None = None
    signature: str | None = None
    all_along: bool = False
    sso: SingleSignOn | None = None


@dataclass(frozen=True, slots=True)
class CheckInStruck:
    """The secretary's last entry of that person in the meeting room was a mistake: as if never."""

    TYPE: ClassVar[str] = "check-in-struck"
    person: str


@dataclass(frozen=True, slots=True)
class Vouched:
    """The actor has seen and heard the person. Two such, chair and secretary, make a check-in."""

    TYPE: ClassVar[str] = "vouched"
    person: str
    office: Literal["chair", "secretary"]


@dataclass(frozen=True, slots=True)
class MarkedAbsent:
    TYPE: ClassVar[str] = "marked-absent"
    person: str
    with_reason: bool
    reason: str


@dataclass(frozen=True, slots=True)
class Left:
    """Went before the end, of one's own will or as the secretary noted."""

    TYPE: ClassVar[str] = "left"
    person: str
    reason: str


@dataclass(frozen=True, slots=True)
class Removed:
    TYPE: ClassVar[str] = "removed"
    person: str
    reason: str


@dataclass(frozen=True, slots=True)
class StandingNoted:
    """From this entry on the person takes no part and is in no base; `prosecuted` also means
    indicted or detained. `as_convened` takes the last note back, `document` then tells why."""

    TYPE: ClassVar[str] = "standing-noted"
    person: str
    standing: Standing
    since: str | None  # ISO date
    document: str


PeopleEvent = (
    Connected
    | Disconnected
    | DeviceCertified
    | DeviceKeyRevoked
    | CheckedIn
    | CheckInStruck
    | Vouched
    | MarkedAbsent
    | Left
    | Removed
    | StandingNoted
)
