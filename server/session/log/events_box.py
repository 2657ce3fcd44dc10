"""Log events of an encrypted ballot: its key, its ballots, and their count.

Belenios objects stand here as their exact JSON text; their hashes are SHA-256 of that text, in hex.
"""

from dataclasses import dataclass
from typing import Any, ClassVar

from voting.paper import Sheet, Slip

CELL_TRUSTEE = "cell"
COMMITTEE_TRUSTEE = "committee"  # the other trustees are the board's people


@dataclass(frozen=True, slots=True)
class OpeningOrder:
    """The chair's order to open a secret vote as soon as its encryption key is ready."""

    seconds: int
    why_ordinary: str | None = None
    why_unheard: str | None = None


@dataclass(frozen=True, slots=True)
class BoxRequested:
    """A new encryption key was requested for a secret vote, replacing any earlier one.

    `attempt` numbers the keys from 1. Decrypting takes `threshold` of the counters in `board`.
    """

    TYPE: ClassVar[str] = "box-requested"
    motion: str
    box: str
    attempt: int
    format: str
    slip: Slip
    board: tuple[str, ...]
    threshold: int
    opens: OpeningOrder | None = None


@dataclass(frozen=True, slots=True)
class KeySignature:
    trustee: str
    device: str  # key id
    signature: str


@dataclass(frozen=True, slots=True)
class BoxKeyed:
    """A ballot box's key is ready: all key holders checked and signed the election parameters."""

    TYPE: ClassVar[str] = "box-keyed"
    motion: str
    box: str
    election: str
    trustees: str
    signatures: tuple[KeySignature, ...]


@dataclass(frozen=True, slots=True)
class SlipShown:
    """A voter's screen shows the secret ballot; their camera and microphone pause meanwhile."""

    TYPE: ClassVar[str] = "slip-shown"
    motion: str
    person: str


@dataclass(frozen=True, slots=True)
class SlipHidden:
    TYPE: ClassVar[str] = "slip-hidden"
    motion: str
    person: str


@dataclass(frozen=True, slots=True)
class BoxBallot:
    """A member cast an encrypted ballot.

    `ballot` is the signed statement, whose `choice` is the encrypted ballot's hash. `hash` is the
    statement's hash, and `credential` the public key inside the encrypted ballot.
    """

    TYPE: ClassVar[str] = "box-ballot"
    motion: str
    ballot: dict[str, Any]
    signature: str
    hash: str
    credential: str


@dataclass(frozen=True, slots=True)
class BoxClosed:
    TYPE: ClassVar[str] = "box-closed"
    motion: str
    box: str
    counted: tuple[tuple[str, str], ...]  # person, hash of their last encrypted ballot; log order


@dataclass(frozen=True, slots=True)
class BoxShare:
    """One trustee's partial decryption of the encrypted sum whose hash is `tally`."""

    TYPE: ClassVar[str] = "box-share"
    motion: str
    box: str
    trustee: str
    device: str
    tally: str
    share: str
    signature: str


@dataclass(frozen=True, slots=True)
class BoxCounted:
    """A secret vote was decrypted: `tally` is the encrypted sum, `sheet` the plain counts."""

    TYPE: ClassVar[str] = "box-counted"
    motion: str
    box: str
    tally: str
    result: str
    sheet: Sheet


BoxEvent = (
    BoxRequested | BoxKeyed | SlipShown | SlipHidden | BoxBallot | BoxClosed | BoxShare | BoxCounted
)
