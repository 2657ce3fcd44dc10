"""Tests that a session's invariants hold under random commands by random people."""

import contextlib
import random
from dataclasses import replace
from typing import Any, get_args

import pytest
from hypothesis import HealthCheck, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule

from server.base.times import to_text
from server.session.law.commands import LAWS, allowed_commands
from server.session.law.context import CommandContext
from server.session.law.draft_commands import DRAFT_LAWS
from server.session.law.leaderless import leaderless_timeout_events
from server.session.law.refusal import Unlawful
from server.session.law.replay import find_breaches
from server.session.log import events
from server.session.log.attendance import base_now, quorum_now, tally_of
from server.session.log.chain import GENESIS
from server.session.log.decided import paper_result
from server.session.log.fold import fold
from server.session.log.stages import ENDED, TRANSITIONS, Stage
from server.session.log.state import MotionStage
from server.session.view.view import view_of
from tests.server.session.reader import Reader, Showing, still
from tests.server.session.walk import Walk, decided_once
from tests.support.ballot_box import RULING, BoxHall
from tests.support.callers import TELEPHONE_RULING, random_call_step
from tests.support.evidence import faults
from tests.support.hall import Hall
from tests.support.meeting import AGENDA, START, Meeting, convened, meeting
from tests.support.working import BROUGHT, full_marks
from voting.kinds import PARTIAL, SessionKind
from voting.signing import PrivateKey, statement_hash

pytestmark = pytest.mark.slow

PEOPLE = st.sampled_from([f"p{n:02}" for n in range(1, 6)])
ITEMS = st.sampled_from(["i1", "i2", "i3"])
MOTIONS = st.sampled_from(["m1", "m2", "m3"])
CHOICES = st.sampled_from(["approve", "disapprove", "abstain"])
FURTHER = {
    "person": PEOPLE,
    "item": ITEMS,
    "motion": MOTIONS,
    "choice": CHOICES,
    "people": st.lists(PEOPLE, min_size=1, max_size=3),
    "hands": st.lists(
        st.fixed_dictionaries({"person": PEOPLE, "choice": st.none() | CHOICES}),
        min_size=1,
        max_size=3,
    ),
    "name": st.just("Điểm cầu xã"),
    "reason": st.just("Có lý do"),
    "text": st.just("Nội dung"),
    "with_reason": st.booleans(),
    "despite_disconnected": st.booleans(),
    "source": st.just("microphone"),
    "due": st.sampled_from(["2026-12-25", "2026-12-01"]),
    "task": st.sampled_from(["t1", "s0:t1", "s0:t3"]),
    "outcome": st.sampled_from(["done", "ongoing", "dropped"]),
    "petition": st.just("k1"),
    "note": st.sampled_from(["n1", "n2"]),
    "step": st.sampled_from(["discussion", "questions", "self_criticism"]),
    "title": st.just("Sửa cầu treo"),
    "agreed": st.just(True),
    "held": st.booleans(),
    "allowed": st.booleans(),
    "all_along": st.booleans(),
    "standing": st.sampled_from(["suspended", "prosecuted", "as_convened"]),
    "since": st.just("2026-12-01"),
    "document": st.just("Quyết định 15-QĐ/ĐU"),
}
BODIES: dict[str, tuple[str, ...]] = {
    "name-secretary": ("person",),
    "mark-in-room": ("person", "all_along"),
    "mark-all-in-room": ("people",),
    "mark-absent": ("person", "with_reason", "reason"),
    "strike-check-in": ("person",),
    "vouch": ("person",),
    "start-item": ("item",),
    "finish-item": ("item",),
    "postpone-item": ("item", "reason"),
    "reopen-item": ("item",),
    "add-item": ("title", "agreed"),
    "readmit": ("person",),
    "give-floor": ("person",),
    "lower-hand": ("person",),
    "mute": ("person", "source"),
    "remove": ("person", "reason"),
    "note-standing": ("person", "standing", "since", "document"),
    "begin-step": ("item", "step"),
    "give-task": ("person", "text", "due"),
    "withdraw-task": ("task",),
    "show-task": ("task",),
    "review-task": ("task", "outcome", "due"),
    "petition": ("text", "person"),
    "withdraw-petition": ("petition",),
    "correct-note": ("note", "text"),
    "note": ("text", "person", "item"),
    "reserve-opinion": ("text",),
    "propose-motion": ("item", "text"),
    "open-vote": ("motion",),
    "request-box": ("motion",),
    "show-slip": ("motion",),
    "hide-slip": ("motion",),
    "extend-vote": ("motion",),
    "enter-hand": ("motion", "person", "choice"),
    "enter-hands": ("motion", "hands"),
    "show-paper": ("document",),
    "close-vote": ("motion", "despite_disconnected"),
    "object": ("motion", "text"),
    "announce": ("motion",),
    "void-vote": ("motion", "reason"),
    "repeat-vote": ("motion",),
    "allow-chat": ("allowed",),
    "hold-telephones": ("held",),
    "say": ("text",),
    "conclude": ("text",),
    "hand-chair": ("person",),
    "name-site": ("name", "people"),
}
NOT_BY_CHANCE = {
    *DRAFT_LAWS,  # drafts have random debates of their own
    "present-text",
    "strike-presentation",
    "answer-guest",
    "explain-absence",
    "admit-call",
    "end-call",
    "revoke-device",
    "propose-matter",
    "enter-count",
    "photograph-sheet",
    "confirm-count",
    "correct-report",
    "claim-score",
    "agree-score",
    "check-in",
    "check-in-by-code",
    "cast-ballot",
    "adjourn",
    "abandon",
    "end-leaderless",
    "close",
}
PLAIN = sorted(set(LAWS) - NOT_BY_CHANCE - {"agree-minutes"})


