"""Printed invitations: eight cards to a page, each cell beginning a page of its own."""

from datetime import datetime, timedelta
from itertools import groupby
from pathlib import Path

import segno

from server.accounts.messages.invitations import link_of
from server.accounts.messages.queries import invitations
from server.accounts.messages.queries.invitations import Invitee
from server.base.errors import NotFound
from server.base.texts import say
from server.base.threads import in_long_task_pool
from server.base.times import date_vi
from server.base.tree import Tree
from server.base.user_text import shorten
from server.documents.render.glyphs import printable
from server.documents.render.pdf import typeset
from server.ops.onboarding.sheets import by_cell, spaced_number
from server.store.bodies.administration import managed_by
from server.store.caller import Actor
from server.store.core import CoreServices

FETCHED_WITHIN = timedelta(minutes=30)  # after this the cards can no longer be downloaded


async def latest_cards(services: CoreServices, actor: Actor) -> bytes:
    """Returns the PDF of the actor's latest invitation cards. Raises NotFound."""
    read = services.database.read
    today = actor.today
    now = actor.now
    managed = await read(managed_by, actor.account_id, today)
    giver = actor.required_account_id
    since = now - FETCHED_WITHIN
    people = await read(invitations.latest_cards, managed.bodies, today, now, giver, since)
    if not people:
        raise NotFound("invitation_cards_gone")
    return await in_long_task_pool(_render, services, people, managed.tree, now)


def _render(services: CoreServices, people: list[Invitee], tree: Tree, now: datetime) -> bytes:
    groups = []
    cells = groupby(by_cell(people, tree), lambda row: (row.body_id, row.cell_id, row.cell_name))
    for (body_id, _, cell), invitees in cells:
        title = ", ".join(filter(None, (cell, tree.bodies[body_id].name)))
        cards = [_card(services, invitee, cell or title) for invitee in invitees]
        groups.append({"title": shorten(title, 110), "cards": cards})
    words = {name: say(f"invitations.card.{name}") for name in ("steps", "keep")}
    data = printable({"groups": groups, **words})
    return typeset(Path(__file__).with_name("cards.typ").read_bytes(), data, now)


def _card(services: CoreServices, invitee: Invitee, where: str) -> dict[str, str]:
    assert invitee.link_id is not None
    assert invitee.expires_at is not None
    # Any mask is valid, and choosing the best one takes eight times as long.
    code = segno.make_qr(link_of(services, invitee.link_id), error="m", mask=2)
    return {
        "name": invitee.name,
        "where": shorten(where, 50),
        "number": say("invitations.card.number", phone=spaced_number(invitee.phone)),
        "until": say("invitations.card.until", day=date_vi(invitee.expires_at)),
        "code": code.svg_inline(border=4, omitsize=True).replace("<svg", _SVG, 1),
    }


_SVG = '<svg xmlns="http://www.w3.org/2000/svg"'
