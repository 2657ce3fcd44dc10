"""Secret paper ballots: the slip, the counting board's sheet, and the result.

Only totals are known, never a member's choice, so the totals are checked to be ones that real
papers could have produced.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum
from itertools import accumulate
from typing import Literal

from voting.errors import SheetImpossible
from voting.ruleset import RuleSet
from voting.texts import text_of
from voting.threshold import Threshold

CONFIRMATIONS = 2  # members of the board, each on a device of their own


class Verdict(StrEnum):
    """What becomes of one row of the slip."""

    PASSED = "passed"
    FAILED = "failed"
    ELECTED = "elected"
    TIED = "tied"  # more candidates are tied than seats remain
    NOT_ELECTED = "not_elected"
    EXCELLENT = "excellent"
    GOOD = "good"
    FULFILLED = "fulfilled"
    UNFULFILLED = "unfulfilled"
    UNCLASSED = "unclassed"


CLASSES = (Verdict.EXCELLENT, Verdict.GOOD, Verdict.FULFILLED, Verdict.UNFULFILLED)
_DECIDING = frozenset({Verdict.PASSED, Verdict.ELECTED, *CLASSES})

Form = Literal["question", "classes", "election"]


@dataclass(frozen=True, slots=True)
class Slip:
    """The paper that each voter gets: one question, or a row for each name."""

    form: Form
    names: tuple[str, ...] = ()
    seats: int = 0
    runoff: bool = False  # among those who were tied

    @property
    def rows(self) -> int:
        return len(self.names) or 1

    @property
    def columns(self) -> tuple[str, ...]:
        """The choices in each row. With more names than seats, voters only strike names out."""
        match self.form:
            case "question":
                return ("approve", "disapprove", "abstain")
            case "classes":
                return tuple(grade.value for grade in CLASSES)
            case "election":
                return ("votes",) if len(self.names) > self.seats else ("agree", "disagree")


@dataclass(frozen=True, slots=True)
class Sheet:
    """The counting board's totals. `marks` counts the valid papers by row and column."""

    issued: int
    returned: int
    valid: int
    invalid: int
    marks: tuple[tuple[int, ...], ...]


@dataclass(frozen=True, slots=True)
class Mismatch:
    """An inconsistent figure on a vote tally sheet, with its `limit`; `row` counts from 0."""

    code: str
    found: int = 0
    limit: int = 0
    row: int | None = None


def mismatches(
    slip: Slip, sheet: Sheet, voters: int, *, blank_is_valid: bool = True
) -> Iterator[Mismatch]:
    """Yields each inconsistency in a tally sheet, given how many voters could get a paper.

    Without `blank_is_valid`, each valid paper has at least one mark. An encrypted ballot with boxes
    for each name may have none, because its count cannot tell.
    """
    papers = (sheet.issued, sheet.returned, sheet.valid, sheet.invalid)
    has_right_shape = [len(row) for row in sheet.marks] == [len(slip.columns)] * slip.rows
    if not has_right_shape or min(*papers, *map(min, sheet.marks)) < 0:
        yield Mismatch("shape")
        return
    if sheet.issued > voters:
        yield Mismatch("issued", sheet.issued, voters)
    if sheet.returned > sheet.issued:
        yield Mismatch("returned", sheet.returned, sheet.issued)
    if sheet.valid + sheet.invalid != sheet.returned:
        yield Mismatch("sorted", sheet.valid + sheet.invalid, sheet.returned)
    for row, marks in enumerate(sheet.marks):
        if slip.form == "question" and sum(marks) != sheet.valid:
            yield Mismatch("choices", sum(marks), sheet.valid)
        # Fewer is possible: a paper that ticks both boxes or neither for a name stays valid.
        elif sum(marks) > sheet.valid:
            yield Mismatch("name", sum(marks), sheet.valid, row)
    votes = sum(marks[0] for marks in sheet.marks)
    if slip.form == "election" and votes > sheet.valid * slip.seats:
        yield Mismatch("seats", votes, sheet.valid * slip.seats)
    all_marks = sum(map(sum, sheet.marks))
    if not blank_is_valid and slip.form != "question" and all_marks < sheet.valid:
        yield Mismatch("unmarked", all_marks, sheet.valid)


