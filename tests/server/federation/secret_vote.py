"""Simulates a cell's side of a secret election, with real cryptography and no validation."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from server.base.times import to_text
from server.secret_ballots.protocol import BoxCount, TrusteeSignature
from server.session.log import events as log_events
from server.session.log.box_state import BoxAddress
from server.session.log.events_box import KeySignature
from tests.support.boxes import chance, keyed
from tests.support.meeting import Meeting
from voting import belenios
from voting.matter import Matter, Purpose
from voting.signing import PrivateKey, statement_hash

MOTION, BOARD, VOTERS = "m9", ("p04", "p05"), ("p01", "p02", "p03", "p04", "p05")
MATTER = Matter(Purpose.COMMITTEE, ("p01", "p02", "p03"), 2)
MARKS = {"p01": [0, 0, None], "p02": [0, None, 0], "p03": [0, 0, None], "p04": [0, 0, None]}
RULING = {"online.secret_ballot_allowed": True, "online.barred_contents": ()}


class SecretVote:
    """A scripted secret vote. Call request, make_key, open, cast, close, share, counted."""

    def __init__(self, m: Meeting, seal: PrivateKey) -> None:
        self.m, self.seal, self.attempt = m, seal, 0
        self.parts = keyed(MATTER.slip, board=2)
        self.texts: dict[str, str] = {}
        m.gather().open().roll_call().to_items().item("i1")
        self.log(
            log_events.MotionProposed(
                MOTION, "i1", "Bầu chi ủy", "a" * 64, "elect_committee", 1, None, MATTER
            )
        )

    def log(self, *events: log_events.Event) -> SecretVote:
        self.m.wait(1).append(events, log_events.SYSTEM)
        return self

    def request(self) -> SecretVote:
        self.attempt += 1
        self.id = belenios.box_id("installation1", "s1", MOTION, self.attempt)
        self.address = BoxAddress("installation1", "s1", MOTION, self.id)
        return self.log(
            log_events.BoxRequested(
                MOTION, self.id, self.attempt, belenios.FORMAT, MATTER.slip, BOARD, 2
            )
        )

    def key_of(self, trustee: str) -> PrivateKey:
        return self.seal if trustee == "cell" else self.m.keys[trustee]

    def make_key(self, committee: str, seats: int = 2) -> tuple[str, str, list[TrusteeSignature]]:
        """Builds the election key; returns election, trustees and cell and board signatures."""
        parts, slip = self.parts, replace(MATTER.slip, seats=seats)
        about = belenios.description("installation1", "s1", MOTION, "a" * 64)
        trustees = belenios.make_trustees(
            parts.keys[0], committee, parts.certs, parts.polynomials, parts.verification_keys
        )
        election = belenios.make_election(self.id, about, slip, trustees)
        self.box = belenios.read_box(self.id, about, slip, election, trustees)
        self.signatures = []
        for trustee in ("cell", *BOARD):
            key = self.key_of(trustee)
            statement = self.address.key_statement(election, trustees, trustee, key.key_id)
            self.signatures.append(
                TrusteeSignature(trustee=trustee, device=key.key_id, signature=key.sign(statement))
            )
        return election, trustees, self.signatures

    def open(self, *committee: TrusteeSignature, base: Sequence[str] = VOTERS) -> SecretVote:
        signed = tuple(KeySignature(**sig.model_dump()) for sig in (*self.signatures, *committee))
        rule = self.m.state.motions[MOTION].rule
        return self.log(
            log_events.BoxKeyed(MOTION, self.id, self.box.election, self.box.trustees, signed),
            log_events.VoteOpened(
                *(MOTION, rule.rule_version, rule.threshold.value, tuple(base), (), 3, 5),
                closes_at=to_text(self.m.now),
                slip=MATTER.slip,
                board=BOARD,
                box=self.id,
            ),
        )

    def encrypted(self, person: str, marks: belenios.Marks) -> str:
        credential = belenios.make_credential(chance(person))
        return belenios.make_ballot(self.box, marks, credential, chance((person, marks)))

    def cast(self, person: str, text: str, **change: Any) -> SecretVote:
        self.texts[belenios.digest(text)] = text
        signed = self.m.ballot(person, belenios.digest(text), MOTION, **change)
        ballot, credential = signed["ballot"], belenios.credential_of(text)
        return self.log(
            log_events.BoxBallot(
                MOTION, ballot, signed["signature"], statement_hash(ballot), credential
            )
        )

    def cast_all(self, *people: str) -> SecretVote:
        for person in people or MARKS:
            self.cast(person, self.encrypted(person, MARKS[person]))
        return self

    def last_ballots(self) -> tuple[tuple[str, str], ...]:
        box = self.m.state.motions[MOTION].box
        assert box
        return box.counted

    def close(self, counted: Sequence[tuple[str, str]] = ()) -> SecretVote:
        listed = tuple(counted or self.last_ballots())
        return self.log(
            log_events.VoteClosed(MOTION, ()), log_events.BoxClosed(MOTION, self.id, listed)
        )

    def share(self, *trustees: str, of: Sequence[tuple[str, str]] = ()) -> SecretVote:
        """Logs trustees' decryption shares; by default cell and board, for all last ballots."""
        tally = belenios.add_up(self.box, (self.texts[id_] for _, id_ in of or self.last_ballots()))
        digest, owners = belenios.digest(tally), {"cell": 1, BOARD[0]: 3, BOARD[1]: 4}
        for trustee in trustees or owners:
            secret, key = self.parts.secrets[owners[trustee]], self.key_of(trustee)
            share = belenios.make_share(self.box, tally, secret, chance(trustee))
            signature = key.sign(self.address.share_statement(digest, share, trustee, key.key_id))
            self.log(
                log_events.BoxShare(MOTION, self.id, trustee, key.key_id, digest, share, signature)
            )
        return self

    def counted(self, count: BoxCount) -> SecretVote:
        digest, voted = belenios.digest(count.tally), len(self.last_ballots())
        sheet = belenios.sheet(MATTER.slip, count.result, len(VOTERS), voted)
        return self.log(
            log_events.BoxShare(
                MOTION, self.id, "committee", count.device, digest, count.share, count.signature
            ),
            log_events.BoxCounted(MOTION, self.id, count.tally, count.result, sheet),
        )
