"""The verifier's independent check of paper ballots.

It covers the counting board, sums, photograph, signatures and result. People must check
by eye that the photograph shows those figures and the board's signatures.
"""

import base64
import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.log.people import AttendanceChecker
from voting.ballot import Motion
from voting.methods import PaperBallot
from voting.paper import CONFIRMATIONS, PaperResult, Sheet, Slip, mismatches

PAPER_ENTRY_TYPES = ("count-entered", "sheet-photographed", "count-confirmed", "count-announced")
VERDICT_WORDS = {
    "passed": phrase("paper_ballots.passed"),
    "failed": phrase("paper_ballots.failed"),
    "elected": phrase("paper_ballots.elected"),
    "tied": phrase("paper_ballots.tied"),
    "not_elected": phrase("paper_ballots.not_elected"),
    "excellent": phrase("paper_ballots.excellent"),
    "good": phrase("paper_ballots.good"),
    "fulfilled": phrase("paper_ballots.fulfilled"),
    "unfulfilled": phrase("paper_ballots.unfulfilled"),
    "unclassed": phrase("paper_ballots.unclassed"),
}


@dataclass(slots=True)
class PaperVoteChecker:
    """Checks one paper ballot from its opening. Each check returns a fault or ""."""

    method: PaperBallot
    motion: Motion
    board: Sequence[str]
    roll: AttendanceChecker
    heads: Sequence[str]
    blank_is_valid: bool  # before law 6
    voters: set[str] = field(default_factory=set)
    counting: bool = False
    figures: Mapping[str, Any] | None = None
    photo: str = ""
    changed: int = 0
    confirmed: dict[str, str] = field(default_factory=dict)  # key, by person
    result: str = ""

    def note_voters_in_room(self) -> None:
        """Adds the members now in the room to those who may have received a paper ballot."""
        in_room = [name for name, person in self.roll.people.items() if person.in_room]
        self.voters.update(self.method.voters(self.motion.base, self.roll.present, in_room))

    def read(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> str:
        if not self.counting:
            return phrase("paper_ballots.not_counting")
        if entry.type == "count-announced":
            return self._result_fault(data)
        if entry.actor not in self.board:
            return phrase("paper_ballots.not_the_board")
        if entry.type == "count-confirmed":
            return self._confirmation_fault(entry, data)
        self.changed = entry.seq
        self.confirmed = {}
        if entry.type == "sheet-photographed":
            self.photo = hashlib.sha256(base64.b64decode(data["jpeg"])).hexdigest()
            return "" if self.photo == data["sha256"] else phrase("paper_ballots.photo_altered")
        self.figures = data["sheet"]
        sheet = sheet_of(data["sheet"])
        voters = len(self.voters)
        found = mismatches(self.method.slip, sheet, voters, blank_is_valid=self.blank_is_valid)
        return phrase("counting.wrong_sum") if any(found) else ""

    def _confirmation_fault(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> str:
        statement = data["statement"]
        seen_seq = data["statement"]["seen_seq"]
        key = self.roll.people[entry.actor].keys.get(statement["device"])
        if key is None or not key.verify(statement, data["signature"]):
            return phrase("paper_ballots.wrong_signature")
        if not 0 < self.changed <= seen_seq < entry.seq:
            return phrase("paper_ballots.unseen")
        expected_fields = {
            "purpose": "count",
            "installation": self.motion.installation,
            "session": self.motion.session,
            "motion": self.motion.motion,
            "names": list(self.method.slip.names),
            "sheet": self.figures,
            "photo": self.photo,
            "member": entry.actor,
            "device": key.key_id,
            "seen_seq": seen_seq,
            "seen_head": self.heads[seen_seq - 1],
        }
        if statement != expected_fields:
            return phrase("paper_ballots.signed_other")
        self.confirmed[entry.actor] = key.key_id
        return ""

    def _result_fault(self, data: Mapping[str, Any]) -> str:
        self.counting = False
        if not self.figures or not self.photo or len(set(self.confirmed.values())) < CONFIRMATIONS:
            return phrase("paper_ballots.incomplete")
        result = self.method.count(self.motion.base, self.motion.threshold, sheet_of(self.figures))
        self.result = result.sentence_vi
        return announcement_fault(result, data)


def announcement_fault(count: PaperResult, announced: Mapping[str, Any]) -> str:
    announced_figures = [
        announced[name] for name in ("base", "needed", "verdicts", "passed", "sentence")
    ]
    if announced_figures != [
        count.base,
        count.needed,
        list(count.verdicts),
        count.passed,
        count.sentence_vi,
    ]:
        return phrase("paper_ballots.wrong_result", actual=count.sentence_vi)
    return ""


def slip_of(fields: Mapping[str, Any]) -> Slip:
    values = _fields_of(Slip, fields)
    values["names"] = tuple(fields["names"])
    return Slip(**values)


def sheet_of(figures: Mapping[str, Any]) -> Sheet:
    values = _fields_of(Sheet, figures)
    values["marks"] = tuple(map(tuple, figures["marks"]))
    return Sheet(**values)


def _fields_of(kind: type[Slip | Sheet], data: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in data.items() if name in kind.__dataclass_fields__}
