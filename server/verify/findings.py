"""A verification's results: one finding per check, and the first failure."""

import hashlib
from dataclasses import dataclass, field

from server.verify.answers import Answers, Moment
from server.verify.catalogue import WEIGHTS, Question, phrase, row_of
from server.verify.catalogue import Level as Level
from voting.signing import PublicKey

# Codes that the answers look for.
LAW_REPLAYED = "law"
SIGNATURE_PASSED = "signature_passed"
SPEECH_LOST = "speech_lost"
FILES_SAMPLED = "files_sampled"  # the files that stay at the cell were checked by a sample
CHECK_FAILED = "check_failed"  # our machine or code failed
MARK = {
    "ok": phrase("terms.ok"),
    "note": phrase("terms.note"),
    "unchecked": phrase("terms.unchecked"),
    "erased": phrase("terms.erased"),
    "broken": phrase("terms.broken"),
}


@dataclass(frozen=True, slots=True)
class Finding:
    """One check's result. `topic` is its part of the verdict; `doubt` asks an officer to look."""

    level: Level
    sentence: str
    topic: Question = field(default="intact", compare=False)
    doubt: bool = field(default=False, compare=False)
    code: str = field(default="", compare=False)
    moment: Moment = field(default=None, compare=False)

    def __str__(self) -> str:
        return f"[{MARK[self.level]}] {self.sentence}"


def finding(key: str, moment: Moment = None, /, **params: object) -> Finding:
    """Builds the catalogue's finding of this key, as the result of a check."""
    row = row_of(key)
    sentence = phrase(key, **params)
    level = row.level or WEIGHTS[row.weight][0]
    return Finding(
        level=level,
        sentence=sentence,
        topic=row.question,
        doubt=row.weight == "doubt",
        code=row.code,
        moment=moment,
    )


@dataclass(slots=True)
class Findings:
    """The findings of one verification, in the order of the checks."""

    found: list[Finding] = field(default_factory=list)
    unsigned: bool = False  # a bare log, whose consistency proves nothing about its origin
    gaps: list[str] = field(default_factory=list)  # the findings about declared missing parts
    caveats: list[str] = field(default_factory=list)  # what only the dossier's maker asserts
    answers: Answers | None = None  # set by `verify` once all is found

    def add(self, key: str, moment: Moment = None, /, **params: object) -> None:
        self.found.append(finding(key, moment, **params))

    def gap(self, key: str, moment: Moment = None, /, **params: object) -> None:
        """Adds a finding about something that is missing and is declared as missing."""
        self.add(key, moment, **params)
        self.gaps.append(self.found[-1].sentence)

    def add_result(self, faults: list[Finding], fine: Finding) -> None:
        """Adds the faults, or `fine` if there are none."""
        self.found += faults or [fine]

    @property
    def intact(self) -> bool:
        """Whether every check ran and passed."""
        return all(finding.level in ("ok", "note") for finding in self.found)

    @property
    def incomplete_reason(self) -> str:
        """Why the evidence is not called intact although no check failed."""
        if any(finding.level == "unchecked" for finding in self.found):
            return phrase("terms.partly_unchecked")
        return phrase("terms.partly_erased")

    @property
    def first_break(self) -> Finding | None:
        return next((f for f in self.found if f.level == "broken"), None)


def box_code(motion: str) -> str:
    """Returns the code that tags verification findings about one encrypted vote."""
    return f"box:{motion}"


def fingerprint(key: PublicKey) -> str:
    """Returns a key's fingerprint in groups of four hex digits, for comparing aloud."""
    digits = hashlib.sha256(key.spki).hexdigest()[:32].upper()
    return " ".join(digits[i : i + 4] for i in range(0, len(digits), 4))
