"""The binding rulings that a committee sends down: its own, and those that it has received."""

from collections.abc import Collection, Sequence
from datetime import date

from server.base.tree import Tree
from server.federation.protocol.tree import BindingRuling
from server.store.accounts import rulings
from server.store.bodies import received
from server.store.database import Connection
from server.store.federation import peers


def bound_by(book: rulings.RuleBook, chain: Sequence[str]) -> list[str]:
    """Returns the bodies whose rulings bind the first of the chain, the highest first."""
    above = book.binding_of(chain)
    return [*(above.bound_by if above else ()), *reversed(chain)]


def binding_rulings(conn: Connection, tree: Tree, bodies: Collection[str]) -> list[BindingRuling]:
    """Returns these bodies' binding rulings, own and received, including withdrawn ones."""
    passed_on = [
        BindingRuling.from_row(row, body=row.remote_id)
        for above in peers.committees_above(conn)
        for row in received.rulings(conn, above.id)
        if row.remote_id in bodies
    ]
    return passed_on + _own(conn, tree, bodies)


def _own(conn: Connection, tree: Tree, bodies: Collection[str]) -> list[BindingRuling]:
    """Returns our own binding rulings. Any later ruling on the rule ends the previous one."""
    reasons, binding = rulings.withdrawal_reasons(conn), []
    following: dict[tuple[str, str], date] = {}
    in_order = sorted(rulings.rulings_of(conn, bodies), key=lambda row: row.effective_from)
    for row in reversed(in_order):
        if row.binding:
            binding.append(
                BindingRuling.from_row(
                    row,
                    body=row.body_id,
                    body_name=tree.bodies[row.body_id].name,
                    until=following.get((row.body_id, row.key)),
                    source=rulings.cited(row),
                    withdrawn=reasons.get(row.id),
                )
            )
        if row.id not in reasons:
            following[row.body_id, row.key] = row.effective_from
    return binding
