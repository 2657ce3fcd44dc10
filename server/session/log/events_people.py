"""Log events for attendance: connections, device keys, check-ins, absences, removal, guests."""

from dataclasses import dataclass
from typing import Annotated, Any, ClassVar, Literal

from server.session.log.resolution import OMITTED_IF_NONE

Standing = Literal["suspended", "prosecuted", "as_convened"]
StatedCause = Literal["disconnected", "permitted", "unpermitted"]
GuestKind = Literal["officer", "speaker"]
CheckInHow = Literal["device", "code", "secretary", "vouch", "telephone"]


@dataclass(frozen=True, slots=True)
class SingleSignOn:
    """A sign-in through an OpenID provider. `factor` says who checked the second factor."""

    issuer: str
    factor: Literal["local", "provider"]


@dataclass(frozen=True, slots=True)
class Connected:
    TYPE: ClassVar[str] = "connected"
    person: str


@dataclass(frozen=True, slots=True)
class Disconnected:
    """A member disconnected: the presence lease of their last device expired."""

    TYPE: ClassVar[str] = "disconnected"
    person: str


@dataclass(frozen=True, slots=True)
class DeviceCertified:
    """A device key was bound to a member, identified by second factor or by leaders vouching."""

    TYPE: ClassVar[str] = "device-certified"
    person: str
    key_id: str
    spki: str
    label: str
    by: Literal["factor", "vouch"]
    factor_at: str | None
    sso: SingleSignOn | None = None
    passkey_alone: bool = False  # with neither, the device signed in with the password


@dataclass(frozen=True, slots=True)
class DeviceKeyRevoked:
    """A device key was revoked. Signatures logged before this entry stay valid.

    `by`: the member on a device of theirs, or the two people who reset the member's factors.
    """

    TYPE: ClassVar[str] = "device-key-revoked"
    person: str
    key_id: str
    by: Literal["member", "reset"]


@dataclass(frozen=True, slots=True)
class AccountRecovered:
    """Two people gave a member's account new credentials, `at` a time since the summons.

    `verifier` and `approver` are names, and empty after a reset on the host. `how` is the
    verifier's word, and empty if they were not asked.
    """

    TYPE: ClassVar[str] = "account-recovered"
    person: str
    at: str
    how: Literal["call", "in_person", ""]
    verifier: str
    approver: str


@dataclass(frozen=True, slots=True)
class RecoveryAwaited:
    """A leader verified a member whose browser has waited for new credentials from `since` on.

    The wait ends with the member's next `AccountRecovered`, or when the request lapses at `until`.
    """

    TYPE: ClassVar[str] = "recovery-awaited"
    person: str
    since: str
    until: str


@dataclass(frozen=True, slots=True)
class CheckedIn:
    """A member was checked in by the actor; `statement` and `signature` only if a device signed.

    `all_along`: they sat in the meeting room when the roll marked them absent by mistake.
    `sso`, `passkey_alone`: how they signed in, if they checked in themselves without a password.
    """

    TYPE: ClassVar[str] = "checked-in"
    person: str
    place: Literal["remote", "in_room"]
    how: CheckInHow
    statement: dict[str, Any] | None = None
    signature: str | None = None
    all_along: bool = False
    sso: SingleSignOn | None = None
    passkey_alone: bool = False


@dataclass(frozen=True, slots=True)
class CheckInStruck:
    """The secretary's mistaken check-in of a person in the meeting room was undone."""

    TYPE: ClassVar[str] = "check-in-struck"
    person: str


@dataclass(frozen=True, slots=True)
class Vouched:
    """The actor vouched for a member's presence. Chair and secretary together check them in."""

    TYPE: ClassVar[str] = "vouched"
    person: str
    office: Literal["chair", "secretary"]


@dataclass(frozen=True, slots=True)
class MarkedAbsent:
    TYPE: ClassVar[str] = "marked-absent"
    person: str
    with_reason: bool
    reason: str
    # Their site, if it had no link when the roll call ended. They are unreached, and not absent.
    site: Annotated[str | None, OMITTED_IF_NONE] = None


@dataclass(frozen=True, slots=True)
class Left:
    """A member left before the end, as they reported or as the secretary noted."""

    TYPE: ClassVar[str] = "left"
    person: str
    reason: str


@dataclass(frozen=True, slots=True)
class Removed:
    TYPE: ClassVar[str] = "removed"
    person: str
    reason: str


@dataclass(frozen=True, slots=True)
class Readmitted:
    """The chair ended a removal. The member has their earlier attendance again."""

    TYPE: ClassVar[str] = "readmitted"
    person: str


@dataclass(frozen=True, slots=True)
class StandingNoted:
    """A member was suspended or prosecuted (also: indicted, detained) and no longer takes part.

    `as_convened` retracts the last such note, and `document` then gives the reason.
    """

    TYPE: ClassVar[str] = "standing-noted"
    person: str
    standing: Standing
    since: str | None  # ISO date
    document: str


@dataclass(frozen=True, slots=True)
class AbsenceExplained:
    """Why an attendee was away from `since` on: no connection, or gone with or without leave."""

    TYPE: ClassVar[str] = "absence-explained"
    person: str
    since: str
    cause: StatedCause
    reason: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SiteNamed:
    """A site was named or changed: a room in which `people` sit when they check in to a room.

    `teller` is the one of them who may enter its hands, and `devices` are its room devices.
    """

    TYPE: ClassVar[str] = "site-named"
    site: str
    name: str
    people: tuple[str, ...]
    teller: str | None
    devices: tuple[str, ...]


PeopleEvent = (
    Connected
    | Disconnected
    | DeviceCertified
    | DeviceKeyRevoked
    | AccountRecovered
    | RecoveryAwaited
    | CheckedIn
    | CheckInStruck
    | Vouched
    | MarkedAbsent
    | Left
    | Removed
    | Readmitted
    | StandingNoted
    | AbsenceExplained
    | SiteNamed
)


@dataclass(frozen=True, slots=True)
class GuestInvited:
    """A leader invited an officer or an outside speaker. Without `items`, for the whole session."""

    TYPE: ClassVar[str] = "guest-invited"
    guest: str
    name: str
    organisation: str
    kind: GuestKind
    place: Literal["remote", "in_room"]
    items: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class GuestUninvited:
    TYPE: ClassVar[str] = "guest-uninvited"
    guest: str


@dataclass(frozen=True, slots=True)
class GuestAsked:
    """A guest asked to come in. Unless invited, the committee's signed `dispatch` names them."""

    TYPE: ClassVar[str] = "guest-asked"
    guest: str
    name: str
    committee: str
    dispatch: str


@dataclass(frozen=True, slots=True)
class GuestAnswered:
    """The chair admitted a guest, refused them, or asked them to leave."""

    TYPE: ClassVar[str] = "guest-answered"
    guest: str
    admitted: bool


@dataclass(frozen=True, slots=True)
class GuestEntered:
    """An online guest's page took up the admission. From law 5 on, their stay begins here."""

    TYPE: ClassVar[str] = "guest-entered"
    guest: str


@dataclass(frozen=True, slots=True)
class GuestLeft:
    TYPE: ClassVar[str] = "guest-left"
    guest: str


GuestEvent = GuestInvited | GuestUninvited | GuestAsked | GuestAnswered | GuestEntered | GuestLeft
