"""The state of one encrypted ballot, and the statements that its trustees sign."""

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

from server.session.log.events_box import (
    CELL_TRUSTEE,
    COMMITTEE_TRUSTEE,
    BoxShare,
    OpeningOrder,
)
from voting.paper import Slip


class BoxStage(StrEnum):
    """How far it came. A void leaves the stage as it was; the motion says that it is void."""

    KEYING = "keying"
    READY = "ready"
    OPEN = "open"
    CLOSED = "closed"  # until the cell and enough of the board have given their shares
    COUNTING = "counting"  # until the committee has given the last one
    COUNTED = "counted"


@dataclass(frozen=True, slots=True)
class CastInBox:
    """The last ballot of one member."""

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
    paused: frozenset[str] = frozenset()  # who ever had
    ballots: Mapping[str, CastInBox] = field(default_factory=dict)  # by person, in log order
    credentials: Mapping[str, str] = field(default_factory=dict)  # to person; superseded ones too
    shares: Mapping[str, BoxShare] = field(default_factory=dict)  # by trustee, in log order

    @property
    def all_trustees(self) -> tuple[str, ...]:
        """In the order of Belenios's owners, which count from 1."""
        return (CELL_TRUSTEE, COMMITTEE_TRUSTEE, *self.board)

    @property
    def counted(self) -> tuple[tuple[str, str], ...]:
        """Each voter with the hash of the encrypted ballot that counts."""
        return tuple((person, cast.ballot) for person, cast in self.ballots.items())

    @property
    def opened_by(self) -> tuple[str, ...]:
        """Those of the board who have given their share."""
        return tuple(trustee for trustee in self.shares if trustee in self.board)


@dataclass(frozen=True, slots=True)
class BoxAddress:
    """What every statement about a box names."""

    installation: str
    session: str
    motion: str
    box: str

    def key_statement(
        self, election: str, trustees: str, trustee: str, device: str
    ) -> dict[str, str]:
        """`election` and `trustees` are the texts."""
        hashes = {"election": text_digest(election), "trustees": text_digest(trustees)}
        return self._statement("box-key", trustee, device) | hashes

    def share_statement(self, tally: str, share: str, trustee: str, device: str) -> dict[str, str]:
        """`tally` is the hash of the encrypted sum, `share` the text."""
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
