"""Queries for rulings (a Party body's overrides of default rules) and the rules in force.

Rulings are immutable: a withdrawal is another row.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import date, datetime
from functools import cache, partial
from typing import Any

from sqlalchemy import Connection, bindparam, insert, select

from server.base.times import vietnam_day
from server.base.tree import Cell
from server.store.bodies import received
from server.store.bodies.history import TreeHistory
from server.store.bodies.tree import body_of_cell, own_body
from server.store.rows import fetch_all, fetch_first
from server.store.tables.bodies import (
    Binding,
    ReceivedRulingRow,
    RulingRow,
    received_ruling,
    ruling,
    ruling_withdrawal,
)
from server.store.tables.federation import peer
from server.store.tables.meeting import session
from server.store.tables.oversight import followed
from voting.precedence import Resolution, resolve
from voting.rules import RuleSet, RuleValue, Ruling
from voting.rules_data import ENTRIES
from voting.rules_strictness import OF_INSTALLATION

_IN_ORDER = select(ruling).order_by(ruling.c.created_at, ruling.c.id)
_STANDING = _IN_ORDER.where(ruling.c.id.not_in(select(ruling_withdrawal.c.ruling_id)))
_OF_BODY = _STANDING.where(ruling.c.body_id == bindparam("body"))


def rules_on(conn: Connection, day: date, body_id: str | None = None) -> RuleSet:
    """Returns the rules in force on a day (in Vietnam) for a Party body, by default the top one."""
    return RuleBook(conn).of_body(body_id, day)


def rules_of_cell(conn: Connection, cell: Cell | str, day: date) -> RuleSet:
    """Returns the rules of the Party body above a cell on a day. A plain id is a local cell."""
    return rules_on(
        conn, day, body_of_cell(conn, ("", cell) if isinstance(cell, str) else cell, day)
    )


def rules_of_session(conn: Connection, session_id: str, day: date, peer_id: str = "") -> RuleSet:
    """Returns the rules that govern a session's records on a day; see `RuleBook.of_records`.

    Without `peer_id` the session is our own, or else the one that any peer reported.
    """
    local = select(*session.c["cell_id", "starts_at"]).where(session.c.id == session_id)
    if not peer_id and (row := conn.execute(local).first()):
        return rules_of_cell(conn, row.cell_id, day)
    remote = select(*followed.c["peer_id", "cell_id", "starts_at"]).filter_by(session_id=session_id)
    row = conn.execute(remote.filter_by(peer_id=peer_id) if peer_id else remote).first()
    if row is None:
        return rules_on(conn, day)
    body_id = body_of_cell(conn, (row.peer_id, row.cell_id), vietnam_day(row.starts_at))
    return rules_on(conn, day, body_id)


@dataclass(frozen=True, slots=True)
class Level:
    """One Party body's rulings by id. `name` is set only for an upper server's bodies."""

    body_id: str
    name: str | None
    rulings: Mapping[str, Ruling]


class RuleBook:
    """Caching lookup of the rules in force for bodies and cells, valid for one transaction."""

    def __init__(self, conn: Connection) -> None:
        self._conn = conn
        self._tree = TreeHistory(conn)
        self._own = cache(partial(_own_rulings, conn))
        self._bindings = cache(partial(received.bindings, conn))
        self._received = cache(partial(received.rulings, conn))
        self._rules: dict[tuple[str | None, date], RuleSet] = {}

    def of_body(self, body_id: str | None, day: date) -> RuleSet:
        if (body_id, day) not in self._rules:
            self._rules[body_id, day] = resolve_levels(self.levels(body_id, day), day).rules
        return self._rules[body_id, day]

    def of_cell(self, cell: Cell, day: date) -> RuleSet:
        return self.of_body(self._tree.body_of(cell, day), day)

    def of_records(self, cell: Cell, starts_at: datetime, day: date) -> RuleSet:
        """Returns the rules that govern a session's records on `day`.

        For a local cell they are those of its current Party body. For a paired server's cell they
        are those of the body that it belonged to when the session was held.
        """
        held_on = vietnam_day(starts_at) if cell[0] else day
        return self.of_body(self._tree.body_of(cell, held_on), day)

    def levels(self, body_id: str | None, day: date) -> list[Level]:
        """Returns the rulings of each Party body from the highest down to this one."""
        chain = self._tree.chain(body_id, day)
        binding = self.binding_of(chain)
        of_root = self.binding_of(chain[-1:])
        above = list(self._above(binding, day, lambda key: key not in OF_INSTALLATION))
        above += self._above(of_root, day, lambda key: key in OF_INSTALLATION)
        return above + [Level(upper, None, self._own(upper)) for upper in reversed(chain)]

    def binding_of(self, chain: Sequence[str]) -> Binding | None:
        """Returns the first link from a Party body in `chain` to an upper server's rulings.

        Cells are bound only by the committee that they report to.
        """
        for body_id in chain:
            for binding in self._bindings(body_id):
                if not binding.witness or self._tree.peer_of(chain) in ("", binding.peer_id):
                    return binding
        return None

    def _above(
        self, binding: Binding | None, day: date, wanted: Callable[[str], bool]
    ) -> Iterator[Level]:
        if binding is None:
            return
        by_body = defaultdict[str, list[ReceivedRulingRow]](list)
        for row in self._received(binding.peer_id):
            active = row.withdrawn is None and (row.until is None or day < row.until)
            if active and wanted(row.key) and is_rule_value(row.value):
                by_body[row.remote_id].append(row)
        for remote_id in binding.bound_by:
            if rows := by_body[remote_id]:
                rulings = {
                    row.id: Ruling(row.key, value_of(row), row.effective_from, row.source, True)
                    for row in rows
                }
                yield Level(remote_id, rows[0].body_name, rulings)


def resolve_levels(levels: Sequence[Level], day: date) -> Resolution:
    return resolve(day, [list(level.rulings.values()) for level in levels])


def standing_rulings(conn: Connection, body_id: str | None = None) -> Sequence[RulingRow]:
    """Returns a Party body's unwithdrawn rulings, oldest first. None is the top body."""
    return fetch_all(conn, RulingRow, _OF_BODY, {"body": body_id or own_body(conn)})


