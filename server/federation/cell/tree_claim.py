"""What an installation tells a committee above about its own bodies and cells."""

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from server.accounts.bodies.queries import placed_cells
from server.base.shortening import shorten
from server.base.tree import Cell, Tree
from server.federation.outbox import Peer
from server.federation.protocol.register import MAX_CELLS
from server.federation.protocol.tree import MAX_BODIES, Claim, ClaimedBody
from server.store.bodies import received
from server.store.database import Connection
from server.store.federation.routing import routing_on


@dataclass(frozen=True, slots=True)
class OwnClaim:
    claim: Claim
    cells: Mapping[str, Cell]  # by their ids in the claim


def build_claim(conn: Connection, to: Peer, today: date) -> OwnClaim:
    """Describes our bodies and cells for `to`: all at a committee, else those reporting to it."""
    routing, links = routing_on(conn, today), received.links(conn, to.id)
    tree = routing.tree
    ours = [id_ for id_ in _from_top(tree) if not to.witness or routing.committee_of(id_) == to.id]
    del ours[MAX_BODIES:]
    claimed = set(ours)
    bodies = [
        ClaimedBody.from_row(
            tree.bodies[body_id],
            name=shorten(tree.bodies[body_id].name, 300),
            parent=tree.parents[body_id] if tree.parents.get(body_id) in claimed else "",
            known_as=links[body_id].remote_id if body_id in links else "",
        )
        for body_id in ours
    ]
    cells, homes = dict[str, Cell](), dict[str, str]()
    for cell, placed in sorted(placed_cells(conn, today).items()):
        if len(cells) == MAX_CELLS:
            break
        if (body_id := tree.heir(placed.body_id)) in claimed and not (to.witness and cell[0]):
            cells[name := _id_in_claim(cell)], homes[name] = cell, body_id
    return OwnClaim(Claim(bodies=bodies, cells=homes), cells)


def _from_top(tree: Tree) -> list[str]:
    ordered = [tree.root]
    for body_id in ordered:
        ordered += sorted(tree.children(body_id))
    return ordered


def _id_in_claim(cell: Cell) -> str:
    """Returns a cell's id in a claim, hashed with its peer's id so that ids cannot collide."""
    return hashlib.sha256("/".join(cell).encode()).hexdigest()[:40] if cell[0] else cell[1]
