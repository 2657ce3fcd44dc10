"""The server's outages that took no working time: before the opening, in a recess, at the end."""

from datetime import datetime

from server.base.times import from_text
from server.session.log.history import BRIEF
from server.session.log.stages import Stage
from server.session.record.periods import Period, duration, within
from server.session.record.record import SessionRecord


def outages_before_opening(record: SessionRecord) -> list[Period]:
    """Returns the outages that ended between the summoned time and the opening."""
    outages = (Period(*outage) for outage in record.state.history.outages)
    return [one for one in outages if record.state.starts_at < one.end <= record.opened_at]


def outages_after_end(record: SessionRecord) -> list[Period]:
    """Returns the outages between the end of the work and the closing of the room."""
    outages = (Period(*outage) for outage in record.state.history.outages)
    return [outage for outage in outages if outage.start >= record.ended_at]


def final_outage(record: SessionRecord) -> Period | None:
    """Returns the outage after which no chair came back before the room was closed."""
    state = record.state
    if not state.leaderless_since:
        return None
    every_outage = (Period(*outage) for outage in reversed(state.history.outages))
    outages = (outage for outage in every_outage if outage.end > record.opened_at)
    since = from_text(state.leaderless_since)
    return next((one for one in outages if one.start <= since <= one.end + BRIEF), None)


def stopped_at(record: SessionRecord) -> datetime:
    """When the work stopped: at its end, or at the final outage if nobody acted after that."""
    outage = final_outage(record) if record.state.stage is Stage.ABANDONED else None
    return outage.start if outage and record.ended_at <= outage.end + BRIEF else record.ended_at


def recess_outages(record: SessionRecord) -> list[Period]:
    """Returns when the server was down during a recess, for long enough to delay its end."""
    outages = within((Period(*outage) for outage in record.state.history.outages), record.recesses)
    return [outage for outage in outages if duration([outage]) >= BRIEF]
