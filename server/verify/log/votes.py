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
        self.congress: tuple[str, ...] = ()  # a content of every item of a congress
        self.contents: dict[str, tuple[str, ...]] = {}  # declared for each agenda item
        self.board: list[str] = []  # as elected last
        self.notes: list[Finding] = []

    def read(self, entry: VerifiedEntry) -> None:
        data = entry.data or {}
        match entry.type:
            case "convened":
                self.mode = data["mode"]
                self.congress = ("congress",) if data.get("kind") == "congress" else ()
                for item in data["items"]:
                    self.contents[item["id"]] = (*item.get("contents", ()), *self.congress)
            case "item-added":
                self.contents[data["item"]] = (*data.get("contents", ()), *self.congress)
            case "box-requested":
                self._requested(entry, data)
            case "motion-proposed":
                self._proposed(entry, data)
            case "vote-opened":
                self._opened(entry, data)
            case "ballot-cast" | "box-ballot":
                self._cast(entry, data)
            case "telephone-ballot":
                self._by_telephone(entry, data)
            case "hand-entered":
                self._hand(entry, data)
            case "hand-struck":
                self._struck(entry, data)
            case "vote-closed" | "vote-voided":
                self._closed(entry, data)
            case "count-announced" if self.motions[data["motion"]].box:
                self._of_box(entry, data)
            case kind if kind in BOX_ENTRY_TYPES:
                self._of_box(entry, data)
            case kind if kind in PAPER_ENTRY_TYPES:
                self._counted(entry, data)
            case "vote-announced":
                self._announced(entry, data)
            case _:
                pass
        if why := data.get("why_ordinary"):
            self.notes.append(finding("ballots.other_matter", entry.seq, seq=entry.seq, reason=why))

    def end(self) -> None:
        """Checks, after the last entry, that each member's chain of ballots is unbroken."""
        for link in chain_breaks(self.ledger.known.values()):
            name = self.roll.people[link.member].name
            self.faults.append(finding("ballots.chain_broken", person=name, ballot=link.at[:16]))

    def _proposed(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        covered = f"{data['text']}\n{data['draft']['hash']}" if data.get("draft") else data["text"]
        if hashlib.sha256(covered.encode()).hexdigest() != data["hash"]:
            self.faults.append(finding("ballots.motion_hash", entry.seq, seq=entry.seq))
        self.motions[data["motion"]] = MotionState(
            data["hash"], data["decision"], data.get("matter") or {}, data["item"]
        )

    def _requested(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        put = self.motions[data["motion"]]
        attempt = put.box.box.request["attempt"] if put.box else 0
        logged = LoggedBox(self.roll.installation, self.session, put.text_hash, data)
        put.box = BoxVoteChecker(logged, self.rules, self.roll)
        late = phrase("ballots.box_late") if put.opened else ""
        self._box_fault(entry, late or put.box.requested(attempt, self.board))

    def _of_box(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        put = self.motions[data["motion"]]
        self._box_fault(entry, put.box.read(entry, data) if put.box else phrase("ballots.no_box"))
        if put.box and put.box.result and not put.result:
            put.result = put.box.result
            self.announced += 1

    def _box_fault(self, entry: VerifiedEntry, fault: str) -> None:
        if fault:
            self.faults.append(finding("ballots.box_invalid", entry.seq, seq=entry.seq, why=fault))

    def _opened(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        put = self.motions[data["motion"]]
        kind = DecisionKind(put.decision)
        rule = decision_rule(kind, self.rules)
        standings = [person.standing for person in self.roll.people.values()]
        here = self.roll.present
        roll = self.roll
        base = voting_base(standings, here, self.rules, rule.base, roll.excused, roll.came)
        logged_base = Base(tuple(data["base"]), (), base.if_voting)
        if logged_base.members != base.members:
            self.faults.append(finding("ballots.wrong_base", entry.seq, seq=entry.seq))
        needed = rule.threshold.needed(base.size)
        if (data["needed"], data["threshold"]) != (needed, rule.threshold.value):
            self.faults.append(finding("ballots.wrong_majority", entry.seq, seq=entry.seq))
        if not quorum(base, here, self.rules).can_pass(rule.threshold):
            self.faults.append(finding("ballots.no_quorum", entry.seq, seq=entry.seq))
        secret = rule.ballot is BallotForm.SECRET
        if data.get("box"):
            if device_bars(kind, [*map(Content, self.contents.get(put.item, ()))], self.rules):
                self._box_fault(entry, phrase("ballots.box_not_allowed"))
        elif bars_in(self.mode, kind, (), self.rules) or (secret and not data.get("slip")):
            self.faults.append(finding("ballots.not_online", entry.seq, seq=entry.seq))
        put.opened = Motion(
            installation=self.roll.installation,
            session=self.session,
            motion=data["motion"],
            motion_hash=put.text_hash,
            rule_version=data["rule_version"],
            kind=kind,
            threshold=rule.threshold,
            base=logged_base,
            opened_seq=entry.seq,
        )
        put.box = put.box if data.get("box") else None
        if data.get("box"):
            self._of_box(entry, data)
            if put.box:
                put.box.opened = put.opened
        elif slip := data.get("slip"):
            method = PaperBallot(slip_of(slip), self.rules)
            put.paper = PaperVoteChecker(
                method=method,
                motion=put.opened,
                board=data["board"],
                roll=roll,
                heads=self.ledger.heads,
            )
            put.paper.note_voters_in_room()
            if len(put.paper.voters) < needed:
                self.faults.append(finding("ballots.no_quorum_in_room", entry.seq, seq=entry.seq))
            if not set(data["board"]) <= set(self.board):
                self.faults.append(finding("ballots.board_not_elected", entry.seq, seq=entry.seq))
        put.open = put.paper is None

    def _closed(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        put = self.motions[data["motion"]]
        to_count = entry.type == "vote-closed"
        put.open = False
        if put.paper:
            put.paper.note_voters_in_room()
            put.paper.counting = to_count
        elif put.box and to_count:
            self._of_box(entry, data)
        elif put.box:
            put.box.stage = "over"

    def _counted(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        put = self.motions[data["motion"]]
        if fault := put.paper.read(entry, data) if put.paper else phrase("ballots.not_on_paper"):
            self.faults.append(
                finding("ballots.count_invalid", entry.seq, seq=entry.seq, why=fault)
            )
        elif put.paper and put.paper.result:
            put.result = put.paper.result
            self.announced += 1
            self.notes.append(finding("ballots.paper_count", entry.seq, seq=entry.seq))

    def _cast(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        try:
            ballot = Ballot.from_statement(data["ballot"])
        except VotingError:
            self.faults.append(finding("ballots.malformed", entry.seq, seq=entry.seq))
            return
        put = self.motions.get(ballot.motion)
        person = self.roll.people.get(ballot.member)
        if put is None or put.opened is None or not put.open or person is None:
            self.faults.append(finding("ballots.outside_vote", entry.seq, seq=entry.seq))
            return
        if (entry.type == "box-ballot") != bool(put.box):
            self.faults.append(finding("ballots.wrong_form", entry.seq, seq=entry.seq))
            return
        if data.get("motion", ballot.motion) != ballot.motion:
            self.faults.append(finding("ballots.other_motion", entry.seq, seq=entry.seq))
            return
        if entry.actor != ballot.member or ballot.ballot_hash != data["hash"]:
            self.faults.append(finding("ballots.wrong_hash", entry.seq, seq=entry.seq))
            return
        if ballot.device in person.revoked:
            revoked = person.revoked[ballot.device]
            self.faults.append(
                finding("ballots.key_revoked", entry.seq, seq=entry.seq, revoked=revoked)
            )
            return
        if person.by_telephone:
            self.faults.append(finding("ballots.signed_by_caller", entry.seq, seq=entry.seq))
            return
        key = person.keys.get(ballot.device)
        verdict = (accept_encrypted if put.box else accept)(
            SignedBallot(ballot, data["signature"]),
            self.ledger,
            put.opened,
            DeviceKey(ballot.member, key) if key else None,
            entry.time,
        )
        if isinstance(verdict, Rejected) or verdict.repeated:
            why = (
                verdict.code.text_vi
                if isinstance(verdict, Rejected)
                else phrase("ballots.repeated")
            )
            whose = phrase("ballots.whose", person=person.name) if put.box else ""
            self.faults.append(
                finding("ballots.refused", entry.seq, whose=whose, seq=entry.seq, why=why)
            )
            return
        if put.box:
            self._box_fault(entry, put.box.cast(ballot, data["credential"]))
        else:
            put.ballots[ballot.member] = device_vote(ballot)
        self.ballots += 1
        self.ledger.known[ballot.ballot_hash] = ballot
        self.ledger.last[ballot.member] = ballot
        self.ledger.counting[ballot.motion, ballot.member] = ballot

    def _by_telephone(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        put = self.motions[data["motion"]]
        person = data["person"]
        if put.box or put.paper:
            self.faults.append(finding("ballots.call_in_secret_vote", entry.seq, seq=entry.seq))
        elif put.opened is None or not put.open or person not in put.opened.base:
            self.faults.append(finding("ballots.call_invalid", entry.seq, seq=entry.seq))
        else:
            put.ballots[person] = Vote(person, Choice(data["choice"]), Origin.TELEPHONE, entry.seq)

    def _hand(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        put = self.motions.get(data["motion"])
        person = self.roll.people.get(data["person"])
        in_room = person is not None and person.here and person.in_room
        if put is None or not put.open or put.box or not in_room:
            self.faults.append(finding("ballots.hand_invalid", entry.seq, seq=entry.seq))
            return
        vote = Vote(data["person"], Choice(data["choice"]), Origin.HAND, entry.seq)
        put.hands[data["person"]] = vote

    def _struck(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        put = self.motions.get(data["motion"])
        if put is None or not put.open or put.hands.pop(data["person"], None) is None:
            self.faults.append(finding("ballots.strike_invalid", entry.seq, seq=entry.seq))

    def _announced(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        motion = data["motion"]
        put = self.motions.get(motion)
        if put is None or put.opened is None or put.open or put.paper or put.box:
            self.faults.append(finding("ballots.announced_early", entry.seq, seq=entry.seq))
            return
        count = tally(
            put.opened.base, [*put.ballots.values(), *put.hands.values()], put.opened.threshold
        )
        claimed = {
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
        if claimed != data:
            self.faults.append(
                finding(
                    "ballots.wrong_result",
                    entry.seq,
                    seq=entry.seq,
                    stated=data.get("sentence"),
                    actual=count.sentence_vi,
                )
            )
        put.result = count.sentence_vi
        if count.passed and put.matter.get("purpose") == "board":
            self.board = put.matter["names"]
        self.announced += 1
