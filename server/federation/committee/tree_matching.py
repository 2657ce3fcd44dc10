"""Matches the Party bodies that a peer lists to ours, and shows administrators the rest."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from server.base.model import Model
from server.base.names import canonical_spelling, title_order
from server.base.tree import Body, Tree
from server.federation.protocol.tree import Claim, ClaimedBody
from server.http.call import Call
from server.store import key_values
from server.store.accounts import assignments
from server.store.bodies.administration import managed_by
from server.store.bodies.tree import placements_on
from server.store.database import Connection
from server.store.federation import peers

PREFIX = "unmatched/"  # of a key in the key-value store; the peer's id follows


@dataclass(frozen=True, slots=True)
class Matches:
    """The result of matching a peer's Party bodies to ours, keyed by the peer's body id.

    `joined` has our matching body, which may have been dissolved. `homes` has the body that gets
    its cells: the nearest match (or its successor) within the body that the peer was paired for, or
    else that body itself.
    """

    joined: Mapping[str, str]
    homes: Mapping[str, str]
    stand_in: str  # the claimed body that is taken for the paired one without a match, if any

    def is_matched(self, claimed_id: str) -> bool:
        return claimed_id in self.joined or claimed_id == self.stand_in


def match_bodies(
    tree: Tree, paired: str, shown: Collection[str], claimed: Sequence[ClaimedBody], sender: str
) -> Matches:
    """Matches a peer's Party bodies to ours by id, else by code, else by their path of names.

    Only bodies within `paired` and those `shown` to the peer anyway can match. The sender's root
    has the id `sender` and the installation's name, so only a code identifies it.
    """
    within = tree.subtree([paired])
    allowed = within.union(shown)
    candidates = {key: body for key, body in tree.bodies.items() if tree.heir(key) in allowed}
    by_code = defaultdict[str, list[Body]](list)
    by_name = defaultdict[str, list[Body]](list)
    for body in candidates.values():
        by_code[body.code].append(body)
        if body.until is None:
            by_name[canonical_spelling(body.name)].append(body)
    joined: dict[str, str] = {}
    homes: dict[str, str] = {}
    only_top = sum(not body.parent for body in claimed) == 1
    stand_in = ""

    def by_path(claim: ClaimedBody) -> list[Body]:
        parent = tree.heir(joined[claim.parent]) if claim.parent in joined else None
        parent = parent or (paired if claim.parent in ("", stand_in) else None)
        named = [b for b in by_name[canonical_spelling(claim.name)] if not (b.code and claim.code)]
        below = [body for body in named if parent and tree.parents.get(body.id) == parent]
        return below or [body for body in named if body.id == paired and claim.parent not in joined]

    for claim in claimed:
        coded = by_code[claim.code] if claim.code else []
        matches = [body for body in coded if body.until is None] or coded
        if claim.id != sender:
            matches = (
                [candidates[claim.known_as]]
                if claim.known_as in candidates
                else matches or by_path(claim)
            )
        if len(matches) == 1:
            joined[claim.id] = tree.heir(matches[0].id) if claim.id == sender else matches[0].id
        elif claim.id == sender or (
            only_top and not claim.parent and claim.level == tree.bodies[paired].level
        ):
            stand_in = claim.id
        heir = tree.heir(joined[claim.id]) if claim.id in joined else None
        homes[claim.id] = heir if heir and heir in within else homes.get(claim.parent, paired)
    return Matches(joined, homes, stand_in)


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
    """Lists peers' Party bodies that match none of ours, with their cells not yet reassigned."""
    arguments = call.principal.account_id, call.actor.today
    return UnmatchedBodies(bodies=await call.services.database.read(_unmatched, *arguments))


def _unmatched(conn: Connection, account_id: str | None, today: date) -> list[UnmatchedBody]:
    claimed = {key: value for key, value in key_values.with_prefix(conn, PREFIX).items() if value}
    if not claimed:
        return []
    managed = managed_by(conn, account_id, today)
    placements = placements_on(conn, today)
    names = assignments.cells(conn)
    bodies = []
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
