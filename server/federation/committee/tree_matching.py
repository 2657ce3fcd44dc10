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
    paired_subtree = tree.subtree([paired])
    matcher = _Matcher(tree, paired, sender, allowed_ids=paired_subtree.union(shown))
    has_single_top = sum(not claim.parent for claim in claimed) == 1
    homes: dict[str, str] = {}
    for claim in claimed:
        matcher.match(claim, is_single_top=has_single_top and not claim.parent)
        heir = matcher.heir_of_match(claim.id)
        if heir and heir in paired_subtree:
            homes[claim.id] = heir
        else:
            homes[claim.id] = homes.get(claim.parent, paired)
    return Matches(matcher.joined, homes, matcher.stand_in)


class _Matcher:
    """Matches a peer's bodies one at a time. A match by name builds on the parent's match.

    `joined` and `stand_in` have the same meaning as in `Matches`.
    """

    def __init__(
        self, tree: Tree, paired_id: str, sender_id: str, allowed_ids: Collection[str]
    ) -> None:
        self.tree = tree
        self.paired_id = paired_id
        self.sender_id = sender_id
        self.joined: dict[str, str] = {}
        self.stand_in = ""
        self.bodies_by_id = {
            key: body for key, body in tree.bodies.items() if tree.heir(key) in allowed_ids
        }
        self.bodies_by_code = defaultdict[str, list[Body]](list)
        self.bodies_by_name = defaultdict[str, list[Body]](list)
        for body in self.bodies_by_id.values():
            self.bodies_by_code[body.code].append(body)
            if body.until is None:
                self.bodies_by_name[canonical_spelling(body.name)].append(body)

    def match(self, claim: ClaimedBody, is_single_top: bool) -> None:
        """Joins a claimed body to ours if exactly one fits, or else may make it the stand-in."""
        is_sender = claim.id == self.sender_id
        candidates = self._find_by_code(claim) if is_sender else self._find_candidates(claim)
        if len(candidates) == 1:
            body_id = candidates[0].id
            self.joined[claim.id] = self.tree.heir(body_id) if is_sender else body_id
        elif is_sender or (is_single_top and claim.level == self.tree.bodies[self.paired_id].level):
            self.stand_in = claim.id

    def heir_of_match(self, claimed_id: str) -> str | None:
        """Returns the id of our matching body or of its successor, if there is a match."""
        return self.tree.heir(self.joined[claimed_id]) if claimed_id in self.joined else None

    def _find_candidates(self, claim: ClaimedBody) -> list[Body]:
        if claim.known_as in self.bodies_by_id:
            return [self.bodies_by_id[claim.known_as]]
        return self._find_by_code(claim) or self._find_by_path(claim)

    def _find_by_code(self, claim: ClaimedBody) -> list[Body]:
        """Returns our bodies with the claimed code; dissolved ones only if there is no other."""
        bodies = self.bodies_by_code[claim.code] if claim.code else []
        return [body for body in bodies if body.until is None] or bodies

    def _find_by_path(self, claim: ClaimedBody) -> list[Body]:
        """Returns our bodies with the claimed name below the match of the claimed parent."""
        parent_id = self.heir_of_match(claim.parent)
        if not parent_id and claim.parent in ("", self.stand_in):
            parent_id = self.paired_id
        # If both bodies have a code, the codes decide and the name does not count.
        namesakes = [
            body
            for body in self.bodies_by_name[canonical_spelling(claim.name)]
            if not (body.code and claim.code)
        ]
        children = [
            body for body in namesakes if parent_id and self.tree.parents.get(body.id) == parent_id
        ]
        if children or claim.parent in self.joined:
            return children
        return [body for body in namesakes if body.id == self.paired_id]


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
    for cell_id, claimed_id in claim.cells.items():
        cells[claimed_id].append(cell_id)
    entries = [
        {
            "name": body.name,
            "code": body.code,
            "home": matches.homes[body.id],
            "cells": cells[body.id],
        }
        for body in claim.bodies
        if cells[body.id] and not matches.is_matched(body.id)
    ]
    if entries != stored(conn, peer_id):
        key_values.put(conn, PREFIX + peer_id, entries, now)


async def list_unmatched(call: Call) -> UnmatchedBodies:
    """Lists peers' Party bodies that match none of ours, with their cells not yet reassigned."""
    return UnmatchedBodies(
        bodies=await call.services.database.read(
            _read_unmatched_bodies, call.principal.account_id, call.actor.today
        )
    )


def _read_unmatched_bodies(
    conn: Connection, account_id: str | None, today: date
) -> list[UnmatchedBody]:
    entries_by_peer = {
        key: value for key, value in key_values.with_prefix(conn, PREFIX).items() if value
    }
    if not entries_by_peer:
        return []
    managed_bodies = managed_by(conn, account_id, today)
    placements = placements_on(conn, today)
    names = assignments.cells(conn)
    bodies = []
    for peer in peers.peers(conn):
        if peer.removed_at:
            continue
        for entry in entries_by_peer.get(peer.id, []):
            home_id = entry["home"]
            cell_keys = [(peer.id, cell_id) for cell_id in entry["cells"]]
            waiting_cells = [key for key in cell_keys if placements.body_of(key) == home_id]
            if not waiting_cells or home_id not in managed_bodies:
                continue
            cell_names = [names[key] for key in waiting_cells if key in names]
            body = UnmatchedBody(
                peer_name=peer.name,
                name=entry["name"],
                code=entry["code"],
                body_name=managed_bodies.tree.bodies[home_id].name,
                count=len(waiting_cells),
                cells=sorted(cell_names, key=title_order),
            )
            bodies.append(body)
    return sorted(bodies, key=lambda body: title_order(body.name))
