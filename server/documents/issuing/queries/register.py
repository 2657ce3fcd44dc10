"""Queries that allocate each cell's sequential document numbers, by kind and period."""

from collections.abc import Sequence

from sqlalchemy import Connection, func, insert, select

from server.base.errors import Conflict
from server.documents.issuing.tables import document_number as table
from server.store.federation import restores
from server.store.tables.people import cell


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
    query = select(func.max(table.c.number)).where(
        table.c.cell_id == cell_id, table.c.year.between(years[0], years[-1]), table.c.kind == kind
    )
    number = int(conn.execute(query).scalar() or 0) + 1
    values = {"cell_id": cell_id, "year": years[0], "kind": kind, "number": number}
    conn.execute(insert(table).values(**values, session_id=session_id))
    return number


def keep(
    conn: Connection, session_id: str, cell_id: str, year: int, kind: str, number: int
) -> None:
    """Records a document number that was allocated before a restore, if it is missing."""
    _lock_register(conn, cell_id)
    values = {"cell_id": cell_id, "year": year, "kind": kind, "number": number}
    if conn.execute(select(table).filter_by(**values)).first() is None:
        conn.execute(insert(table).values(**values, session_id=session_id))


def cell_ids(conn: Connection) -> Sequence[str]:
    return conn.execute(select(cell.c.id)).scalars().all()


def _lock_register(conn: Connection, cell_id: str) -> None:
    """Locks a cell's number register until commit, even if it has no rows yet."""
    if conn.dialect.name == "postgresql":
        conn.execute(select(func.pg_advisory_xact_lock(func.hashtext(f"register/{cell_id}"))))