class Sessions(RuleBasedStateMachine):
    m: Meeting
    dies: bool | None = None  # at the next command: whether that is written before

    @initialize(
        far=st.sampled_from(["paper", "box", "waiting", "items", "vote", "minutes", "ended"]),
        kind=st.sampled_from(get_args(SessionKind)),
        mode=st.sampled_from(["hybrid", "in_room", "online"]),
        seed=st.integers(0, 2**32),
    )
    def begin(self, far: str, kind: str, mode: str, seed: int) -> None:
        items = tuple(replace(i, decision="ordinary") if kind in PARTIAL else i for i in AGENDA)
        mode = "hybrid" if (kind, mode) == ("congress", "online") else mode
        options = {"kind": kind, "mode": mode, "items": items, "tasks": BROUGHT, "cell_members": 50}
        self.m = meeting(official=4, probationary=1, rules=TELEPHONE_RULING, **options).gather()
        if far == "paper" and mode != "online" and kind not in PARTIAL:
            self.m = _counting(self.m.state.convened)
            self.on_paper(seed, 4 + seed % 6)
        elif far == "box" and mode != "in_room" and kind not in PARTIAL:
            self.m = _keying(options)
            self.on_paper(seed, seed % 6)
        elif far != "waiting":
            self.m.open().roll_call().to_items()
        if far == "vote":
            self.m.to_vote().open_vote()
        if far in ("minutes", "ended"):
            self.m.to_vote().voted(p01="approve", p02="approve", p03="approve").to_agreement()
        if far == "ended":
            self.m.give("p01", "close")
        self.showing = Showing(self.m)
        self.readers = [Reader(f"p{n:02}") for n in range(1, 6)]

    @rule(data=st.data(), command=st.sampled_from(PLAIN), actor=PEOPLE)
    def any_command(self, data: st.DataObject, command: str, actor: str) -> None:
        self.given(data, command, actor)

    @rule(data=st.data(), presides=st.booleans(), person=PEOPLE)
    def lawful_command(self, data: st.DataObject, presides: bool, person: str) -> None:
        actor = self.m.state.chair if presides else person
        may = sorted(set(self.m.view(actor).may) & set(PLAIN))
        if may:
            self.given(data, data.draw(st.sampled_from(may)), actor)

    @rule(person=PEOPLE, cause=st.sampled_from(["disconnected", "permitted", "unpermitted"]))
    def explain_absence(self, person: str, cause: str) -> None:
        state = self.m.state
        member = state.member(person)
        since = (member and member.since) or self.m.now
        self.attempt(state.chair, "explain-absence", person=person, since=since, cause=cause)

    def given(self, data: st.DataObject, command: str, actor: str) -> None:
        body: dict[str, Any] = {name: data.draw(FURTHER[name]) for name in BODIES.get(command, ())}
        self.attempt(actor, command, **body)

    @rule(data=st.data())
    def next_step(self, data: st.DataObject) -> None:
        """Gives the command that the chair's view suggests as the next step."""
        chair = self.m.state.chair
        step = self.m.view(chair).next
        if step.act is None or step.blocked is not None:
            return
        missing = {"name_secretary": {"person": "p03"}, "conclude": {"text": "Xong"}}
        body = {**step.act.body, **missing.get(step.act.code, {})}
        self.attempt(chair, step.act.command, **body)

    @rule(seed=st.integers(0, 2**32), steps=st.integers(1, 12))
    def on_paper(self, seed: int, steps: int) -> None:
        """Takes random steps of a secret vote, also in sessions that allow no paper ballots."""
        walk = Walk(self.m, random.Random(seed))
        for _ in range(steps):
            if self.m.state.stage is Stage.ITEMS and self.m.state.current:
                walk.step()

    @rule(seed=st.integers(0, 2**32))
    def by_telephone(self, seed: int) -> None:
        chance = random.Random(seed)
        for _ in range(6):
            random_call_step(self.m, chance)

    @rule(written=st.booleans())
    def the_instance_dies(self, written: bool) -> None:
        self.dies = written

    @rule(person=PEOPLE)
    def check_in(self, person: str) -> None:
        with contextlib.suppress(Unlawful):
            self.m.check_in(person)

    @rule(person=PEOPLE, choice=CHOICES)
    def vote(self, person: str, choice: str) -> None:
        motion = self.m.state.pending
        if motion is None or person not in self.m.keys:
            return
        self.attempt(person, "cast-ballot", **self.m.ballot(person, choice, motion.id))

    @rule(actor=PEOPLE, whose=PEOPLE)
    def revoke(self, actor: str, whose: str) -> None:
        """Tries to revoke a device key and checks that ballots already cast are unchanged."""
        if whose not in self.m.keys:
            return
        key, casts = self.m.keys[whose].key_id, _casts(self.m)
        self.attempt(actor, "revoke-device", key_id=key)
        assert _casts(self.m) == casts
        certificate = self.m.state.members[whose].certificate(key)
        if actor == whose and certificate is not None and certificate.revoked_at is not None:
            del self.m.keys[whose]  # the next check-in certifies another

    @rule(returned=st.booleans(), text=st.sampled_from(["Đã bổ sung", " "]), actor=PEOPLE)
    def correct(self, returned: bool, text: str, actor: str) -> None:
        """Tries to correct the report, returned or not, and checks the version numbers."""
        if self.m.state.stage in ENDED and returned:
            seal = f"{len(self.m.entries):064x}"
            self.m.append([events.ReportSealed(seal, (), "key", "signature")], events.SYSTEM)
            review = events.ReportReviewed(
                seal, "returned", "Bổ sung", to_text(self.m.now), "key", "s"
            )
            self.m.append([review], events.UPPER)
        before = len(self.m.state.corrections)
        self.attempt(actor, "correct-report", text=text)
        after = self.m.state.corrections
        assert [correction.version for correction in after] == list(range(2, len(after) + 2))
        assert len(after) <= before + 1
        assert all(correction.text.strip() for correction in after)

    @rule(people=st.sets(PEOPLE))
    def connections(self, people: set[str]) -> None:
        self.m.alive(*people)

    @rule(on=st.booleans())
    def recorder(self, on: bool) -> None:
        if self.m.state.convened.one_room:
            self.m.wait(30).tick()
        elif on:
            self.m.recorder_returns()
        else:
            self.m.recorder_stops()

    @rule(agreed=st.booleans())
    def score(self, agreed: bool) -> None:
        self.attempt(self.m.state.chair, "claim-score", points=full_marks(self.m))
        if agreed and (claim := self.m.state.work.score):
            self.attempt(self.m.state.chair, "agree-score", total=claim.total)

    @rule()
    def the_deputy_takes_over(self) -> None:
        self.m.drop("p01").wait(61)
        self.attempt("p02", "take-chair")
        self.m.connect("p01")

    @rule()
    def agree(self) -> None:
        self.attempt(self.m.state.chair, "agree-minutes", minutes_hash=self.m.state.minutes_hash)

    def attempt(self, actor: str, command: str, **body: Any) -> None:
        before, refusal = self.m.state, None
        dies, self.dies = self.dies, None
        try:
            if dies is None:
                self.m.give(actor, command, **body)
            else:
                self.m.give_to_a_dying_instance(dies, actor, command, **body)
        except Unlawful as refused:
            refusal = refused
        stage = self.m.state.stage
        assert stage is before.stage or stage in _reachable(before.stage)
        if refusal is not None:
            assert refusal.reason
            since = (entry.actor for entry in self.m.entries[before.seq :])
            assert self.m.state is before or (dies is not None and set(since) <= {events.SYSTEM})

    @invariant()
    def four_counts_make_the_base(self) -> None:
        for motion in self.m.state.motions.values():
            if motion.base is None:
                continue
            count = tally_of(motion)
            total = count.approve + count.disapprove + count.abstain + count.not_voted
            assert total == count.base == motion.base.size
            assert "p05" not in motion.base  # the probationary member
            assert count.outside_base == ()

    @invariant()
    def at_most_one_vote_is_under_way(self) -> None:
        pending = [m for m in self.m.state.motions.values() if m.pending]
        assert len(pending) <= 1

    @invariant()
    def a_box_has_figures_only_with_enough_ballots_and_shares(self) -> None:
        for motion in self.m.state.motions.values():
            if (box := motion.box) and motion.counting.sheet:
                assert motion.counting.sheet.returned == len(box.ballots) >= 3
                assert len(box.shares) == box.threshold + 2
            assert not (box and (motion.ballots or motion.hands or motion.counting.confirmed))

    @invariant()
    def present_are_no_more_than_the_base(self) -> None:
        count, members = quorum_now(self.m.state), self.m.state.members.values()
        left = 4 - sum(member.barred is not None and member.line.official for member in members)
        if self.m.state.convened.kind == "congress":
            excused = (x for x in members if x.attendance == "absent_reason" and not x.attended)
            left -= sum(member.line.official and member.barred is None for member in excused)
        assert 0 <= count.present <= count.base == base_now(self.m.state).size == left

    @invariant()
    def a_floor_is_held_by_somebody_here(self) -> None:
        floor = self.m.state.floor
        assert floor is None or self.m.state.members[floor.person].checked_in

    @invariant()
    def announced_results_never_change(self) -> None:
        for motion in self.m.state.motions.values():
            if motion.stage is MotionStage.ANNOUNCED:
                assert motion.result == (paper_result(self.m.state, motion) or tally_of(motion))

    @invariant()
    def everybody_has_a_view_and_may_only_what_is_lawful(self) -> None:
        state = self.m.state
        for person in state.members:
            view = self.m.view(person)
            assert view.may == allowed_commands(
                CommandContext(state, None, person, self.m.now, self.m.facts())
            )
            assert state.stage not in ENDED or set(view.may) <= {"correct-report"}

    @invariant()
    def the_chair_always_has_a_way_on(self) -> None:
        state = self.m.state
        view = self.m.view(state.chair)
        step = view.next
        assert (step.act is None) == (state.stage in ENDED)
        assert step.blocked is None or (step.blocked.reason and step.blocked.remedy)
        assert {other.command for other in step.others} <= set(view.may)

    @rule(lost=st.sets(PEOPLE))
    def lines_break(self, lost: set[str]) -> None:
        for reader in self.readers:
            if reader.viewer.person in lost:
                reader.reconnect()

    @rule(slow=st.sets(PEOPLE))
    def screens_follow(self, slow: set[str]) -> None:
        """Updates every client not in `slow` and checks that its view equals the server's."""
        edition = self.showing.edition()
        for reader in self.readers:
            if reader.viewer.person not in slow:
                reader.follow(edition, self.m)
                plain = view_of(self.m.parts(), reader.viewer).model_dump(
                    mode="json", by_alias=True
                )
                assert still(reader.view) == still(plain)

    def teardown(self) -> None:
        if not hasattr(self, "m"):
            return
        self.m.wait(13 * 3600)  # who presides may have gone: then the session ends itself
        self.m.append(leaderless_timeout_events(self.m.state, START, self.m.now), events.SYSTEM)
        self.screens_follow(set())
        for reader in self.readers:
            assert [h["hash"] for h in reader.headers] == [x.hash for x in self.m.entries]
        entries = self.m.entries
        assert [x.prev for x in entries] == [GENESIS, *(x.hash for x in entries[:-1])]
        assert all(statement_hash(x.header()) == x.hash for x in entries)
        again = fold("s1", (x.logged() for x in entries))
        assert again == self.m.state
        decided_once(self.m)
        assert faults(entries) == []  # what the law allows, the verifier finds lawful
        assert list(find_breaches("s1", [x.logged() for x in entries])) == []


