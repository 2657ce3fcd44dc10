"""The key-generation rounds of a ballot box, derived from the stored messages. Pure."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import get_args

from server.base.errors import BadInput, Conflict
from server.secret_ballots.cell.current_box import CurrentBox
from server.secret_ballots.cell.models import KeyRound, KeyRoundBody
from server.session.law.box_entries import require_key_signature
from server.session.log.events_box import CELL_TRUSTEE, COMMITTEE_TRUSTEE, KeySignature
from voting import belenios
from voting.errors import BoxInvalid

ROUNDS: tuple[KeyRound, ...] = get_args(KeyRound)
# Names of the values that are stored alongside the counting board's messages.
PART = "part"
CELL_KEY = "key/cell"
COMMITTEE_KEY = "key/committee"
ELECTION = "election"
TRUSTEES = "trustees"


def message_name(key_round: KeyRound, person: str) -> str:
    return f"{key_round}/{person}"


@dataclass(frozen=True, slots=True)
class KeyRounds:
    current: CurrentBox
    stored: Mapping[str, str]

    def missing(self, key_round: KeyRound) -> list[str]:
        board = self.current.box.board
        return [person for person in board if message_name(key_round, person) not in self.stored]

    def messages(self, key_round: KeyRound) -> list[str]:
        """Returns the vote counters' messages of a key-generation round; [] until all arrive."""
        board = () if self.missing(key_round) else self.current.box.board
        return [self.stored[message_name(key_round, person)] for person in board]

    @property
    def round(self) -> KeyRound:
        """The current key-generation round. Signing waits until the election is assembled."""
        if ELECTION in self.stored:
            return "signature"
        return next((name for name in ROUNDS[:-1] if self.missing(name)), "verification_key")

    @property
    def waiting(self) -> list[str]:
        """Whom key generation waits for: vote counters yet to send, or else one of the servers."""
        asks_committee = COMMITTEE_KEY not in self.stored or ELECTION in self.stored
        return self.missing(self.round) or [COMMITTEE_TRUSTEE if asks_committee else CELL_TRUSTEE]

    def accept(self, person: str, body: KeyRoundBody) -> str:
        """Validates a key-generation message and returns the text to store. Raises Refused."""
        if ROUNDS.index(body.round) > ROUNDS.index(self.round):
            raise Conflict("box_round_early")
        if body.round == "signature":
            signed = KeySignature(person, body.device or "", body.payload)
            texts = self.stored[ELECTION], self.stored[TRUSTEES]
            require_key_signature(self.current.state, self.current.motion.id, *texts, signed)
            return f"{signed.device} {signed.signature}"
        try:
            self._check(self.current.box.board.index(person), body)
        except BoxInvalid:
            raise BadInput("box_round_wrong") from None
        return body.payload

    def _check(self, index: int, body: KeyRoundBody) -> None:
        certs = self.messages("cert")
        if body.round == "cert":
            belenios.check_cert(body.payload, index, len(self.current.box.board))
        elif body.round == "polynomial":
            belenios.check_polynomial(body.payload, index, certs)
        else:
            belenios.check_verification_key(body.payload, index, certs, self.messages("polynomial"))

    def assemble(self) -> dict[str, str]:
        """Builds Belenios's election and trustees JSON; BoxInvalid if it lacks the cell's key."""
        current = self.current
        servers = (self.stored[CELL_KEY], self.stored[COMMITTEE_KEY])
        trustees = belenios.make_trustees(*servers, *map(self.messages, ROUNDS[:-1]))
        box = current.box
        election = belenios.make_election(box.id, current.description, box.slip, trustees)
        if current.read(election, trustees).owner_of(self.stored[PART]) != belenios.CELL:
            raise BoxInvalid("key")
        return {ELECTION: election, TRUSTEES: trustees}

    @property
    def board_signatures(self) -> list[KeySignature]:
        sent = zip(self.current.box.board, self.messages("signature"), strict=True)
        return [KeySignature(person, *text.split(" ")) for person, text in sent]


def is_same_phone(cert: str, other: str) -> bool:
    """Whether two verified certificates have the same keys, ignoring their random signatures."""
    return bool(json.loads(cert)["message"] == json.loads(other)["message"])
