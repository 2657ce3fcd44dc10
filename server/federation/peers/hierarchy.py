"""Which installation may report to which, and for which body a peer is paired."""

from datetime import date

from server.accounts.bodies import editing
from server.base.errors import BadInput, Conflict
from server.base.names import title_order
from server.base.tree import Body, Level, Tree
from server.federation.protocol.models import PairableBody
from server.store.bodies import tree as bodies
from server.store.caller import Actor
from server.store.database import Connection
from server.store.federation import peers
from server.store.tables.federation import PeerRow


def has_peer(conn: Connection, kind: str) -> bool:
    """Returns whether a peer of this kind exists. Unconfirmed ones count, to prevent cycles."""
    return any(row.kind == kind and row.removed_at is None for row in peers.peers(conn))


def require_room_below(conn: Connection, has_lower: bool) -> None:
    """Raises Conflict if the joining committee has committees below it and we have one above.

    The hierarchy has only three levels, so it never needs that. This also prevents cycles.
    """
    if has_lower and has_peer(conn, "committee"):
        raise Conflict("peer_cycle")


def require_none_above(conn: Connection, other_than: str) -> None:
    """Raises Conflict if this committee already reports to another installation."""
    for row in peers.higher_committees(conn):
        if row.id != other_than:
            raise Conflict("peer_second_above", name=row.name)


def require_local_body(tree: Tree, body_id: str, peer_id: str = "") -> Body:
    """Returns a Party body. Raises BadInput if unknown, Conflict if another peer manages it."""
    if body_id != tree.root and body_id not in tree.parents:
        raise BadInput("peer_body_unknown")
    for upper in tree.chain(body_id):
        if tree.bodies[upper].peer_id not in ("", peer_id):
            raise Conflict("peer_body_taken", name=tree.bodies[upper].name)
    return tree.bodies[body_id]


def pairable_bodies(conn: Connection, today: date) -> tuple[PairableBody, ...]:
    """Lists the Party bodies that a new peer can be paired for, named with their ancestors."""
    tree = bodies.tree_on(conn, today)
    pairable = []
    for body_id in tree.parents:
        chain = [tree.bodies[upper] for upper in tree.chain(body_id)[:-1]]
        if not any(body.peer_id for body in chain):
            pairable.append(PairableBody(id=body_id, name=", ".join(body.name for body in chain)))
    return tuple(sorted(pairable, key=lambda body: title_order(body.name)))


def place_peer(
    conn: Connection, actor: Actor, peer: PeerRow, body_id: str | None, level: Level
) -> None:
    """Assigns a newly confirmed peer to its body in the tree. Raises BadInput or Conflict.

    `body_id` replaces the body of the pairing code. A lower committee without one gets a new
    body of this level.
    """
    bodies.lock_tree(conn)
    if peer.kind == "committee":
        if not peer.witness:
            require_none_above(conn, peer.id)
        return
    tree = bodies.tree_on(conn, actor.today)
    chosen = peer.body_id if body_id is None else body_id
    chosen = "" if chosen == tree.root else tree.heir(chosen)
    if chosen:
        require_local_body(tree, chosen, peer.id)
    if peer.kind == "lower_committee":
        chosen = chosen or _create_body(conn, actor, tree, peer.name, level)
        bodies.change_body(conn, chosen, {"peer_id": peer.id})
    peers.set_peer_body(conn, peer.id, chosen)


def release_body(conn: Connection, peer: PeerRow, today: date) -> None:
    """Unlinks a removed peer from its Party body, so that another can be paired for that body."""
    for body in bodies.tree_on(conn, today).bodies.values():
        if body.peer_id == peer.id:
            bodies.change_body(conn, body.id, {"peer_id": ""})


def _create_body(conn: Connection, actor: Actor, tree: Tree, name: str, level: Level) -> str:
    """Creates the Party body for a newly paired lower committee under our root; returns its id.

    If both are communes and no committee is above us, our root first becomes a province.
    """
    root = tree.bodies[tree.root]
    if root.level == level == "commune" and not peers.higher_committees(conn):
        editing.rename_body(conn, actor, root.id, "province", root.name, root.code)
    return editing.create_body(conn, actor, root.id, level, name)
