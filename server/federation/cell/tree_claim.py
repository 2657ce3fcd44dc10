"""What an installation tells a committee above about its own bodies and cells."""

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from server.base.shortening import shorten
from server.base.tree import Cell, Tree
from server.federation.outbox import Peer
from server.federation.protocol.register import MAX_CELLS
from server.federation.protocol.tree import MAX_BODIES, Claim, ClaimedBody
from server.store.accounts.placed_cells import placed_cells
from server.store.bodies import received
from server.store.database import Connection
from server.store.federation.routing import routing_on


@dataclass(frozen=True, slots=True)
class OwnClaim:
    claim: Claim
    cells: Mapping[str, Cell]  # by their ids in the claim


def build_claim(conn: Connection, to: Peer, today: date) -> OwnClaim:
    """A committee claims all that it has; a cells' installation only what reports to `to`."""
    routing, links = routing_on(conn, today), received.links(conn, to.id)
    tree = routing.tree
    ours = [one for one in _from_top(tree) if not to.witness or routing.committee_of(one) == to.id]
    del ours[MAX_BODIES:]
    claimed = set(ours)
    bodies = [
        ClaimedBody.from_row(
            tree.bodies[one],
            name=shorten(tree.bodies[one].name, 300),
            parent=tree.parents[one] if tree.parents.get(one) in claimed else "",
            known_as=links[one].remote_id if one in links else "",
        )
        for one in ours
    ]
    cells, homes = dict[str, Cell](), dict[str, str]()
    for cell, placed in sorted(placed_cells(conn, today).items()):
        if len(cells) == MAX_CELLS:
            break
        if (body_id := tree.heir(placed.body_id)) in claimed and not (to.witness and cell[0]):
            cells[name := _id_in_claim(cell)], homes[name] = cell, body_id
    return OwnClaim(Claim(bodies=bodies, cells=homes), cells)


def _from_top(tree: Tree) -> list[str]:
    found = [tree.root]
    for one in found:
        found += sorted(tree.children(one))
    return found


def _id_in_claim(cell: Cell) -> str:
    """Two installations below a committee may use the same id for different cells."""
    return hashlib.sha256("/".join(cell).encode()).hexdigest()[:40] if cell[0] else cell[1]
