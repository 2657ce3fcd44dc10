"""Independently checks each vote's eligible voters, ballot signatures, order and tally."""

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.log.box_reader import LoggedBox
from server.verify.log.box_votes import BOX_ENTRY_TYPES, BoxVoteChecker
from server.verify.log.laws import under_law
from server.verify.log.paper_ballots import PAPER_ENTRY_TYPES, PaperVoteChecker, slip_of
from server.verify.log.people import AttendanceChecker
from server.verify.malformed import Known
from voting.ballot import (
    Ballot,
    Choice,
    DeviceKey,
    Motion,
    Rejected,
    SignedBallot,
    accept,
    accept_encrypted,
)
from voting.chain import chain_breaks
from voting.decision import BallotForm, Content, DecisionKind, bars_in, decision_rule, device_bars
from voting.electorate import Base, quorum, voting_base
from voting.errors import VotingError
from voting.methods import PaperBallot
from voting.ruleset import RuleSet
from voting.tally import Origin, Vote, device_vote, tally


@dataclass(slots=True)
class MotionState:
    """The state of a motion after the entries read so far."""

    text_hash: str
    decision: str
    matter: Mapping[str, Any]
    item: str
    paper: PaperVoteChecker | None = None
    box: BoxVoteChecker | None = None  # of a secret vote on devices
    opened: Motion | None = None
    open: bool = False
    hands: dict[str, Vote] = field(default_factory=dict)
    ballots: dict[str, Vote] = field(default_factory=dict)  # each member's last open ballot
    result: str = ""


@dataclass(slots=True)
class RecountLedger:
    """The index of ballots and log heads that `voting.ballot.accept` queries in a recount."""

    heads: list[str]
    known: dict[str, Ballot] = field(default_factory=dict)
    last: dict[str, Ballot] = field(default_factory=dict)
    counting: dict[tuple[str, str], Ballot] = field(default_factory=dict)

    def find(self, ballot_hash: str) -> Ballot | None:
        return self.known.get(ballot_hash)

    def last_of(self, member: str) -> Ballot | None:
        return self.last.get(member)

    def counted(self, motion: str, member: str) -> Ballot | None:
        return self.counting.get((motion, member))

    def head_hash(self, seq: int) -> str | None:
        return self.heads[seq - 1] if 1 <= seq <= len(self.heads) else None


