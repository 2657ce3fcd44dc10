"""What the log knows of the quorum before the roll call ended, and so before any headcount."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime

from server.session.log.history import BRIEF
from server.session.log.state import Member, Place, State
from server.session.record.periods import Period, duration, while_true
from server.session.record.whereabouts import Span, span_at

# Whoever only waits for their turn in the roll call is there.
_YET_TO_BE_CALLED = ("awaiting_check_in", "awaiting_admission", "unreached")


def too_few_there(voters: Sequence[Sequence[Span]], needed: int, roll_at: datetime) -> list[Period]:
    """Returns the periods that are more than brief, given the whereabouts of each voter."""
    starts = {span.period.start for spans in voters for span in spans}
    times = sorted(at for at in starts if at < roll_at)
    changes = ((at, _count_there(span_at(spans, at) for spans in voters) < needed) for at in times)
    periods = while_true(changes, roll_at)
    return [period for period in periods if duration([period]) >= BRIEF]


def first_on_record(
    state: State, voters: Mapping[str, Sequence[Span]], needed: int, roll_at: datetime
) -> datetime:
    """Returns when the log first showed enough voters, by a check-in or by their own link."""
    starts = {span.period.start for spans in voters.values() for span in spans}
    marks = {at for person in voters if (at := marked_in_room_at(state.members[person]))}
    for at in sorted(at for at in starts | marks if at < roll_at):
        count = sum(_is_on_record(state, person, spans, at) for person, spans in voters.items())
        if count >= needed:
            return at
    return roll_at


def marked_in_room_at(member: Member) -> datetime | None:
    """Returns the time of a member's first check-in, if that was in a room."""
    first = member.arrivals[0] if member.arrivals else None
    return first.at if first and first.place is Place.IN_ROOM else None


def _is_on_record(state: State, person: str, spans: Sequence[Span], at: datetime) -> bool:
    span = span_at(spans, at)
    if span is None or span.cause == "unreached" or not _count_there([span]):
        return False
    member = state.members[person]
    marked_at = marked_in_room_at(member)
    if marked_at is None or marked_at <= at or member.was_missed_by_roll:
        return True
    # A connected device does not show that its owner is in the only room.
    return span.source == "device" and not state.convened.one_room


def _count_there(spans: Iterable[Span | None]) -> int:
    return sum(
        span.presence == "present" or span.cause in _YET_TO_BE_CALLED for span in spans if span
    )