@dataclass(frozen=True, slots=True)
class PaperResult:
    """The result of a secret ballot: an outcome for its question or for each candidate."""

    slip: Slip
    sheet: Sheet
    base: int
    needed: int
    verdicts: tuple[Verdict, ...]

    def those(self, *verdicts: Verdict) -> tuple[str, ...]:
        rows = zip(self.slip.names, self.verdicts, strict=False)
        return tuple(name for name, verdict in rows if verdict in verdicts)

    @property
    def passed(self) -> bool:
        """Whether the vote passed its question, or elected or graded at least one person."""
        return not _DECIDING.isdisjoint(self.verdicts)

    @property
    def sentence_vi(self) -> str:
        figures = {"base": self.base, "needed": self.needed, "decided": len(self.those(*_DECIDING))}
        match self.slip.form:
            case "question":
                code = "result.passed" if self.passed else "result.rejected"
                return text_of(code, approve=self.sheet.marks[0][0], **figures)
            case "classes":
                return text_of("result.classes", rows=self.slip.rows, **figures)
            case "election":
                tied_count = len(self.those(Verdict.TIED))
                code = "result.tie" if tied_count else "result.election"
                return text_of(code, seats=self.slip.seats, tied=tied_count, **figures)

    @property
    def next_round(self) -> Slip | None:
        """The ballot paper for another round on unfilled seats or ungraded members, if any."""
        if unclassed_names := self.those(Verdict.UNCLASSED):
            return Slip("classes", unclassed_names)
        seats = self.slip.seats - len(self.those(Verdict.ELECTED))
        if not seats:
            return None
        tied_names = self.those(Verdict.TIED)
        return Slip(
            "election", tied_names or self.those(Verdict.NOT_ELECTED), seats, bool(tied_names)
        )


def needed_on(slip: Slip, base: int, threshold: Threshold, rules: RuleSet) -> int:
    """Returns the votes needed to win, out of all eligible voters, not of valid ballots."""
    if slip.runoff and not rules.flag("election.runoff_needs_majority"):
        return 1
    return threshold.needed(base)


def count(slip: Slip, sheet: Sheet, base: int, threshold: Threshold, rules: RuleSet) -> PaperResult:
    """Computes a secret vote's result from its totals. Raises SheetImpossible if they conflict."""
    if mismatch := next(mismatches(slip, sheet, base), None):
        raise SheetImpossible(mismatch.code)
    needed_votes = needed_on(slip, base, threshold, rules)
    votes = [marks[0] for marks in sheet.marks]
    match slip.form:
        case "question":
            verdicts = [Verdict.PASSED if votes[0] >= needed_votes else Verdict.FAILED]
        case "classes":
            adds_downwards = rules.flag("classes.added_downwards")
            verdicts = [class_verdict(marks, needed_votes, adds_downwards) for marks in sheet.marks]
        case "election":
            verdicts = [
                _candidate_verdict(own_votes, votes, needed_votes, slip.seats)
                for own_votes in votes
            ]
    return PaperResult(slip, sheet, base, needed_votes, tuple(verdicts))


def class_verdict(marks: Sequence[int], needed_votes: int, adds_downwards: bool) -> Verdict:
    """Returns the highest class that has enough votes.

    With `adds_downwards`, a vote for a class also counts for every lower class.
    """
    votes_by_class = zip(CLASSES, accumulate(marks) if adds_downwards else marks, strict=True)
    return next(
        (grade for grade, votes in votes_by_class if votes >= needed_votes), Verdict.UNCLASSED
    )


def _candidate_verdict(
    own_votes: int, votes: Sequence[int], needed_votes: int, seats: int
) -> Verdict:
    stronger_rivals = sum(other > own_votes for other in votes)
    if own_votes < needed_votes or stronger_rivals >= seats:
        return Verdict.NOT_ELECTED
    return Verdict.ELECTED if stronger_rivals + votes.count(own_votes) <= seats else Verdict.TIED
