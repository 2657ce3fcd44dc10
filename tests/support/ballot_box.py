"""A meeting that votes by encrypted ballot, with real keys, ballots and shares.

m = online("elect_committee").propose("committee", *people(1, 4), seats=3).board()
result = m.on_devices(*[[0, 0, 0, None]] * 9)

`m.stored` holds the encrypted ballots by hash, `m.committee_key` signs for the committee.
"""

import random
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from server.session.law import box_entries, system
from server.session.log import events as log_events
from server.session.log.box_state import Box, text_digest
from server.session.log.decided import voters_now
from tests.support.hall import Hall, hall
from voting import belenios
from voting.rules import RuleValue
from voting.signing import PrivateKey

Marks = Sequence[int | None]  # a column for each row of the slip
APPROVE, DISAPPROVE, ABSTAIN = [0], [1], [2]
RULING: dict[str, RuleValue] = {
    "online.secret_ballot_allowed": True,
    "online.barred_contents": (),
    "online.paper_only": (),
}


@dataclass(frozen=True)
class Key:
    """A ballot box's public key, with every trustee's secret."""

    public: belenios.Box
    secrets: dict[str, str]


class BoxHall(Hall):
    def __init__(self, first: log_events.Convened, *settings: Any) -> None:
        super().__init__(first, *settings)
        self.cell_key, self.committee_key = PrivateKey.generate(), PrivateKey.generate()
        self.stored: dict[str, str] = {}
        self.box_keys: dict[str, Key] = {}
        self.random = random.Random(1).randbytes

    @property
    def box(self) -> Box:
        assert self.motion.box
        return self.motion.box

    @property
    def key(self) -> Key:
        return self.box_keys[self.box.id]

    def signer(self, trustee: str) -> PrivateKey:
        servers = {
            log_events.CELL_TRUSTEE: self.cell_key,
            log_events.COMMITTEE_TRUSTEE: self.committee_key,
        }
        return servers.get(trustee) or self.keys[trustee]

    def report(self, event: log_events.Event) -> BoxHall:
        """Appends a system event as the cell's worker does; may raise Unlawful."""
        self.wait(1).append(system.system_events(self.state, event, self.now), log_events.SYSTEM)
        return self

    def made_key(self) -> log_events.BoxKeyed:
        """Runs all rounds of key generation and returns the event, without logging it."""
        motion, box, rand = self.motion, self.box, self.random
        (cell, cell_text), (upper, upper_text) = belenios.make_key(rand), belenios.make_key(rand)
        seeds = [belenios.make_seed(rand) for _ in box.board]
        certs = [belenios.make_cert(seed, n, len(seeds), rand) for n, seed in enumerate(seeds)]
        polynomials = [belenios.make_polynomial(seed, certs, rand) for seed in seeds]
        parts = [belenios.make_verification_key(s, certs, polynomials, rand) for s in seeds]
        texts = [text for _, text in parts]
        trustees = belenios.make_trustees(cell_text, upper_text, certs, polynomials, texts)
        about = belenios.description("installation1", self.session_id, motion.id, motion.hash)
        election = belenios.make_election(box.id, about, box.slip, trustees)
        secrets = zip(
            box.all_trustees, [cell, upper, *(secret for secret, _ in parts)], strict=True
        )
        public = belenios.read_box(box.id, about, box.slip, election, trustees)
        self.box_keys[box.id] = Key(public, dict(secrets))
        address, signatures = box_entries.address_of(self.state, motion, box), []
        for trustee in box.all_trustees:
            key = self.signer(trustee)
            statement = address.key_statement(election, trustees, trustee, key.key_id)
            signatures.append(log_events.KeySignature(trustee, key.key_id, key.sign(statement)))
        return log_events.BoxKeyed(motion.id, box.id, election, trustees, tuple(signatures))

    def keyed(self) -> BoxHall:
        return self.report(self.made_key())

    def opened(self) -> BoxHall:
        """Generates the ballot box's key and opens the vote, once the board is elected."""
        if self.motion.box is None:
            self.give("p01", "request-box", motion=self.motion.id)
        if self.keyed().state.pending is None:
            self.press()
        return self

    def encrypted(self, marks: Marks) -> str:
        credential = belenios.make_credential(self.random)
        return belenios.make_ballot(self.key.public, marks, credential, self.random)

    def send(self, person: str, ballot: str, **change: Any) -> BoxHall:
        """Casts an encrypted ballot as the ballots route does; may raise Unlawful."""
        signed = self.ballot(person, text_digest(ballot), self.motion.id, **change)
        sent = (signed["ballot"], signed["signature"], belenios.credential_of(ballot))
        self.wait(1).append(box_entries.ballot_events(self.state, person, *sent, self.now), person)
        self.stored[text_digest(ballot)] = ballot
        return self

    def mark(self, person: str, marks: Marks) -> BoxHall:
        self.give(person, "show-slip", motion=self.motion.id)
        self.send(person, self.encrypted(marks)).give(person, "hide-slip", motion=self.motion.id)
        return self

    def marked(self, *marks: Marks) -> BoxHall:
        """Casts one ballot for each set of marks, taking the voters in order."""
        voters = voters_now(self.state, self.motion)[: len(marks)]
        for person, own in zip(voters, marks, strict=True):
            self.mark(person, own)
        return self

    def sum(self) -> str:
        return belenios.add_up(
            self.key.public, [self.stored[digest] for _, digest in self.box.counted]
        )

    def share_of(self, trustee: str, tally: str | None = None) -> log_events.BoxShare:
        tally, key = tally or self.sum(), self.signer(trustee)
        share = belenios.make_share(self.key.public, tally, self.key.secrets[trustee], self.random)
        address = box_entries.address_of(self.state, self.motion, self.box)
        statement = address.share_statement(text_digest(tally), share, trustee, key.key_id)
        fields = (trustee, key.key_id, text_digest(tally), share, key.sign(statement))
        return log_events.BoxShare(self.motion.id, self.box.id, *fields)

    def shared(self, *trustees: str) -> BoxHall:
        tally = self.sum()
        for trustee in trustees:
            events = box_entries.share_events(self.state, self.share_of(trustee, tally))
            self.wait(1).append(events, trustee if trustee in self.box.board else log_events.SYSTEM)
        return self

    def count_of(self) -> log_events.BoxCounted:
        motion, box, tally = self.motion, self.box, self.sum()
        shares = {
            box.all_trustees.index(trustee) + 1: event.share
            for trustee, event in box.shares.items()
        }
        result = belenios.result(self.key.public, tally, shares, len(box.ballots))
        sheet = belenios.sheet(box.slip, result, len(motion.counting.voters), len(box.ballots))
        return log_events.BoxCounted(motion.id, box.id, tally, result, sheet)

    def counted(self) -> BoxHall:
        """Logs the decryption shares and the count of the closed ballot box."""
        self.shared(
            log_events.CELL_TRUSTEE,
            *self.box.board[: self.box.threshold],
            log_events.COMMITTEE_TRUSTEE,
        )
        return self.report(self.count_of())

    def on_devices(self, *marks: Marks) -> Any:
        """Runs the next motion's encrypted vote through to its announcement; returns the result."""
        motion = self.opened().marked(*marks).press().motion
        return self.counted().press().state.motions[motion.id].result


def online(decision: str, official: int = 9, **settings: Any) -> BoxHall:
    """Returns a session that allows secret online ballots, at its only agenda item."""
    seal = settings.pop("seal", None) or PrivateKey.generate()
    settings = {"mode": "online", **settings, "rules": RULING | settings.get("rules", {})}
    m = hall(decision, official, seal=seal, of=BoxHall, **settings)
    assert isinstance(m, BoxHall)
    m.cell_key = seal
    return m


def disciplined(**settings: Any) -> BoxHall:
    """Returns a session of five with a proposed reprimand of p02 and p03 to p05 as the board."""
    m = online("discipline", 5, **settings)
    m.propose("reprimand", "p02").board("p03", "p04", "p05")
    return m
