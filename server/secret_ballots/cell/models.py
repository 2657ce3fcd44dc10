"""Request and response models of a ballot box. Belenios objects are sent as exact text."""

from typing import Annotated, Literal

from pydantic import Field

from server.base.interface_text import InterfaceText, stored
from server.base.model import Model
from server.session.law.requests import BoxBallotStatement

Hash = Annotated[str, Field(pattern="^[0-9a-f]{64}$")]
KeyRound = Literal["cert", "polynomial", "verification_key", "signature"]


class WholeEntry(Model):
    """A log entry with salt and body, which a phone checks against the header that it holds."""

    session: str
    seq: int
    prev: str
    type: str
    time: str
    actor: str
    payload_hash: str
    hash: str
    salt: str
    body: str


class BoxStatus(Model):
    entries: list[WholeEntry]
    round: Literal["cert", "polynomial", "verification_key", "signature", "done"]
    waiting: list[str]  # trustees who owe their part of this round, or their share
    problem: (
        Annotated[InterfaceText, stored("box_problem.", "trustee.", "refused.")] | None
    )  # why key generation or the count is stalled
    certs: list[str]  # in the board's order, once all are there; for the board only
    polynomials: list[str]  # likewise
    election: str | None  # from the round `signature` on
    trustees: str | None


class KeyRoundBody(Model):
    round: KeyRound
    payload: str = Field(min_length=1)
    device: str | None = None  # the key that made the signature


class KeyPartBody(Model):
    held: bool


class BoxBallotBody(Model):
    ballot: str
    statement: BoxBallotStatement
    signature: str


class BoxBallots(Model):
    entries: list[WholeEntry]
    ballots: dict[str, str]  # the counted ones, by hash


class BoxShareBody(Model):
    share: str
    tally: Hash
    device: str
    signature: str
