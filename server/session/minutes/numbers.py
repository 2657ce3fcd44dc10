"""Document numbers in the format of 05-HD/VPTW: Số 05-NQ/CB, zero-padded below ten."""

from collections.abc import Sequence
from datetime import datetime

from server.base.texts import say
from server.base.times import VIETNAM
from server.session.log.state import MotionStage, State
from voting.decision import DecisionKind
from voting.rules import RuleSet

SYMBOLS = {
    "minutes": "BB",
    "resolution": "NQ",
    "report": "BC",
    "conclusion": "KL",
    "decision": "QĐ",
    "notice": "TB",
    "summons": "TB",  # a notice like the others, and numbered among them
}


def kinds_of(state: State) -> tuple[str, ...]:
    """Returns the session's document kinds: minutes, report, and a resolution if one passed."""
    passed = any(
        motion.kind is DecisionKind.RESOLUTION
        and motion.stage is MotionStage.ANNOUNCED
        and motion.result is not None
        and motion.result.passed
        for motion in state.motions.values()
    )
    return ("minutes", "resolution", "report") if passed else ("minutes", "report")


def term_began(rules: RuleSet, at: datetime) -> int:
    """The first month of the committee's term at that time, counted from the year 0."""
    local = at.astimezone(VIETNAM)
    first = rules.number("numbers.term_year") * 12 + rules.number("numbers.term_month") - 1
    month = local.year * 12 + local.month - 1
    return month - (month - first) % rules.number("numbers.term_months")


def register_years(rules: RuleSet, at: datetime) -> range:
    """Returns the years that the current series of document numbers has spanned at `at`.

    Numbering restarts with the committee's term, or yearly if a Party body has ruled so.
    """
    local = at.astimezone(VIETNAM)
    if not rules.flag("numbers.by_term"):
        return range(local.year, local.year + 1)
    return range(term_began(rules, at) // 12, local.year + 1)


def format_document_number(kind: str, numbers: Sequence[tuple[str, int]]) -> str:
    """Formats a document's number (`Số 05-BB/CB`), with a blank if it has none."""
    number = dict(numbers).get(kind)
    text = f"{number:02d}" if number is not None else "        "
    return say("reports.number", number=text, symbol=SYMBOLS[kind])


def cited_number(kind: str, numbers: Sequence[tuple[str, int]]) -> str:
    return format_document_number(kind, numbers).removeprefix("Số ")
