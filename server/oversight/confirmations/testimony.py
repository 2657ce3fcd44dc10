"""Decides if a member confirmed or disputed a session, and whom to telephone. Pure."""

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
    whole = MemberStatement.model_validate(confirmation.statement)
    return MemberStatement.model_validate(answer.shown) in (whole, whole.for_link())


def is_abridged(answer: ConfirmationAnswerRow, confirmation: ConfirmationRow) -> bool:
    """Checks if a device gave this answer while it was shown no more than a link shows."""
    whole = MemberStatement.model_validate(confirmation.statement)
    return answer.way == "device" and MemberStatement.model_validate(answer.shown) != whole


def testimony(
    asked: ConfirmationRow, answers: Sequence[ConfirmationAnswerRow], holds: Holds
) -> Statement | None:
    """Reduces a member's answers, oldest first, to one confirmation or dispute, or None.

    No confirmation takes back a dispute: only an officer can find it unfounded. A dispute through
    the cell's number does not outweigh the member's own device, unless an officer upholds it.
    """
    ways = [(counted_way(answer, holds), answer) for answer in answers]
    if upheld := {way for way, row in ways if row.outcome == "upheld"}:
        return Statement("disputed", min(upheld, key=STRONGEST_FIRST.index), upheld=True)
    disputed = {way for way, row in ways if row.is_open_dispute}
    confirmed = {
        way
        for way, last in dict(ways).items()
        if last.answer == "confirmed" and is_current(last, asked)
    }
    if "device" in confirmed:
        disputed.discard("cell_contact")
    if disputed:
        return Statement("disputed", min(disputed, key=STRONGEST_FIRST.index))
    if "device" in confirmed:
        own = [row for way, row in ways if way == "device" and row.answer == "confirmed"]
        whole = [row for row in own if not is_abridged(row, asked)]
        if not whole:
            return Statement("confirmed", "device", other_votes="withheld")
        lists = [row.unable for row in whole if row.unable is not None]
        unable = {name for names in lists for name in names} if lists else None
        return direct_confirmation(MemberStatement.model_validate(asked.statement), unable)
    if not confirmed:
        return None
    current = (row for row in answers if row.answer == "confirmed" and is_current(row, asked))
    reasons = {hold_of(row, holds) for row in current}
    held = next((reason for reason in get_args(DeviceHold) if reason in reasons), None)
    return Statement("confirmed", min(confirmed, key=STRONGEST_FIRST.index), held=held)


def why_outdated(
    asked: ConfirmationRow, answers: Sequence[ConfirmationAnswerRow]
) -> Outdated | None:
    """Returns why a member's last answer, if it is a confirmation, no longer counts."""
    if not answers or answers[-1].answer != "confirmed" or is_current(answers[-1], asked):
        return None
    return "contact_changed" if answers[-1].contact_changed_at else "statement_changed"


def direct_confirmation(shown: MemberStatement, unable: Collection[str] | None) -> Statement:
    """Returns what a device's confirmation vouches for. `unable` is None from an earlier page."""

    def on_missed(name: str) -> Vouching:
        return "not_shown" if unable is None else "unable" if name in unable else "confirmed"

    def on(vote: StatedVote) -> Vouching:
        if vote.own in CHOICES or (vote.count and unable is not None):
            return "confirmed"
        return on_missed(vote.at) if vote.missed else "not_shown"

    decided = (vote for vote in shown.votes if vote.outcome in ("passed", "rejected"))
    votes: dict[datetime, Vouching] = {}
    for vote in decided:  # a forged log may open several at one time: the weakest word counts
        if votes.get(from_text(vote.at), "confirmed") == "confirmed":
            votes[from_text(vote.at)] = on(vote)
    others = on_missed(WHOLE_SESSION) if WHOLE_SESSION in shown.questions else "not_shown"
    return Statement("confirmed", "device", votes=votes, other_votes=others)


def draw_sample(unreached: Sequence[ConfirmationRow], lot: Callable[[str], str]) -> set[str]:
    """Draws the members whom an officer must telephone, and returns their confirmation ids.

    `lot` gives values that the cell cannot predict. Earlier picks and removed members are included.
    """
    size = max(SAMPLE_LEAST, ceil(len(unreached) * SAMPLE_SHARE))
    in_order = sorted(unreached, key=lambda row: (not row.sampled, lot(row.person_id)))
    always = (row for row in unreached if row.sampled or row.statement["part"] == "put_out")
    return {row.id for row in (*in_order[:size], *always)}
