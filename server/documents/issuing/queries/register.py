"""Queries that allocate each cell's sequential document numbers, by kind and period."""

from collections.abc import Sequence

from sqlalchemy import ColumnElement, Connection, delete, func, insert, select

from server.base.errors import Conflict
from server.documents.issuing.tables import document_number as table
from server.store.federation import restores
from server.store.tables.people import cell

ON_PAPER = "paper"  # in place of a session's id, for a number that a leader entered


def assign(
    conn: Connection, session_id: str, cell_id: str, years: range, kinds: Sequence[str]
) -> tuple[tuple[str, int], ...]:
    """Returns a session's document number of each kind, allocating the missing ones."""
    _lock_register(conn, cell_id)
    query = select(table.c.kind, table.c.number).where(table.c.session_id == session_id)
    known = {row.kind: row.number for row in conn.execute(query)}
    return tuple(
        (kind, known.get(kind) or take(conn, session_id, cell_id, years, kind)) for kind in kinds
    )


def take(conn: Connection, session_id: str, cell_id: str, years: range, kind: str) -> int:
    """Allocates the cell's next document number of a kind, counting on across `years`.

    Raises Conflict while a restored installation does not know its last numbers.
    """
    if restores.numbers_wait(conn, cell_id):
        raise Conflict("numbers_wait")
    _lock_register(conn, cell_id)
    number = last_number(conn, cell_id, years, kind) + 1
    values = {"cell_id": cell_id, "year": years[0], "kind": kind, "number": number}
    conn.execute(insert(table).values(**values, session_id=session_id))
    return number


def last_number(conn: Connection, cell_id: str, years: range, kind: str) -> int:
    return conn.scalar(select(func.max(table.c.number)).where(_series(cell_id, years, kind))) or 0


def continue_after(conn: Connection, cell_id: str, years: range, kind: str, number: int) -> int:
    """Replaces the last number used on paper. Returns the series' last, which may be higher."""
    _lock_register(conn, cell_id)
    conn.execute(delete(table).where(_series(cell_id, years, kind), table.c.session_id == ON_PAPER))
    if number > (allocated := last_number(conn, cell_id, years, kind)):
        keep(conn, ON_PAPER, cell_id, years[0], kind, number)
    return max(number, allocated)


def _series(cell_id: str, years: range, kind: str) -> ColumnElement[bool]:
    during = table.c.year.between(years[0], years[-1])
    return (table.c.cell_id == cell_id) & (table.c.kind == kind) & during


def keep(
    conn: Connection, session_id: str, cell_id: str, year: int, kind: str, number: int
) -> None:
    """Records a document number that was used on paper or before a restore, if it is missing."""
    _lock_register(conn, cell_id)
    values = {"cell_id": cell_id, "year": year, "kind": kind, "number": number}
    conn.execute(delete(table).filter_by(**values, session_id=ON_PAPER))
    if conn.execute(select(table).filter_by(**values)).first() is None:
        conn.execute(insert(table).values(**values, session_id=session_id))


def cell_ids(conn: Connection) -> Sequence[str]:
    return conn.execute(select(cell.c.id)).scalars().all()


def _lock_register(conn: Connection, cell_id: str) -> None:
    """Locks a cell's number register until commit, even if it has no rows yet."""
    if conn.dialect.name == "postgresql":
        conn.execute(select(func.pg_advisory_xact_lock(func.hashtext(f"register/{cell_id}"))))
