"""Looks up the parent of a Party body or cell on any day, without loading the whole tree."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from sqlalchemy import Connection, bindparam, select

from server.base.tree import Body, Cell, Tree
from server.store.bodies.tree import OWN_BODY
from server.store.tables.bodies import body, body_parent, cell_body
from server.store.tables.federation import peer
from server.store.tables.oversight import followed

_ROOT = select(OWN_BODY)
_BODY = (
    select(*body_parent.c["parent_id", "since", "until"], *body.c)
    .outerjoin_from(body, body_parent, body_parent.c.body_id == body.c.id)
    .where(body.c.id == bindparam("body"))
)


@dataclass(frozen=True, slots=True)
class Period:
    """A date range, excluding `until`, in which a cell or Party body belongs to `body_id`."""

    body_id: str
    since: date
    until: date | None


def period_on(periods: Iterable[Period], day: date) -> Period | None:
    covering = (p for p in periods if p.since <= day and (not p.until or day < p.until))
    return next(covering, None)


def cell_periods(conn: Connection, peer_id: str | None = None) -> dict[Cell, list[Period]]:
    """Returns when each cell belonged to which Party body, optionally for one peer's cells."""
    query = select(*cell_body.c["peer_id", "cell_id", "body_id", "since", "until"])
    if peer_id is not None:
        query = query.filter_by(peer_id=peer_id)
    periods = defaultdict[Cell, list[Period]](list)
    for row in conn.execute(query):
        periods[row[0], row[1]].append(Period(*row[2:]))
    return dict(periods)


def cells_with_sessions(conn: Connection, peer_id: str) -> set[str]:
    return set(conn.scalars(select(followed.c.cell_id).filter_by(peer_id=peer_id).distinct()))


class TreeHistory:
    """Lazy, cached view of the tree of bodies on any day. Valid within one transaction."""

    def __init__(self, conn: Connection) -> None:
        self._conn = conn
        self._bodies: dict[str, Body] = {}
        self._parents: dict[str, list[Period]] = {}

    @cached_property
    def root(self) -> str:
        return str(self._conn.scalar(_ROOT))

    def chain(self, body_id: str | None, day: date) -> list[str]:
        """Returns a Party body (or its successor) and its ancestors on a day. None is the root."""
        parents: dict[str, str] = {}
        current = body_id or self.root
        seen = {self.root, ""}
        while current not in seen and (row := self._body(current)):
            seen.add(current)
            if row.exists_on(day) and (period := period_on(self._parents[current], day)):
                parents[current] = period.body_id
            current = parents.get(current, row.successor_id)
        tree = Tree(self.root, self._bodies, parents)
        return tree.chain(tree.heir(body_id or self.root))

    def parent_period(self, body_id: str, day: date) -> Period | None:
        return period_on(self._parents[body_id], day) if self._body(body_id) else None

    def peer_of(self, chain: Sequence[str]) -> str:
        """Returns the paired server of the first Party body in `chain` that has one, or ""."""
        return next((row.peer_id for id_ in chain if (row := self._body(id_)) and row.peer_id), "")

    def body_of(self, cell: Cell, day: date) -> str:
        """Returns the id of the Party body above a cell on a day.

        The first call loads all cells.
        """
        period = period_on(self._cells.get(cell, ()), day)
        return period.body_id if period else self._of_peers.get(cell[0]) or self.root

    def _body(self, body_id: str) -> Body | None:
        if body_id not in self._parents:
            rows = self._conn.execute(_BODY, {"body": body_id}).all()
            self._parents[body_id] = [Period(*row[:3]) for row in rows if row[0]]
            if rows:
                self._bodies[body_id] = Body(*rows[0][3:])
        return self._bodies.get(body_id)

    @cached_property
    def _cells(self) -> Mapping[Cell, Sequence[Period]]:
        return cell_periods(self._conn)

    @cached_property
    def _of_peers(self) -> Mapping[str, str]:
        return {row.id: row.body_id for row in self._conn.execute(select(*peer.c["id", "body_id"]))}
