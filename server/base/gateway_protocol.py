"""The WebSocket messages between the application and the SIP gateway.

The application makes every decision; the gateway only carries sound, pictures and keys. It opens
one control socket, and one socket for each call. After a lost connection it opens a call's socket
again with the same call id, and the application sends the call's whole state again.
"""

from typing import Annotated, Literal

from pydantic import Field, TypeAdapter

from server.base.model import Model

CONTROL_PATH = "/api/gateway/control"
TELEPHONE_PATH = "/api/gateway/telephones/{call_id}"
ROOM_SYSTEM_PATH = "/api/gateway/room-systems/{system_id}/{call_id}"
REALM = "chibo"  # of SIP digest authentication
STATUS_INTERVAL = 5.0  # seconds
RECONNECT_WITHIN = 60.0  # seconds without its socket after which a call ends

RefusalCause = Literal[
    "certificate",  # the caller rejected ours
    "tls",  # the handshake failed for another reason
    "sender",  # neither the exchange nor over TLS
    "password",
    "no_srtp",
    "codec",
    "malformed",
    "extension",
    "full",
    "no_ports",
    "no_prompts",
    "application_away",
]


class RoomSystem(Model):
    id: str
    user: str
    digest: str = Field(repr=False)  # MD5 of `user:realm:password` in hex (RFC 2617)
    address: str  # the SIP URI at which it is called while it has no SIP registration, or ""
    fingerprint: str = ""  # SHA-256 in hex of the only certificate called, even if registered


class Directory(Model):
    """All registered room systems. Sent first, and after each change."""

    type: Literal["directory"] = "directory"
    systems: list[RoomSystem]


class Dial(Model):
    """Calls a system of the directory. Once it answers, the gateway opens the call's socket."""

    type: Literal["dial"] = "dial"
    call_id: str
    system_id: str


class Status(Model):
    """The gateway's heartbeat, sent only while it can take calls."""

    type: Literal["status"] = "status"
    telephones: int
    room_systems: int
    registered: list[str] = Field(default=[])  # ids of the systems with a SIP registration
    refused: dict[RefusalCause, int] = Field(default={})  # since the previous status


class DialFailed(Model):
    type: Literal["dial-failed"] = "dial-failed"
    call_id: str
    reason: Literal["unreachable", "certificate", "no_answer", "declined", "unsupported", "full"]


class Admission(Model):
    """Whether the call is in a session's media room. Sent at each change, and every 20 seconds.

    Without a token the caller hears only prompts, and nobody hears the caller.
    """

    type: Literal["admission"] = "admission"
    token: str = Field(default="", repr=False)  # a fresh media token
    muted: bool = False  # the microphone
    camera_off: bool = False


class Say(Model):
    """Plays prompts to the caller alone, in place of any that are playing."""

    type: Literal["say"] = "say"
    id: int
    prompts: list[str]  # codes of the text table `telephone_prompt`


class Screen(Model):
    """What a room system displays."""

    type: Literal["screen"] = "screen"
    # With "speaker", the card is displayed only while nobody sends a picture.
    shows: Literal["speaker", "card"] = "card"
    heading: str = ""
    lines: list[str] = Field(default=[])
    page: str = Field(default="", repr=False)  # of the paper being shown: WebP in Base64
    qr: str = Field(default="", repr=False)  # the content of a QR code beside the lines
    footer: str = ""
    names: dict[str, str] = Field(default={})  # by the pseudonym in a media identity
    floor: str = ""  # the pseudonym of the member who has the floor


class HangUp(Model):
    """From the application: end the call after its prompts. From the gateway: it has ended."""

    type: Literal["hang-up"] = "hang-up"


class Key(Model):
    type: Literal["key"] = "key"
    key: str = Field(pattern=r"^[0-9*#]$", repr=False)


class Said(Model):
    """The prompts of this `Say` were played to their end."""

    type: Literal["said"] = "said"
    id: int


class Hearing(Model):
    """Whether the caller has joined the media room, sends packets and has not put us on hold."""

    type: Literal["hearing"] = "hearing"
    hearing: bool


ControlOrder = Directory | Dial
ControlReport = Status | DialFailed
CallOrder = Admission | Say | Screen | HangUp
CallReport = Key | Said | Hearing | HangUp

_BY_TYPE = Field(discriminator="type")
CONTROL_ORDER = TypeAdapter[ControlOrder](Annotated[ControlOrder, _BY_TYPE])
CONTROL_REPORT = TypeAdapter[ControlReport](Annotated[ControlReport, _BY_TYPE])
CALL_ORDER = TypeAdapter[CallOrder](Annotated[CallOrder, _BY_TYPE])
CALL_REPORT = TypeAdapter[CallReport](Annotated[CallReport, _BY_TYPE])
