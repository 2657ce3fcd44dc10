"""Why a member who is absent without a reason may have tried to attend, unknown to the log."""

from dataclasses import dataclass

from server.session.log.history import BRIEF
from server.session.log.state import Place, State
from server.session.record.periods import Period, duration, within
from server.session.record.record import SessionRecord


@dataclass(frozen=True, slots=True)
class AbsenceDoubts:
    outages: tuple[Period, ...] = ()  # of the server, in which nobody could enter
    is_hall_unseen: bool = False  # the only hall had neither a device nor a check-in


def absence_doubts(record: SessionRecord) -> AbsenceDoubts:
    """Returns no doubt if nobody is absent without a reason, or if attending needs no device."""
    state = record.state
    if state.convened.one_room or not any(person.unexcused for person in record.expected):
        return AbsenceDoubts()
    due_period = Period(max(state.starts_at, record.opened_at), record.ended_at)
    outages = within((Period(*outage) for outage in state.history.outages), [due_period])
    long_outages = tuple(outage for outage in outages if duration([outage]) >= BRIEF)
    return AbsenceDoubts(long_outages, _is_hall_unseen(state))


def _is_hall_unseen(state: State) -> bool:
    if state.convened.mode != "hybrid" or state.sites:
        return False
    had_device = any("hall" in media for _, media in state.history.media)
    places = {arrival.place for member in state.members.values() for arrival in member.arrivals}
    return not had_device and Place.IN_ROOM not in places
