"""Takes random steps in secret votes, with mistakes, repeats, departures and crashes.

It favours the suggested next step, because purely random commands seldom reach a count.
"""

import random
from contextlib import suppress
from dataclasses import asdict
from typing import Any

from server.session.law.refusal import Unlawful
from server.session.log import events
from server.session.log.decided import elected, standing_matters, voters_now
from server.session.log.state import Motion, MotionStage
from server.session.view.paper_ballots import matter_offers
from tests.support.ballot_box import BoxHall, Marks
from tests.support.hall import confirmation, photo, recounted
from tests.support.meeting import Meeting
from tests.voting.filling import filled_in
from voting.matter import ELECTIONS, LEADERS, Purpose
from voting.paper import Slip

_BOX_WAITS = ("box_keying", "box_too_few", "box_not_opened", "box_counting")


def _marks(chance: random.Random, slip: Slip) -> Marks:
    if slip.columns == ("votes",):
        kept = chance.sample(range(slip.rows), slip.seats)
        return [0 if row in kept else None for row in range(slip.rows)]
    return [chance.choice([0, 0, 0, 1]) for _ in range(slip.rows)]


class Walk:
    def __init__(self, m: Meeting, chance: random.Random) -> None:
        self.m, self.chance = m, chance

    def attempt(self, actor: str, command: str, **body: Any) -> None:
        """Gives a command, sometimes as another person, twice, or to a server that crashes."""
        if self.chance.random() < 0.03:
            actor = self.anybody()
        for _ in range(1 + (self.chance.random() < 0.1)):
            try:
                if self.chance.random() < 0.03:
                    written = self.chance.random() < 0.5
                    self.m.give_to_a_dying_instance(written, actor, command, **body)
                else:
                    self.m.give(actor, command, **body)
            except Unlawful as refused:
                refusal = refused
            else:
                continue
            assert refusal.message

    def anybody(self) -> str:
        return self.chance.choice(list(self.m.state.members))

    def step(self) -> None:
        m, chance = self.m, self.chance
        motion, chair = m.state.pending, m.state.chair
        shown = m.view(chair).next
        assert shown.act
        assert shown.blocked is None or shown.blocked.remedy
        if chance.random() < 0.15:
            self.disturb()
        elif motion and shown.blocked and shown.blocked.code.endswith("board_gone"):
            self.attempt(chair, "void-vote", motion=motion.id, reason="Thiếu người kiểm phiếu")
        elif isinstance(m, BoxHall) and shown.blocked and shown.blocked.code in _BOX_WAITS:
            with suppress(Unlawful):
                self.work_on_box(m)
        elif motion and shown.blocked and motion.slip:
            self.count(motion)
        elif shown.act.command == "propose-matter":
            self.propose(shown.act.body.get("purpose"))
        elif not motion and (shown.blocked or shown.act.code == "finish_item"):
            self.propose(None)
        else:
            if motion and motion.stage is MotionStage.OPEN and not motion.slip:
                for person in voters_now(m.state, motion):
                    if person in m.keys and chance.random() < 0.9:
                        self.attempt(
                            person, "cast-ballot", **m.ballot(person, "approve", motion.id)
                        )
            self.attempt(chair, shown.act.command, **shown.act.body)

    def propose(self, purpose: str | None) -> None:
        chance = self.chance
        offered = [
            offer for offer in matter_offers(self.m.state) if purpose in (None, offer.purpose)
        ]
        weights = [
            1 if offer.refused else 20 if offer.of or offer.asks_seats else 4 for offer in offered
        ]
        [offer] = chance.choices(offered, weights)
        number = min(chance.randint(2, 4), offer.most, len(offer.people))
        names = chance.sample(offer.people, number) + [self.anybody()] * (chance.random() < 0.1)
        fields = {"purpose": offer.purpose, "names": names, "seats": max(0, number - 1)}
        item = self.m.state.current or "i1"
        self.attempt(self.m.state.chair, "propose-matter", item=item, of=offer.of, **fields)

    def count(self, motion: Motion) -> None:
        assert motion.slip
        counting, chance = motion.counting, self.chance
        person = chance.choice(counting.board)
        if counting.sheet is None or chance.random() < 0.1:
            sheet = filled_in(chance, motion.slip, len(counting.voters) + (chance.random() < 0.1))
            self.attempt(person, "enter-count", motion=motion.id, sheet=asdict(sheet))
        elif not counting.photo or chance.random() < 0.1:
            self.attempt(person, "photograph-sheet", motion=motion.id, jpeg=photo(self.m.state.seq))
        elif person in self.m.keys:
            self.attempt(person, "confirm-count", **confirmation(self.m, person))

    def work_on_box(self, m: BoxHall) -> None:
        """Plays the devices' and servers' next part in an encrypted vote. May raise Unlawful."""
        box, chance = m.box, self.chance
        if box.stage == "keying" and set(box.board) <= set(m.keys):
            m.keyed()
        elif box.stage == "open":
            for person in voters_now(m.state, m.motion):
                if person in m.keys and chance.random() < 0.8:
                    m.mark(person, _marks(chance, box.slip))
        elif events.COMMITTEE_TRUSTEE in box.shares:
            m.report(m.count_of())
        elif box.stage != "keying":
            able = [who for who in box.all_trustees if who in m.keys or who not in box.board]
            for trustee in chance.sample(able, len(able)):
                with suppress(Unlawful):
                    m.shared(trustee)

    def disturb(self) -> None:
        m, person, chair = self.m, self.anybody(), self.m.state.chair
        motion = m.state.pending.id if m.state.pending else "m1"
        barred = {"standing": "suspended", "since": "2026-12-01", "document": "15-QĐ/ĐU"}
        self.chance.choice(
            [
                lambda: m.drop(person),
                lambda: m.connect(*m.keys),
                lambda: self.propose(None),
                lambda: self.attempt(person, "leave"),
                lambda: self.attempt(person, "ask-floor"),
                lambda: self.attempt(chair, "mark-in-room", person="p07"),
                lambda: self.attempt(chair, "strike-check-in", person="p07"),
                lambda: self.attempt(chair, "hand-chair", person=person),
                lambda: self.attempt(chair, "note-standing", person="p04", **barred),
                lambda: self.attempt(chair, "announce", motion=motion),
                lambda: self.attempt(chair, "void-vote", motion=motion, reason="Có nhầm lẫn"),
            ]
        )()


def decided_once(m: Meeting) -> None:
    """Asserts that no result or seat is awarded twice and that a recount agrees."""
    state, log = m.state, [entry.logged() for entry in m.entries]
    assert all(recounted(m))
    ids = [
        x.event.motion
        for x in log
        if isinstance(x.event, events.CountAnnounced | events.VoteAnnounced)
    ]
    assert len(ids) == len(set(ids))
    for office in ELECTIONS:
        seats = [matter.seats for _, matter in standing_matters(state, office) if matter.of is None]
        assert len(seats) <= 1
        assert len(set(elected(state, office))) == len(elected(state, office)) <= sum(seats)
    if committee := elected(state, Purpose.COMMITTEE):
        assert set(elected(state, *LEADERS)) <= set(committee)
