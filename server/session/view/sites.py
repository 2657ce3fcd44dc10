"""What every viewer sees of a session's sites."""

from datetime import datetime

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.session.log.site_state import MAIN_SITE
from server.session.log.sites import is_cut_off, site_name, site_of
from server.session.log.stages import RUNNING
from server.session.log.state import State


class SiteShown(Model):
    id: str  # "main" for the meeting room, which has whoever and whatever no other site has
    name: InterfaceText
    people: list[str]  # who sit here if they check in to a room
    teller: str | None
    devices: list[str]  # empty for the meeting room
    cut_off: bool  # it has no link to the chair
    cut_off_at: datetime | None  # since when members who sit or are awaited there are not counted
    unreached: list[str]  # who are not absent: the roll call is still to come to them


def sites_view(state: State) -> list[SiteShown]:
    """Returns the meeting room and the named sites; nothing if no site was named."""
    return [_site(state, site) for site in (MAIN_SITE, *state.sites)] if state.sites else []


def _site(state: State, site: str) -> SiteShown:
    named = state.sites.get(site)
    outage = state.outage_of(site)
    people = [person for person in state.members if site_of(state, person) == site]
    return SiteShown(
        id=site,
        name=site_name(state, site),
        people=people,
        unreached=[person for person in people if state.members[person].is_unreached],
        teller=named.teller if named else None,
        devices=list(named.devices) if named else [],
        cut_off=state.stage in RUNNING and is_cut_off(state, site),
        cut_off_at=outage.start if outage else None,
    )
