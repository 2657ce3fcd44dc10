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
    entry = key_values.get(conn, PREFIX + peer_id)
    return entry[0] if entry else []


def remember(conn: Connection, peer_id: str, claim: Claim, matches: Matches, now: datetime) -> None:
    cells = defaultdict[str, list[str]](list)
    for cell_id, claimed in claim.cells.items():
        cells[claimed].append(cell_id)
    unmatched = [
        {"name": b.name, "code": b.code, "home": matches.homes[b.id], "cells": cells[b.id]}
        for b in claim.bodies
        if cells[b.id] and not matches.is_matched(b.id)
    ]
    if unmatched != stored(conn, peer_id):
        key_values.put(conn, PREFIX + peer_id, unmatched, now)


async def list_unmatched(call: Call) -> UnmatchedBodies:
    """Lists claimed bodies that match none of ours, with their cells that nobody has moved."""
    arguments = call.principal.account_id, call.actor.today
    return UnmatchedBodies(bodies=await call.services.database.read(_unmatched, *arguments))


def _unmatched(conn: Connection, account_id: str | None, today: date) -> list[UnmatchedBody]:
    claimed = {key: value for key, value in key_values.with_prefix(conn, PREFIX).items() if value}
    if not claimed:
        return []
    managed, placements = managed_by(conn, account_id, today), placements_on(conn, today)
    names, bodies = assignments.cells(conn), []
    for peer in peers.peers(conn):
        for entry in [] if peer.removed_at else claimed.get(peer.id, []):
            keys = [(peer.id, cell_id) for cell_id in entry["cells"]]
            waiting = [key for key in keys if placements.body_of(key) == entry["home"]]
            if waiting and entry["home"] in managed:
                bodies.append(
                    UnmatchedBody(
                        peer_name=peer.name,
                        name=entry["name"],
                        code=entry["code"],
                        body_name=managed.tree.bodies[entry["home"]].name,
                        count=len(waiting),
                        cells=sorted((names[k] for k in waiting if k in names), key=title_order),
                    )
                )
    return sorted(bodies, key=lambda body: title_order(body.name))
