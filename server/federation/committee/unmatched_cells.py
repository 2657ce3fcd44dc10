"""The cells whose claimed body the committee does not have, for its administrators."""

from collections import defaultdict
from datetime import date, datetime
from typing import Any

from server.base.model import Model
from server.base.names import title_order
from server.federation.committee.tree_matching import Matches
from server.federation.protocol.tree import Claim
from server.http.call import Call
from server.store import key_values
from server.store.accounts import assignments
from server.store.bodies.administration import managed_by
from server.store.bodies.tree import placements_on
from server.store.database import Connection
from server.store.federation import peers

PREFIX = "unmatched/"  # of a key in the key-value store; the peer's id follows


class UnmatchedBody(Model):
    """A body that a peer names, and its cells that are in `body_name` instead."""

    peer_name: str
    name: str
    code: str
    body_name: str
    count: int
    cells: list[str]  # the names that are known here


class UnmatchedBodies(Model):
    bodies: list[UnmatchedBody]


def stored(conn: Connection, peer_id: str) -> list[dict[str, Any]]:
    found = key_values.get(conn, PREFIX + peer_id)
    return found[0] if found else []


def remember(conn: Connection, peer_id: str, claim: Claim, matches: Matches, now: datetime) -> None:
    cells = defaultdict[str, list[str]](list)
    for cell_id, claimed in claim.cells.items():
        cells[claimed].append(cell_id)
    unmatched = [
        {"name": one.name, "code": one.code, "home": matches.homes[one.id], "cells": cells[one.id]}
        for one in claim.bodies
        if cells[one.id] and not matches.is_matched(one.id)
    ]
    if unmatched != stored(conn, peer_id):
        key_values.put(conn, PREFIX + peer_id, unmatched, now)


async def list_unmatched(call: Call) -> UnmatchedBodies:
    """Without the cells that an administrator has moved since."""
    asked = call.principal.account_id, call.actor.today
    return UnmatchedBodies(bodies=await call.services.database.read(_unmatched, *asked))


def _unmatched(conn: Connection, account_id: str | None, today: date) -> list[UnmatchedBody]:
    claimed = {one: it for one, it in key_values.with_prefix(conn, PREFIX).items() if it}
    if not claimed:
        return []
    managed, placements = managed_by(conn, account_id, today), placements_on(conn, today)
    names, found = assignments.cells(conn), []
    for peer in peers.peers(conn):
        for one in [] if peer.removed_at else claimed.get(peer.id, []):
            keys = [(peer.id, cell_id) for cell_id in one["cells"]]
            waiting = [key for key in keys if placements.body_of(key) == one["home"]]
            if waiting and one["home"] in managed:
                found.append(
                    UnmatchedBody(
                        peer_name=peer.name,
                        name=one["name"],
                        code=one["code"],
                        body_name=managed.tree.bodies[one["home"]].name,
                        count=len(waiting),
                        cells=sorted((names[k] for k in waiting if k in names), key=title_order),
                    )
                )
    return sorted(found, key=lambda one: title_order(one.name))
