"""Distinguishes cells that have the same name."""

from collections import Counter
from collections.abc import Callable, Mapping
from datetime import date

from server.base.access_scope import Cell
from server.base.fingerprints import fingerprint
from server.base.names import fold_for_matching
from server.store.accounts import assignments
from server.store.accounts.scopes import body_scope
from server.store.bodies.tree import body_of_cell
from server.store.database import Connection
from server.store.federation import peers
from voting.signing import PublicKey


def namesakes(names: Mapping[Cell, str], body_of: Callable[[Cell], str]) -> set[Cell]:
    """Returns the cells with a duplicate name in their Party body, ignoring case and accents."""
    folded = {cell: (body_of(cell), fold_for_matching(name)) for cell, name in names.items()}
    counts = Counter(folded.values())
    return {cell for cell, name in folded.items() if counts[name] > 1}


def has_namesake(conn: Connection, cell: Cell, name: str, today: date) -> bool:
    scope = body_scope(conn, body_of_cell(conn, cell, today), today)
    names = assignments.cells_where(conn, scope, scope.in_own_body) | {cell: name}
    return cell in namesakes(names, scope.placements.body_of)


def origin(conn: Connection, peer_id: str) -> dict[str, str]:
    """The installation's name as `server`, and the beginning of its fingerprint as `key`."""
    peer = peers.peer_by_id(conn, peer_id)
    assert peer is not None
    return {"server": peer.name, "key": fingerprint(PublicKey.from_text(peer.spki).spki)[:9]}
