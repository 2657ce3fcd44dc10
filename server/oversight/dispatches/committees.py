"""Lower committees on other installations, as addressees of dispatches."""

from datetime import date

from server.base.tree import Cell
from server.store.accounts.scopes import bodies_overseen
from server.store.bodies.tree import tree_on
from server.store.database import Connection
from server.store.federation import peers


def lower_committees(conn: Connection, account_id: str, today: date) -> dict[Cell, str]:
    """Those below the officer's bodies, each as its installation with an empty cell id."""
    paired = [
        row for row in peers.peers(conn) if row.kind == "lower_committee" and row.confirmed_at
    ]
    if not paired:
        return {}
    tree = tree_on(conn, today)
    _, below = bodies_overseen(conn, tree, account_id)
    return {(row.id, ""): tree.bodies[row.body_id].name for row in paired if row.body_id in below}
