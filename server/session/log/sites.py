"""Where members sit, and which sites have a link, computed from the session's state."""

from server.base.texts import say
from server.session.log.site_state import MAIN_SITE
from server.session.log.state import Attendance, Member, Place, State


def site_of(state: State, person: str) -> str:
    """Returns the site at which the person sits when they are checked in to a room."""
    return next((key for key, site in state.sites.items() if person in site.people), MAIN_SITE)


def site_of_device(state: State, device: str) -> str:
    return next((key for key, site in state.sites.items() if device in site.devices), MAIN_SITE)


def site_name(state: State, site: str) -> str:
    return say("session.names.main_site") if site == MAIN_SITE else state.sites[site].name


def seated_at(state: State, site: str) -> list[str]:
    """Returns the members who are checked in at this site, whether it has a link or not."""
    return [
        person
        for person, member in state.members.items()
        if member.checked_in and member.place is Place.IN_ROOM and site_of(state, person) == site
    ]


def awaited_at(state: State, site: str) -> list[str]:
    """Returns the members who may sit at this site, and to whom the roll call has not come yet."""
    return [
        person
        for person, member in state.members.items()
        if site_of(state, person) == site
        and (member.attendance is Attendance.EXPECTED or member.is_unreached)
    ]


def has_own_link(member: Member) -> bool:
    return member.connected or member.on_telephone


def has_link(state: State, site: str) -> bool:
    """Whether a room device of the site, or the own device of a member there, is connected.

    A site is taken to have a link until the recorder has reported on the room devices.
    """
    if state.room_devices is None:
        return True
    if any(site_of_device(state, device) == site for device in state.room_devices):
        return True
    return any(has_own_link(state.members[person]) for person in seated_at(state, site))


def site_of_chair(state: State) -> str | None:
    """Returns where the chair sits; None unless their last check-in was in a room."""
    is_in_room = state.members[state.chair].place is Place.IN_ROOM
    return site_of(state, state.chair) if is_in_room else None


def is_cut_off(state: State, site: str) -> bool:
    """Whether the site has lost every link to the chair."""
    if site == site_of_chair(state):
        return False
    return not has_link(state, site) if state.sites else _is_single_hall_lost(state)


def _is_single_hall_lost(state: State) -> bool:
    """Whether the only hall has no link, although a device or a check-in shows it to be in use."""
    media = state.history.media_now
    if not state.convened.under_law(5) or not media or "hall" in media:
        return False
    seated_members = [state.members[person] for person in seated_at(state, MAIN_SITE)]
    had_device = any("hall" in earlier_media for _, earlier_media in state.history.media)
    is_in_use = had_device or bool(seated_members)
    return is_in_use and not any(map(has_own_link, seated_members))


def may_state_own_seat(state: State, person: str) -> bool:
    """Whether the person may check in to a room without its code, because they enter its hands."""
    if state.convened.mode != "hybrid" or not state.convened.under_law(5):
        return False
    tellers = (site.teller for site in state.sites.values())
    return person in (state.chair, state.secretary, *tellers)


def site_of_teller(state: State, person: str) -> str | None:
    """Returns the site whose hands the person may enter now, because they sit there."""
    site = state.sites.get(site_of(state, person))
    member = state.members[person]
    is_seated = member.present and member.place is Place.IN_ROOM
    return site.site if site and site.teller == person and is_seated else None
