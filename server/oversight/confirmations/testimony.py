"""Decides if a member confirmed or disputed a session, and whom to telephone. Pure."""

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import datetime
from math import ceil
from typing import Literal, get_args

from server.base.times import from_text
from server.oversight.confirmations.statement import (
    CHOICES,
    WHOLE_SESSION,
    MemberStatement,
    StatedVote,
)
from server.oversight.confirmations.tables import ConfirmationAnswerRow, ConfirmationRow, Way
from server.oversight.enrolment.doubts import Hold
from server.verify.answers import DeviceHold, Statement, Vouching

Holds = Mapping[str, Hold]  # of the devices that are no direct witnesses, by id
Outdated = Literal["statement_changed", "contact_changed"]
STRONGEST_FIRST: tuple[Way, ...] = ("device", "call", "verified_contact", "cell_contact")
SAMPLE_SHARE = 0.2  # of the members with only a cell-supplied contact
SAMPLE_LEAST = 3  # members


def hold_of(answer: ConfirmationAnswerRow, holds: Holds) -> DeviceHold | None:
    """Returns why the device that gave this answer is no direct witness, if that is so."""
    hold = holds.get(answer.device_id)
    if hold is None:
        return None
    if hold.since and (answer.answer == "disputed" or answer.at < hold.since):
        return None
    return hold.reason


def counted_way(answer: ConfirmationAnswerRow, holds: Holds) -> Way:
    """Returns the channel that sets the weight of a member's confirmation or dispute.

    A suspect device weighs no more than a contact supplied by the cell.
    """
    return "cell_contact" if hold_of(answer, holds) else answer.way


def is_current(answer: ConfirmationAnswerRow, confirmation: ConfirmationRow) -> bool:
    """Checks that the facts shown and the member's contact are unchanged since they answered."""
    if answer.contact_changed_at:
        return False
    full_statement = MemberStatement.model_validate(confirmation.statement)
    return MemberStatement.model_validate(answer.shown) in (
        full_statement,
        full_statement.for_link(),
    )


def is_abridged(answer: ConfirmationAnswerRow, confirmation: ConfirmationRow) -> bool:
    """Checks if a device gave this answer while it was shown no more than a link shows."""
    full_statement = MemberStatement.model_validate(confirmation.statement)
    return answer.way == "device" and MemberStatement.model_validate(answer.shown) != full_statement


def testimony(
    request: ConfirmationRow, answers: Sequence[ConfirmationAnswerRow], holds: Holds
) -> Statement | None:
    """Reduces a member's answers, oldest first, to one confirmation or dispute, or None.

    No confirmation takes back a dispute: only an officer can find it unfounded. A dispute through
    the cell's number does not outweigh the member's own device, unless an officer upholds it.
    """
    answers_by_way = defaultdict[Way, list[ConfirmationAnswerRow]](list)
    for answer in answers:
        answers_by_way[counted_way(answer, holds)].append(answer)
    upheld_ways = {counted_way(row, holds) for row in answers if row.outcome == "upheld"}
    if upheld_ways:
        return Statement("disputed", _strongest(upheld_ways), upheld=True)
    disputing_ways = {counted_way(row, holds) for row in answers if row.is_open_dispute}
    confirming_ways = {
        way for way, rows in answers_by_way.items() if _is_current_confirmation(rows[-1], request)
    }
    if "device" in confirming_ways:
        disputing_ways.discard("cell_contact")
    if disputing_ways:
        return Statement("disputed", _strongest(disputing_ways))
    if "device" in confirming_ways:
        return _device_confirmation(request, answers_by_way["device"])
    if not confirming_ways:
        return None
    hold = _hold_on_confirmations(request, answers, holds)
    return Statement("confirmed", _strongest(confirming_ways), held=hold)


def _strongest(ways: Collection[Way]) -> Way:
    return min(ways, key=STRONGEST_FIRST.index)


def _is_current_confirmation(answer: ConfirmationAnswerRow, request: ConfirmationRow) -> bool:
    return answer.answer == "confirmed" and is_current(answer, request)


def _device_confirmation(
    request: ConfirmationRow, device_answers: Sequence[ConfirmationAnswerRow]
) -> Statement:
    """Combines the confirmations that a member gave on trusted devices."""
    full_confirmations = [
        row for row in device_answers if row.answer == "confirmed" and not is_abridged(row, request)
    ]
    if not full_confirmations:
        return Statement("confirmed", "device", other_votes="withheld")
    unable_lists = [row.unable for row in full_confirmations if row.unable is not None]
    unable_questions = set[str]().union(*unable_lists) if unable_lists else None
    return direct_confirmation(MemberStatement.model_validate(request.statement), unable_questions)


def _hold_on_confirmations(
    request: ConfirmationRow, answers: Sequence[ConfirmationAnswerRow], holds: Holds
) -> DeviceHold | None:
    """Returns why a device that confirmed is no direct witness, if there is such a device."""
    reasons = {hold_of(row, holds) for row in answers if _is_current_confirmation(row, request)}
    return next((reason for reason in get_args(DeviceHold) if reason in reasons), None)


def why_outdated(
    request: ConfirmationRow, answers: Sequence[ConfirmationAnswerRow]
) -> Outdated | None:
    """Returns why a member's last answer, if it is a confirmation, no longer counts."""
    if not answers or answers[-1].answer != "confirmed" or is_current(answers[-1], request):
        return None
    return "contact_changed" if answers[-1].contact_changed_at else "statement_changed"


def direct_confirmation(shown: MemberStatement, unable: Collection[str] | None) -> Statement:
    """Returns what a device's confirmation vouches for.

    `unable` has the questions on missed votes that the member could not confirm. It is None if the
    answer came from an earlier version of the page.
    """
    decided_votes = (vote for vote in shown.votes if vote.outcome in ("passed", "rejected"))
    votes: dict[datetime, Vouching] = {}
    for vote in decided_votes:
        opened_at = from_text(vote.at)
        # A forged log may open several votes at one time. They are confirmed only if all are.
        if votes.get(opened_at, "confirmed") == "confirmed":
            votes[opened_at] = _vouching_for_vote(vote, unable)
    other_votes: Vouching = "not_shown"
    if WHOLE_SESSION in shown.questions:
        other_votes = _vouching_for_question(WHOLE_SESSION, unable)
    return Statement("confirmed", "device", votes=votes, other_votes=other_votes)


def _vouching_for_vote(vote: StatedVote, unable: Collection[str] | None) -> Vouching:
    if vote.own in CHOICES or (vote.count and unable is not None):
        return "confirmed"
    return _vouching_for_question(vote.at, unable) if vote.missed else "not_shown"


def _vouching_for_question(question: str, unable: Collection[str] | None) -> Vouching:
    if unable is None:
        return "not_shown"
    return "unable" if question in unable else "confirmed"


def draw_sample(unreached: Sequence[ConfirmationRow], lot: Callable[[str], str]) -> set[str]:
    """Draws the members whom an officer must telephone, and returns their confirmation ids.

    `lot` gives values that the cell cannot predict. Earlier picks and removed members are included.
    """
    size = max(SAMPLE_LEAST, ceil(len(unreached) * SAMPLE_SHARE))
    ranked_rows = sorted(unreached, key=lambda row: (not row.sampled, lot(row.person_id)))
    mandatory_rows = (row for row in unreached if row.sampled or row.statement["part"] == "put_out")
    return {row.id for row in (*ranked_rows[:size], *mandatory_rows)}
