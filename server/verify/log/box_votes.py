"""The verifier's independent check of what a log says of a secret vote on devices.

It covers the order of steps, the board's signatures, whose ballots count, and the announced
result. `box_proofs` checks the cryptography, for which it needs more than the log.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.log.box_reader import CELL, COMMITTEE, LoggedBox
from server.verify.log.paper_ballots import announcement_fault, sheet_of
from server.verify.log.people import AttendanceChecker
from voting import belenios
from voting.ballot import Ballot, Motion
from voting.box_limits import fewest_ballots
from voting.methods import EncryptedBallot
from voting.ruleset import RuleSet

Data = Mapping[str, Any]
Stage = Literal["keying", "ready", "open", "closed", "counting", "counted", "over"]
# For each type of entry: the stage in which it is allowed, and the stage that follows it.
_STEPS: Mapping[str, tuple[Stage, Stage]] = {
    "box-keyed": ("keying", "ready"),
    "vote-opened": ("ready", "open"),
    "slip-shown": ("open", "open"),
    "slip-hidden": ("open", "open"),
    "vote-closed": ("open", "closed"),
    "box-closed": ("closed", "counting"),
    "box-share": ("counting", "counting"),
    "box-counted": ("counting", "counted"),
    "count-announced": ("counted", "over"),
}
BOX_ENTRY_TYPES = frozenset(_STEPS) - {"vote-opened", "vote-closed", "count-announced"}


@dataclass(slots=True)
class BoxVoteChecker:
    """Checks one ballot box's log entries in order. Each check returns a fault or ""."""

    box: LoggedBox
    rules: RuleSet
    roll: AttendanceChecker
    stage: Stage = "keying"
    opened: Motion | None = None
    last: dict[str, str] = field(default_factory=dict)  # ballot hash by member, in log order
    credentials: dict[str, str] = field(default_factory=dict)  # the member who used each credential
    shares: dict[str, str] = field(default_factory=dict)  # the hash of the sum, by trustee
    sheet: Data = field(default_factory=dict)
    result: str = ""

    def requested(self, attempt: int, elected: Collection[str]) -> str:
        """Checks a new encrypted vote's id, format and counting board; returns a fault or "".

        `attempt` is the number of the previous attempt at this vote, or 0.
        """
        box = self.box
        data = self.box.request
        expected_id = belenios.box_id(box.installation, box.session, box.motion, data["attempt"])
        if data["attempt"] <= attempt or box.id != expected_id:
            return phrase("box_votes.other_box")
        if data["format"] != belenios.FORMAT:
            return phrase("box_votes.other_format")
        if not set(box.board) <= set(elected):
            return phrase("box_votes.board_not_elected")
        size = len(set(box.board))
        if size != len(box.board) or not size >= data["threshold"] == belenios.threshold(size):
            return phrase("box_votes.wrong_threshold")
        return ""

    def read(self, entry: VerifiedEntry, data: Data) -> str:
        required_stage, next_stage = _STEPS.get(entry.type, ("", self.stage))
        if self.stage != required_stage or data.get("box", self.box.id) != self.box.id:
            return phrase("box_votes.out_of_order")
        self.stage = next_stage
        match entry.type:
            case "box-keyed":
                return self._key_fault(data)
            case "vote-opened":
                has_same_slip = data["slip"] == self.box.request["slip"]
                return "" if has_same_slip else phrase("box_votes.other_slip")
            case "slip-shown":
                is_voter = self.opened is not None and data["person"] in self.opened.base
                return "" if is_voter else phrase("box_votes.not_a_voter")
            case "box-closed":
                return self._closing_fault(data)
            case "box-share":
                return self._share_fault(entry, data)
            case "box-counted":
                return self._count_fault(data)
            case "count-announced":
                return self._result_fault(data)
            case _:
                return ""

    def cast(self, ballot: Ballot, credential: str) -> str:
        """Records an accepted ballot. Returns a fault if its voter is absent or it is a copy."""
        self.last.pop(ballot.member, None)
        self.last[ballot.member] = ballot.choice
        person = self.roll.people[ballot.member]
        if not (person.here or person.dropped):
            return phrase("box_votes.absent", person=person.name)
        if (first_user := self.credentials.setdefault(credential, ballot.member)) != ballot.member:
            return phrase("box_votes.copied", person=person.name, other=self._name(first_user))
        return ""

    def _name(self, person: str) -> str:
        return self.roll.people[person].name

    def _is_signed_by_counter(self, statement: Data, signature: str) -> bool:
        """Whether a vote counter's device signed the statement. The log lacks the servers' keys."""
        key = self.roll.people[statement["trustee"]].keys.get(statement["device"])
        return key is not None and key.verify(statement, signature)

    def _key_fault(self, data: Data) -> str:
        signatures = data["signatures"]
        if sorted(sig["trustee"] for sig in signatures) != sorted(self.box.trustees):
            return phrase("box_votes.key_unsigned")
        if len({sig["device"] for sig in signatures}) < len(signatures):
            return phrase("box_votes.one_device")
        for sig in signatures:
            statement = self.box.key_statement(data, sig)
            if sig["trustee"] in self.box.board and not self._is_signed_by_counter(
                statement, sig["signature"]
            ):
                name = self._name(sig["trustee"])
                return phrase("box_votes.key_signature", person=name)
        return ""

    def _closing_fault(self, data: Data) -> str:
        counted_ballots = [(person, digest) for person, digest in data["counted"]]
        hash_by_voter = dict(counted_ballots)
        mismatched_voters = [
            voter
            for voter in self.last | hash_by_voter
            if self.last.get(voter) != hash_by_voter.get(voter)
        ]
        if mismatched_voters:
            names = ", ".join(map(self._name, mismatched_voters))
            return phrase("box_votes.other_ballots", people=names)
        return (
            "" if len(counted_ballots) == len(hash_by_voter) else phrase("box_votes.counted_twice")
        )

    def _share_fault(self, entry: VerifiedEntry, data: Data) -> str:
        trustee = data["trustee"]
        motion = self.opened
        if motion is None or trustee not in self.box.trustees or trustee in self.shares:
            return phrase("box_votes.not_a_trustee")
        self.shares[trustee] = data["tally"]
        if len(self.last) < fewest_ballots(motion.threshold.needed(motion.base.size), self.rules):
            return phrase("box_votes.too_few", count=len(self.last))
        if trustee in self.box.board:
            statement = self.box.share_statement(data)
            if entry.actor != trustee or not self._is_signed_by_counter(
                statement, data["signature"]
            ):
                return phrase("box_votes.share_signature", person=self._name(trustee))
        return ""

    def _count_fault(self, data: Data) -> str:
        self.sheet = data["sheet"]
        counter_share_count = len(self.shares.keys() & set(self.box.board))
        if (
            not {CELL, COMMITTEE} <= self.shares.keys()
            or counter_share_count < self.box.request["threshold"]
        ):
            return phrase("box_votes.shares_missing")
        if set(self.shares.values()) != {belenios.digest(data["tally"])}:
            return phrase("box_votes.other_sum")
        if self.sheet["returned"] != len(self.last):
            return phrase("box_votes.wrong_count")
        return ""

    def _result_fault(self, data: Data) -> str:
        assert self.opened is not None
        method = EncryptedBallot(self.box.slip, self.rules)
        result = method.count(self.opened.base, self.opened.threshold, sheet_of(self.sheet))
        self.result = result.sentence_vi
        return announcement_fault(result, data)
