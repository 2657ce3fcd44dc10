"""Reads the position of single bodies and cells on any day, without loading the whole tree."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from sqlalchemy import Connection, bindparam, select

from server.base.tree import Body, Cell, Tree
from server.store.bodies.tree import OWN_BODY
from server.store.tables.bodies import body, body_parent, cell_body
from server.store.tables.federation import followed, peer

_ROOT = select(OWN_BODY)
_BODY = (
    select(*body_parent.c["parent_id", "since", "until"], *body.c)
    .outerjoin_from(body, body_parent, body_parent.c.body_id == body.c.id)
    .where(body.c.id == bindparam("body"))
)


@dataclass(frozen=True, slots=True)
class Period:
    """From `since` to the day before `until`, a body or a cell is in `body_id`."""

    body_id: str
    since: date
    until: date | None


def period_on(periods: Iterable[Period], day: date) -> Period | None:
    covering = (one for one in periods if one.since <= day and (not one.until or day < one.until))
    return next(covering, None)


def cell_periods(conn: Connection, peer_id: str | None = None) -> dict[Cell, list[Period]]:
    """Of all placed cells, or of one installation's."""
    query = select(*cell_body.c["peer_id", "cell_id", "body_id", "since", "until"])
    found = defaultdict[Cell, list[Period]](list)
    for row in conn.execute(query if peer_id is None else query.filter_by(peer_id=peer_id)):
        found[row[0], row[1]].append(Period(*row[2:]))
    return dict(found)


def cells_with_sessions(conn: Connection, peer_id: str) -> set[str]:
    """The cells of a paired installation of which a session is known here."""
    return set(conn.scalars(select(followed.c.cell_id).filter_by(peer_id=peer_id).distinct()))


class TreeHistory:
    """Reads each body once, when it is first asked about. Valid within one transaction."""

    def __init__(self, conn: Connection) -> None:
        self._conn = conn
        self._bodies: dict[str, Body] = {}
        self._parents: dict[str, list[Period]] = {}

    @cached_property
    def root(self) -> str:
        return str(self._conn.scalar(_ROOT))

    def chain(self, body_id: str | None, day: date) -> list[str]:
        """`Tree.chain` of the body, or of its heir if it has ended. None is the root."""
        parents: dict[str, str] = {}
        one, passed = body_id or self.root, {self.root, ""}
        while one not in passed and (found := self._body(one)):
            passed.add(one)
            if found.exists_on(day) and (period := period_on(self._parents[one], day)):
                parents[one] = period.body_id
            one = parents.get(one, found.successor_id)
        tree = Tree(self.root, self._bodies, parents)
        return tree.chain(tree.heir(body_id or self.root))

    def parent_period(self, body_id: str, day: date) -> Period | None:
        return period_on(self._parents[body_id], day) if self._body(body_id) else None

    def peer_of(self, chain: Sequence[str]) -> str:
        """The nearest `Body.peer_id` in the chain, or an empty string."""
        return next(
            (found.peer_id for one in chain if (found := self._body(one)) and found.peer_id), ""
        )

    def body_of(self, cell: Cell, day: date) -> str:
        """`Placements.body_of`. The first call reads the placements of all cells."""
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
        return {one.id: one.body_id for one in self._conn.execute(select(*peer.c["id", "body_id"]))}
