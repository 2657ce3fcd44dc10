"""Small sessions for the tests of votes. Each opening is played once and then copied."""

from collections.abc import Callable
from dataclasses import replace
from functools import cache, wraps
from typing import Any, Self

from server.session.law import box_entries
from server.session.law.commands import allowed_commands
from server.session.law.context import CommandContext
from server.session.log import events
from server.session.log.box_state import text_digest
from tests.support.ballot_box import RULING, BoxHall
from tests.support.hall import hall
from voting.paper import Sheet
from voting.signing import PrivateKey

SEAL = PrivateKey.generate()
SECOND_ITEM = events.AgendaLine(id="i2", number=2, kind="other", title="Mục hai", minutes=5)
SUSPENSION = {"standing": "suspended", "since": "2026-12-01", "document": "15-QĐ/ĐU"}


class Cell(BoxHall):
    """Signs for real, but encrypts nothing: the law leaves the proofs to its callers."""

    def made_key(self) -> events.BoxKeyed:
        address, signatures = box_entries.address_of(self.state, self.motion, self.box), []
        for trustee in self.box.all_trustees:
            key = self.signer(trustee)
            statement = address.key_statement("election", "trustees", trustee, key.key_id)
            signatures.append(events.KeySignature(trustee, key.key_id, key.sign(statement)))
        return events.BoxKeyed(self.motion.id, self.box.id, "election", "trustees", (*signatures,))

    def votes(self, *people: str) -> Self:
        for person in people:
            signed = self.ballot(person, text_digest(person), self.motion.id)
            sent = (signed["ballot"], signed["signature"], f"credential of {person}")
            self.append(box_entries.ballot_events(self.state, person, *sent, self.now), person)
        return self

    def sum(self) -> str:
        return "sum"

    def share_of(self, trustee: str, tally: str | None = None) -> events.BoxShare:
        digest, key = text_digest(tally or self.sum()), self.signer(trustee)
        address = box_entries.address_of(self.state, self.motion, self.box)
        signature = key.sign(address.share_statement(digest, "share", trustee, key.key_id))
        fields = (trustee, key.key_id, digest, "share", signature)
        return events.BoxShare(self.motion.id, self.box.id, *fields)

    def count_of(self, approve: int = 0) -> events.BoxCounted:
        """Returns the count of a question that `approve` ballots, or all, approved."""
        cast = len(self.box.ballots)
        sheet = Sheet(len(self.motion.counting.voters), cast, cast, 0, ((approve or cast, 0, 0),))
        result = f'{{"result":[[{approve or cast},0,0]]}}'
        return events.BoxCounted(self.motion.id, self.box.id, self.sum(), result, sheet)

    def on_motion(self, command: str, **body: Any) -> Self:
        """Gives the chair's command about the pending or the next motion."""
        return self.give("p01", command, motion=self.motion.id, **body)

    def void(self) -> Self:
        return self.on_motion("void-vote", reason="Phải làm lại")

    def move(self, text: str = "Sửa cầu treo", **body: Any) -> Self:
        return self.give("p01", "propose-motion", item=self.state.current, text=text, **body)

    def carried(self, approve: int | None = None) -> Self:
        self.openly(approve)
        return self

    def rejected(self) -> Self:
        return self.carried(approve=0)

    def papers(self, *marks: list[int], invalid: int = 0) -> Self:
        self.on_paper(*marks, invalid=invalid)
        return self

    def suspend(self, person: str) -> Self:
        return self.give("p01", "note-standing", person=person, **SUSPENSION)

    def postpone(self) -> Self:
        return self.give("p01", "postpone-item", item="i1", reason="Thiếu hồ sơ")

    def offered(self, command: str) -> list[str]:
        """Returns the members whose screens offer the command."""
        contexts = (CommandContext(self.state, None, p, self.now) for p in self.state.members)
        return [context.actor for context in contexts if allowed_commands(context, [command])]


def played_once(play: Callable[..., Cell]) -> Callable[..., Cell]:
    cached = cache(play)
    return wraps(play)(lambda *arguments, **settings: cached(*arguments, **settings).copy())


@played_once
def cell(
    official: int = 5,
    mode: str = "in_room",
    decision: str = "discipline",
    law: int = events.LAW,
    rules: tuple[tuple[str, Any], ...] = (),
    lines: tuple[tuple[str, str, Any], ...] = (),
    **settings: Any,
) -> Cell:
    """Returns a session at the first of two items. `lines` sets fields of the roster."""

    def convene(first: events.Convened) -> Cell:
        roster = tuple(
            replace(line, **{field: value for person, field, value in lines if person == line.id})
            for line in first.roster
        )
        return Cell(replace(first, law=law, roster=roster, items=(*first.items, SECOND_ITEM)))

    m = hall(decision, official, mode=mode, rules=dict(rules), seal=SEAL, of=convene, **settings)
    m.cell_key = SEAL
    return m


def with_devices(official: int = 5, mode: str = "online", **settings: Any) -> Cell:
    return cell(official, mode, rules=tuple(RULING.items()), **settings)


@played_once
def reprimand(mode: str = "online", **settings: Any) -> Cell:
    """Returns a session whose m1 reprimands p02, with p03 to p05 as the counting board."""
    m = with_devices(mode=mode, **settings)
    return m.propose("reprimand", "p02").board("p03", "p04", "p05")


@played_once
def open_box() -> Cell:
    return reprimand().opened()


@played_once
def closed_box() -> Cell:
    return open_box().votes("p01", "p02", "p03").on_motion("close-vote")
