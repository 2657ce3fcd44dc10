"""Which of a member's answers counts, and who is called. Pure."""

from collections.abc import Callable, Collection, Sequence
from math import ceil

from server.oversight.confirmations.statement import MemberStatement
from server.store.confirmations.rows import ConfirmationAnswerRow, ConfirmationRow, Way
from server.verify.answers import Statement

STRONGEST_FIRST: tuple[Way, ...] = ("device", "call", "verified_contact", "cell_contact")
SAMPLE_SHARE, SAMPLE_LEAST = 0.2, 3  # of the members whom only the cell reaches


def counted_way(answer: ConfirmationAnswerRow, independent: Collection[str]) -> Way:
    """A device that may be the cell's own is worth no more than the cell's number."""
    doubted = answer.way == "device" and (answer.proof or {}).get("device") not in independent
    return "cell_contact" if doubted else answer.way


def is_current(answer: ConfirmationAnswerRow, asked: ConfirmationRow) -> bool:
    """False if a corrected report has changed the statement since, or an officer the contact."""
    if answer.contact_changed_at:
        return False
    whole = MemberStatement.model_validate(asked.statement)
    return MemberStatement.model_validate(answer.shown) in (whole, whole.for_link())


def testimony(
    asked: ConfirmationRow, answers: Sequence[ConfirmationAnswerRow], independent: Collection[str]
) -> Statement | None:
    """What the member's answers, the oldest first, amount to.

    No confirmation takes back a dispute: only an officer can find it unfounded. A dispute through
    the cell's number does not outweigh the member's own device, but it stays on the board.
    """
    ways = [(counted_way(one, independent), one) for one in answers]
    disputed = {way for way, one in ways if one.answer == "disputed" and one.outcome != "unfounded"}
    confirmed = {
        way
        for way, last in dict(ways).items()
        if last.answer == "confirmed" and is_current(last, asked)
    }
    if "device" in confirmed:
        disputed.discard("cell_contact")
    if disputed:
        return Statement("disputed", min(disputed, key=STRONGEST_FIRST.index))
    return Statement("confirmed", min(confirmed, key=STRONGEST_FIRST.index)) if confirmed else None


def draw_sample(unreached: Sequence[ConfirmationRow], lot: Callable[[str], str]) -> set[str]:
    """Ids of those to call. `lot` gives each person a value that the cell cannot predict.

    Who was drawn stays drawn. Members who were put out are always called.
    """
    size = max(SAMPLE_LEAST, ceil(len(unreached) * SAMPLE_SHARE))
    in_order = sorted(unreached, key=lambda one: (not one.sampled, lot(one.person_id)))
    always = (one for one in unreached if one.sampled or one.statement["part"] == "put_out")
    return {one.id for one in (*in_order[:size], *always)}