def _counting(first: events.Convened) -> Hall:
    """Returns a session with a tied paper count that one board member has confirmed."""
    m = Hall(first)
    m.code_good = True
    m.gather().open().give("p01", "start-roll-call")
    for person in m.state.members:
        m.certify(person).give(person, "check-in-by-code", code="000000")
    m.give("p01", "finish-roll-call").to_items().item("i1")
    m.propose("secretary", "p01", "p02").board("p03", "p04").collected()
    return m.entered([2], [2]).confirm("p03")


def _keying(options: dict[str, Any]) -> BoxHall:
    """Returns a session with an election on devices that is waiting for its key."""
    seal = PrivateKey.generate()
    m = BoxHall(convened(official=4, probationary=1, rules=RULING, seal=seal, **options))
    m.cell_key = seal
    m.gather().open().roll_call().to_items().item("i1")
    return m.propose("secretary", "p01", "p02").board("p03", "p04", "p05")


def _casts(m: Meeting) -> dict[str, Any]:
    return {name: dict(motion.ballots) for name, motion in m.state.motions.items()}


def _reachable(stage: Any) -> frozenset[Any]:
    """Returns the stages that one command can reach, which is at most two transitions."""
    once = TRANSITIONS[stage]
    return once | frozenset(further for way in once for further in TRANSITIONS[way])


Sessions.TestCase.settings = settings(
    max_examples=25 if settings().derandomize else 1000,
    stateful_step_count=30,
    deadline=None,
    suppress_health_check=list(HealthCheck),
)
TestSessions = pytest.mark.timeout(3600)(Sessions.TestCase)
