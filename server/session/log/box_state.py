"""The state of a secret vote, on paper or encrypted, and the statements that trustees sign."""

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

from server.session.log.events_box import CELL_TRUSTEE, COMMITTEE_TRUSTEE, BoxShare, OpeningOrder
from voting.paper import Sheet, Slip


class BoxStage(StrEnum):
    """The stage of an encrypted ballot box. Voiding the vote leaves it unchanged."""

    KEYING = "keying"
    READY = "ready"
    OPEN = "open"
    CLOSED = "closed"  # until the cell and enough of the board have given their shares
    COUNTING = "counting"  # until the committee has given the last one
    COUNTED = "counted"


@dataclass(frozen=True, slots=True)
class CastInBox:
    """The latest encrypted ballot that a member cast."""

    ballot: str  # hash of the encrypted ballot
    statement: str  # hash of the signed statement
    seq: int
    at: datetime
    number: int  # of the ballots that this member has sent


@dataclass(frozen=True, slots=True)
class Box:
    id: str
    attempt: int
    slip: Slip
    board: tuple[str, ...]
    threshold: int
    requested_seq: int
    requested_at: datetime
    requested_by: str
    elected_board: tuple[str, ...]  # at the request; `board` is those of it who could serve
    opens: OpeningOrder | None = None
    stage: BoxStage = BoxStage.KEYING
    election: str = ""
    trustees: str = ""
    keyed_seq: int = 0
    marking: frozenset[str] = frozenset()  # who have the slip on their screen now
    paused: frozenset[str] = frozenset()  # who has opened the slip at any time
    ballots: Mapping[str, CastInBox] = field(default_factory=dict)  # by person, in log order
    credentials: Mapping[str, str] = field(default_factory=dict)  # to person; superseded ones too
    shares: Mapping[str, BoxShare] = field(default_factory=dict)  # by trustee, in log order

    @property
    def all_trustees(self) -> tuple[str, ...]:
        """The cell, the committee and the board members, in the order of Belenios's owner ids."""
        return (CELL_TRUSTEE, COMMITTEE_TRUSTEE, *self.board)

    @property
    def counted(self) -> tuple[tuple[str, str], ...]:
        """Each voter with the hash of the encrypted ballot that counts."""
        return tuple((person, cast.ballot) for person, cast in self.ballots.items())

    @property
    def opened_by(self) -> tuple[str, ...]:
        """The board members who have given their decryption share."""
        return tuple(trustee for trustee in self.shares if trustee in self.board)


@dataclass(frozen=True, slots=True)
class BoxAddress:
    """The ids that identify a ballot box in every signed statement about it."""

    installation: str
    session: str
    motion: str
    box: str

    def key_statement(
        self, election: str, trustees: str, trustee: str, device: str
    ) -> dict[str, str]:
        """Returns the statement that a key holder signs to approve the election parameters."""
        hashes = {"election": text_digest(election), "trustees": text_digest(trustees)}
        return self._statement("box-key", trustee, device) | hashes

    def share_statement(self, tally: str, share: str, trustee: str, device: str) -> dict[str, str]:
        """Returns the statement signed with a decryption share; `tally` is the sum's hash."""
        hashes = {"tally": tally, "share": text_digest(share)}
        return self._statement("box-share", trustee, device) | hashes

    def _statement(self, purpose: str, trustee: str, device: str) -> dict[str, str]:
        return {
            "purpose": purpose,
            "installation": self.installation,
            "session": self.session,
            "motion": self.motion,
            "box": self.box,
            "trustee": trustee,
            "device": device,
        }


def text_digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


@dataclass(frozen=True, slots=True)
class PaperCountProgress:
    voters: frozenset[str] = frozenset()  # of the base, in the room at the opening or the close
    board: tuple[str, ...] = ()
    sheet: Sheet | None = None
    photo: str = ""  # SHA-256
    photo_seq: int = 0  # the log entry that holds it
    photos: int = 0  # taken so far
    changed_seq: int = 0  # of the last figures or photograph: a confirmation must have seen it
    confirmed: Mapping[str, str] = field(default_factory=dict)  # key id, by person
    shown: tuple[Sheet, ...] = ()  # all that were ever confirmed, and so seen by the room
