"""When too few voters were there before the roll call ended, and so before any headcount."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from server.session.log.history import BRIEF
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


def _count_there(spans: Iterable[Span | None]) -> int:
    return sum(
        span.presence == "present" or span.cause in _YET_TO_BE_CALLED for span in spans if span
    )