class VoteChecker:
    """Checks every entry about votes, and collects its faults."""

    def __init__(
        self, rules: RuleSet, roll: AttendanceChecker, session: str, heads: list[str]
    ) -> None:
        self.rules = rules
        self.roll = roll
        self.session = session
        self.ledger = RecountLedger(heads)
        self.motions = Known[MotionState]()
        self.faults: list[Finding] = []
        self.ballots = 0
        self.announced = 0
        self.mode = "online"
        self.blank_is_valid = True  # on paper
        self.congress: tuple[str, ...] = ()  # a content of every item of a congress
        self.contents: dict[str, tuple[str, ...]] = {}  # declared for each agenda item
        self.board: list[str] = []  # the members of the counting board that was elected last
        self.notes: list[Finding] = []

    def read(self, entry: VerifiedEntry) -> None:
        data = entry.data or {}
        match entry.type:
            case "convened":
                self.mode = data["mode"]
                self.blank_is_valid = not under_law(data, 6)
                self.congress = ("congress",) if data.get("kind") == "congress" else ()
                for item in data["items"]:
                    self.contents[item["id"]] = (*item.get("contents", ()), *self.congress)
            case "item-added":
                self.contents[data["item"]] = (*data.get("contents", ()), *self.congress)
            case "box-requested":
                self._read_box_request(entry, data)
            case "motion-proposed":
                self._read_proposal(entry, data)
            case "vote-opened":
                self._read_opening(entry, data)
            case "ballot-cast" | "box-ballot":
                self._read_ballot(entry, data)
            case "telephone-ballot":
                self._read_telephone_ballot(entry, data)
            case "hand-entered":
                self._read_hand(entry, data)
            case "hand-struck":
                self._read_struck_hand(entry, data)
            case "vote-closed" | "vote-voided":
                self._read_closing(entry, data)
            case "count-announced" if self.motions[data["motion"]].box:
                self._read_box_entry(entry, data)
            case kind if kind in BOX_ENTRY_TYPES:
                self._read_box_entry(entry, data)
            case kind if kind in PAPER_ENTRY_TYPES:
                self._read_paper_entry(entry, data)
            case "vote-announced":
                self._read_announcement(entry, data)
            case _:
                pass
        if reason := data.get("why_ordinary"):
            self.notes.append(
                finding("ballots.other_matter", entry.seq, seq=entry.seq, reason=reason)
            )

    def end(self) -> None:
        """Checks, after the last entry, that each member's chain of ballots is unbroken."""
        for link in chain_breaks(self.ledger.known.values()):
            name = self.roll.people[link.member].name
            self.faults.append(finding("ballots.chain_broken", person=name, ballot=link.at[:16]))

    def _add_fault(self, key: str, entry: VerifiedEntry, **params: object) -> None:
        self.faults.append(finding(key, entry.seq, seq=entry.seq, **params))

    def _read_proposal(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        hashed_text = (
            f"{data['text']}\n{data['draft']['hash']}" if data.get("draft") else data["text"]
        )
        if hashlib.sha256(hashed_text.encode()).hexdigest() != data["hash"]:
            self._add_fault("ballots.motion_hash", entry)
        self.motions[data["motion"]] = MotionState(
            data["hash"], data["decision"], data.get("matter") or {}, data["item"]
        )

    def _read_box_request(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        state = self.motions[data["motion"]]
        attempt = state.box.box.request["attempt"] if state.box else 0
        logged_box = LoggedBox(self.roll.installation, self.session, state.text_hash, data)
        state.box = BoxVoteChecker(logged_box, self.rules, self.roll)
        lateness_fault = phrase("ballots.box_late") if state.opened else ""
        self._box_fault(entry, lateness_fault or state.box.requested(attempt, self.board))

    def _read_box_entry(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        state = self.motions[data["motion"]]
        self._box_fault(
            entry, state.box.read(entry, data) if state.box else phrase("ballots.no_box")
        )
        if state.box and state.box.result and not state.result:
            state.result = state.box.result
            self.announced += 1

    def _box_fault(self, entry: VerifiedEntry, fault: str) -> None:
        if fault:
            self._add_fault("ballots.box_invalid", entry, why=fault)

    def _read_opening(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        state = self.motions[data["motion"]]
        kind = DecisionKind(state.decision)
        rule = decision_rule(kind, self.rules)
        standings = [person.standing for person in self.roll.people.values()]
        present_members = self.roll.present
        roll = self.roll
        base = voting_base(
            standings, present_members, self.rules, rule.base, roll.excused, roll.came
        )
        logged_base = Base(tuple(data["base"]), (), base.if_voting)
        if logged_base.members != base.members:
            self._add_fault("ballots.wrong_base", entry)
        votes_needed = rule.threshold.needed(base.size)
        if (data["needed"], data["threshold"]) != (votes_needed, rule.threshold.value):
            self._add_fault("ballots.wrong_majority", entry)
        if not quorum(base, present_members, self.rules).can_pass(rule.threshold):
            self._add_fault("ballots.no_quorum", entry)
        self._check_ballot_form(entry, data, kind, is_secret=rule.ballot is BallotForm.SECRET)
        state.opened = Motion(
            installation=self.roll.installation,
            session=self.session,
            motion=data["motion"],
            motion_hash=state.text_hash,
            rule_version=data["rule_version"],
            kind=kind,
            threshold=rule.threshold,
            base=logged_base,
            opened_seq=entry.seq,
        )
        state.box = state.box if data.get("box") else None
        if data.get("box"):
            self._read_box_entry(entry, data)
            if state.box:
                state.box.opened = state.opened
        elif slip := data.get("slip"):
            method = PaperBallot(slip_of(slip), self.rules)
            state.paper = PaperVoteChecker(
                method=method,
                motion=state.opened,
                board=data["board"],
                roll=roll,
                heads=self.ledger.heads,
                blank_is_valid=self.blank_is_valid,
            )
            state.paper.note_voters_in_room()
            if len(state.paper.voters) < votes_needed:
                self._add_fault("ballots.no_quorum_in_room", entry)
            if not set(data["board"]) <= set(self.board):
                self._add_fault("ballots.board_not_elected", entry)
        state.open = state.paper is None

    def _check_ballot_form(
        self, entry: VerifiedEntry, data: Mapping[str, Any], kind: DecisionKind, is_secret: bool
    ) -> None:
        """Checks that the rules allow this kind of decision to be voted in the way it is opened."""
        if data.get("box"):
            item = self.motions[data["motion"]].item
            contents = [Content(name) for name in self.contents.get(item, ())]
            if device_bars(kind, contents, self.rules):
                self._box_fault(entry, phrase("ballots.box_not_allowed"))
        elif bars_in(self.mode, kind, (), self.rules) or (is_secret and not data.get("slip")):
            self._add_fault("ballots.not_online", entry)

    def _read_closing(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        state = self.motions[data["motion"]]
        will_be_counted = entry.type == "vote-closed"
        state.open = False
        if state.paper:
            state.paper.note_voters_in_room()
            state.paper.counting = will_be_counted
        elif state.box and will_be_counted:
            self._read_box_entry(entry, data)
        elif state.box:
            state.box.stage = "over"

    def _read_paper_entry(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        state = self.motions[data["motion"]]
        if (
            fault := state.paper.read(entry, data)
            if state.paper
            else phrase("ballots.not_on_paper")
        ):
            self._add_fault("ballots.count_invalid", entry, why=fault)
        elif state.paper and state.paper.result:
            state.result = state.paper.result
            self.announced += 1
            self.notes.append(finding("ballots.paper_count", entry.seq, seq=entry.seq))

    def _read_ballot(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        try:
            ballot = Ballot.from_statement(data["ballot"])
        except VotingError:
            self._add_fault("ballots.malformed", entry)
            return
        state = self.motions.get(ballot.motion)
        person = self.roll.people.get(ballot.member)
        if state is None or state.opened is None or not state.open or person is None:
            self._add_fault("ballots.outside_vote", entry)
            return
        if (entry.type == "box-ballot") != bool(state.box):
            self._add_fault("ballots.wrong_form", entry)
            return
        if data.get("motion", ballot.motion) != ballot.motion:
            self._add_fault("ballots.other_motion", entry)
            return
        if entry.actor != ballot.member or ballot.ballot_hash != data["hash"]:
            self._add_fault("ballots.wrong_hash", entry)
            return
        if ballot.device in person.revoked:
            revocation = person.revoked[ballot.device]
            self._add_fault("ballots.key_revoked", entry, revoked=revocation)
            return
        if person.by_telephone:
            self._add_fault("ballots.signed_by_caller", entry)
            return
        key = person.keys.get(ballot.device)
        verdict = (accept_encrypted if state.box else accept)(
            SignedBallot(ballot, data["signature"]),
            self.ledger,
            state.opened,
            DeviceKey(ballot.member, key) if key else None,
            entry.time,
        )
        if isinstance(verdict, Rejected) or verdict.repeated:
            if isinstance(verdict, Rejected):
                reason: str = verdict.code.text_vi
            else:
                reason = phrase("ballots.repeated")
            voter_note = phrase("ballots.whose", person=person.name) if state.box else ""
            self._add_fault("ballots.refused", entry, whose=voter_note, why=reason)
            return
        if state.box:
            self._box_fault(entry, state.box.cast(ballot, data["credential"]))
        else:
            state.ballots[ballot.member] = device_vote(ballot)
        self.ballots += 1
        self.ledger.known[ballot.ballot_hash] = ballot
        self.ledger.last[ballot.member] = ballot
        self.ledger.counting[ballot.motion, ballot.member] = ballot

    def _read_telephone_ballot(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        state = self.motions[data["motion"]]
        person = data["person"]
        if state.box or state.paper:
            self._add_fault("ballots.call_in_secret_vote", entry)
        elif state.opened is None or not state.open or person not in state.opened.base:
            self._add_fault("ballots.call_invalid", entry)
        else:
            state.ballots[person] = Vote(
                person, Choice(data["choice"]), Origin.TELEPHONE, entry.seq
            )

    def _read_hand(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        state = self.motions.get(data["motion"])
        person = self.roll.people.get(data["person"])
        in_room = person is not None and person.here and person.in_room
        if state is None or not state.open or state.box or not in_room:
            self._add_fault("ballots.hand_invalid", entry)
            return
        vote = Vote(data["person"], Choice(data["choice"]), Origin.HAND, entry.seq)
        state.hands[data["person"]] = vote

    def _read_struck_hand(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        state = self.motions.get(data["motion"])
        if state is None or not state.open or state.hands.pop(data["person"], None) is None:
            self._add_fault("ballots.strike_invalid", entry)

    def _read_announcement(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        motion = data["motion"]
        state = self.motions.get(motion)
        if state is None or state.opened is None or state.open or state.paper or state.box:
            self._add_fault("ballots.announced_early", entry)
            return
        count = tally(
            state.opened.base,
            [*state.ballots.values(), *state.hands.values()],
            state.opened.threshold,
        )
        expected_data = {
            "motion": motion,
            "approve": count.approve,
            "disapprove": count.disapprove,
            "abstain": count.abstain,
            "not_voted": count.not_voted,
            "base": count.base,
            "needed": count.needed,
            "passed": count.passed,
            "sentence": count.sentence_vi,
        }
        if expected_data != data:
            self.faults.append(
                finding(
                    "ballots.wrong_result",
                    entry.seq,
                    seq=entry.seq,
                    stated=data.get("sentence"),
                    actual=count.sentence_vi,
                )
            )
        state.result = count.sentence_vi
        if count.passed and state.matter.get("purpose") == "board":
            self.board = state.matter["names"]
        self.announced += 1