def is_allowed_anywhere(conn: Connection, key: str) -> bool:
    """Returns whether any body's unwithdrawn ruling, own or received, sets this rule to true."""
    own_values = (
        _STANDING.with_only_columns(ruling.c.value).where(ruling.c.key == key).order_by(None)
    )
    received_values = select(received_ruling.c.value).filter_by(key=key, withdrawn=None)
    return any(conn.scalars(own_values.union_all(received_values)).all())


def with_unusable_value(conn: Connection, keys: Collection[str]) -> list[str]:
    """Returns those of these rules that have a ruling which `resolve` would skip for its value."""
    own_rulings = _STANDING.where(ruling.c.key.in_(keys))
    paired_peer_ids = select(peer.c.id).where(peer.c.removed_at.is_(None))
    received_rulings = select(received_ruling).filter_by(withdrawn=None)
    received_rulings = received_rulings.where(
        received_ruling.c.key.in_(keys), received_ruling.c.peer_id.in_(paired_peer_ids)
    )
    rows: list[RulingRow | ReceivedRulingRow] = [
        *fetch_all(conn, RulingRow, own_rulings),
        *fetch_all(conn, ReceivedRulingRow, received_rulings),
    ]
    unusable_keys = {
        row.key
        for row in rows
        if not any(rule.accepts(value_of(row)) for rule in ENTRIES if rule.key == row.key)
    }
    return sorted(unusable_keys)


def standing_ids(conn: Connection) -> list[str]:
    return list(conn.scalars(_STANDING.with_only_columns(ruling.c.id)))


def rulings_of(conn: Connection, body_ids: Collection[str]) -> Sequence[RulingRow]:
    """Returns these Party bodies' rulings in order of entry, including withdrawn ones."""
    return fetch_all(conn, RulingRow, _IN_ORDER.where(ruling.c.body_id.in_(body_ids)))


def withdrawal_reasons(conn: Connection) -> dict[str, str]:
    rows = conn.execute(select(*ruling_withdrawal.c["ruling_id", "reason"]))
    return {row.ruling_id: row.reason for row in rows}


def lock_ruling(conn: Connection, ruling_id: str) -> RulingRow | None:
    """Locks and returns a ruling; None if it is unknown or withdrawn."""
    conn.execute(select(ruling.c.id).where(ruling.c.id == ruling_id).with_for_update())
    return fetch_first(conn, RulingRow, _STANDING.where(ruling.c.id == ruling_id))


def create_ruling(conn: Connection, row: RulingRow) -> None:
    conn.execute(insert(ruling).values(**asdict(row)))


def withdraw_ruling(conn: Connection, values: Mapping[str, Any]) -> None:
    conn.execute(insert(ruling_withdrawal).values(**values))


def cited(row: RulingRow) -> str:
    """Formats the citation of the decision behind a ruling: number, date and issuer."""
    return f"{row.number} ngày {row.date:%d/%m/%Y}, {row.issuer}"


def is_rule_value(value: object) -> bool:
    """Returns whether the value has a type that this release supports for rules."""
    if isinstance(value, list):
        return all(isinstance(name, str) for name in value)
    return value is None or isinstance(value, int | str)


def value_of(row: RulingRow | ReceivedRulingRow) -> RuleValue:
    value: RuleValue = tuple(row.value) if isinstance(row.value, list) else row.value
    return value


def _own_rulings(conn: Connection, body_id: str) -> Mapping[str, Ruling]:
    return {
        row.id: Ruling(row.key, value_of(row), row.effective_from, cited(row), row.binding)
        for row in standing_rulings(conn, body_id)
    }
