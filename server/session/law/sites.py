"""The command that names a site, and the checks that depend on where a member sits."""

from typing import Annotated

from pydantic import Field

from server.base.user_text import OneLine
from server.session.law.context import CommandContext, Events, member_of
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command
from server.session.log.events import SiteNamed
from server.session.log.site_state import MAIN_SITE
from server.session.log.sites import is_cut_off, site_name, site_of, site_of_teller
from server.session.log.state import State

MAX_SITES = 30


class NameSite(Command):
    """Names a new site or, with `site`, replaces what was said of an earlier one."""

    site: str | None = None
    name: OneLine = Field(min_length=2, max_length=80)
    people: list[str] = Field(max_length=1000)
    teller: str | None = None
    devices: list[Annotated[str, Field(max_length=64)]] = Field(default_factory=list, max_length=20)


def ready_to_name_site(context: CommandContext) -> None:
    convening = context.state.convened
    if convening.one_room:
        raise Unlawful("one_room")
    if not convening.has_room:
        raise Unlawful("no_meeting_room")
    if not convening.under_law(5):
        raise Unlawful("sites_before_law")


def name_site(context: CommandContext[NameSite]) -> Events:
    body = context.body
    state = context.state
    for person in body.people:
        member_of(state, person)
    if body.teller is not None and body.teller not in body.people:
        raise Unlawful("teller_not_at_site")
    named = SiteNamed(
        site=_site_id(state, body.site),
        name=body.name.strip(),
        people=tuple(person for person in state.members if person in body.people),
        teller=body.teller,
        devices=tuple(dict.fromkeys(body.devices)),
    )
    other_sites = (site for site in (MAIN_SITE, *state.sites) if site != named.site)
    if any(site_name(state, site).casefold() == named.name.casefold() for site in other_sites):
        raise Unlawful("site_name_taken", site=named.name)
    previous = state.sites.get(named.site)
    if state.pending and named.people != (previous.people if previous else ()):
        raise Unlawful("site_changed_during_vote")
    return [] if named == previous else [named]


def _site_id(state: State, requested_id: str | None) -> str:
    if requested_id is not None and requested_id in state.sites:
        return requested_id
    new_id = f"s{len(state.sites) + 1}"
    if requested_id not in (None, new_id):
        raise Unlawful("site_unknown")
    if len(state.sites) >= MAX_SITES:
        raise Unlawful("sites_too_many", most=MAX_SITES)
    return new_id


def require_link(state: State, person: str) -> None:
    """Raises Unlawful if the site at which the person sits is cut off."""
    site = site_of(state, person)
    if state.sites and is_cut_off(state, site):
        raise Unlawful("site_cut_off", site=site_name(state, site), name=state.name(person))


def require_may_enter_hand(context: CommandContext, person: str) -> None:
    """Raises Unlawful if a teller enters or strikes the hand of a member of another site."""
    state = context.state
    if context.actor in (state.chair, state.secretary):
        return
    if site_of_teller(state, context.actor) != site_of(state, person):
        raise Unlawful("hand_of_other_site", name=state.name(person))
