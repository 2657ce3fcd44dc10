"""Whether a member who is absent without a reason may have come to a hall, unknown to the log."""

from server.session.log.state import Place
from server.session.record.record import SessionRecord


def is_hall_unseen(record: SessionRecord) -> bool:
    """Whether somebody is so absent, and the only hall had neither a device nor a check-in."""
    state = record.state
    if state.convened.mode != "hybrid" or state.sites:
        return False
    had_device = any("hall" in media for _, media in state.history.media)
    places = {arrival.place for member in state.members.values() for arrival in member.arrivals}
    if had_device or Place.IN_ROOM in places:
        return False
    return any(person.unexcused for person in record.expected)
