"""Queries for need to know: officers' assignments, access requests and grants."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime

from sqlalchemy import ColumnElement, Connection, Table, and_, delete, func, insert, select, update

from server.base.access_scope import AccessScope, Cell
from server.base.names import name_order
from server.store.accounts.rows import NamedGrant, ReadingGrantRow
from server.store.rows import Values, fetch_all, fetch_first
from server.store.tables.assignments import cell_officer, reading_grant, stated_purpose
from server.store.tables.federation import followed, inbox
from server.store.tables.main import account, role
from server.store.tables.oversight import told_cell


def officers(conn: Connection) -> dict[str, str]:
    """Everybody who is an officer now, by name."""
    query = (
        select(account.c.id, account.c.name)
        .join(role, role.c.account_id == account.c.id)
        .where(role.c.role == "officer", role.c.ended_at.is_(None), account.c.disabled.is_(False))
    )
    rows = sorted(conn.execute(query), key=lambda row: name_order(row.name))
    return {row.id: row.name for row in rows}


def assigned(conn: Connection) -> dict[Cell, dict[str, str]]:
    """The officers of each cell that has any, those included who are officers no more: a cell is
    not open to all because its officer left."""
    query = select(cell_officer, account.c.name).join(
        account, account.c.id == cell_officer.c.account_id
    )
    found: dict[Cell, dict[str, str]] = {}
    for row in conn.execute(query):
        found.setdefault((row.peer_id, row.cell_id), {})[row.account_id] = row.name
    return found


def assign(conn: Connection, cell: Cell, accounts: Iterable[str], now: datetime) -> None:
    """These and nobody else follow the cell from now on."""
    peer_id, cell_id = cell
    of = (cell_officer.c.peer_id == peer_id) & (cell_officer.c.cell_id == cell_id)
    conn.execute(delete(cell_officer).where(of))
    for one in sorted(set(accounts)):
        values = {"peer_id": peer_id, "cell_id": cell_id, "account_id": one, "assigned_at": now}
        conn.execute(insert(cell_officer).values(**values))


def cells(conn: Connection, peer_id: str | None = None) -> dict[Cell, str]:
    """Every known cell, or those of one installation, by the name it had last."""
    named = followed.c["peer_id", "cell_id", "cell_name"]
    met = select(*named).group_by(*named).order_by(func.max(followed.c.starts_at))
    of = {} if peer_id is None else {"peer_id": peer_id}
    rows = [*conn.execute(met.filter_by(**of)), *conn.execute(select(told_cell).filter_by(**of))]
    return {(peer, cell): name for peer, cell, name in rows}


def cell_of(conn: Connection, session_id: str) -> Cell | None:
    """Whose session it is; of a dossier, the one that the officer's pages show."""
    on = and_(inbox.c.peer_id == followed.c.peer_id, inbox.c.session_id == followed.c.session_id)
    query = (
        select(followed.c.peer_id, followed.c.cell_id)
        .outerjoin(inbox, on)
        .where(followed.c.session_id == session_id)
        .order_by(inbox.c.received_at.is_(None), inbox.c.received_at)
    )
    row = conn.execute(query.limit(1)).first()
    return (row.peer_id, row.cell_id) if row else None


def access_scope(conn: Connection, account_id: str, today: date) -> AccessScope:
    """What this officer may see, grants that have not ended included."""
    query = select(reading_grant).where(
        reading_grant.c.account_id == account_id,
        reading_grant.c.until >= today,
        reading_grant.c.ended_at.is_(None),
    )
    rows = conn.execute(query).all()
    return AccessScope(
        account_id,
        assigned(conn),
        frozenset((row.peer_id, row.cell_id) for row in rows if not row.session_id),
        frozenset(row.session_id for row in rows if row.session_id),
    )


def scope_filter(seen: AccessScope, table: Table) -> ColumnElement[bool]:
    """`AccessScope.covers_session` as an SQL condition.

    The table must have columns for installation, cell and session.
    """
    closed = ["/".join(cell) for cell in seen.assigned if not seen.covers_cell(cell)]
    cell = table.c.peer_id.concat("/").concat(table.c.cell_id)
    return cell.not_in(closed) | table.c.session_id.in_(seen.sessions)


def may_see(conn: Connection, account_id: str, session_id: str, today: date) -> bool | None:
    """None when there is no such session."""
    cell = cell_of(conn, session_id)
    return (
        None
        if cell is None
        else access_scope(conn, account_id, today).covers_session(cell, session_id)
    )


def grants(conn: Connection) -> Sequence[NamedGrant]:
    """All there were, the newest first, with the names of who asked and who decided."""
    by = account.alias()
    query = (
        select(
            reading_grant,
            account.c.name,
            by.c.name.label("decider"),
            followed.c.title,
            followed.c.starts_at,
        )
        .join(account, account.c.id == reading_grant.c.account_id)
        .outerjoin(by, by.c.id == reading_grant.c.decided_by)
        .outerjoin(
            followed,
            and_(
                followed.c.peer_id == reading_grant.c.peer_id,
                followed.c.session_id == reading_grant.c.session_id,
            ),
        )
        .order_by(reading_grant.c.asked_at.desc(), reading_grant.c.id)
    )
    return fetch_all(conn, NamedGrant, query.limit(500))


def grant_row(conn: Connection, grant_id: str) -> ReadingGrantRow | None:
    query = select(reading_grant).where(reading_grant.c.id == grant_id)
    return fetch_first(conn, ReadingGrantRow, query)


def grant_requester(conn: Connection, grant_id: str) -> tuple[str, Cell]:
    """Who asked for it, by name, and whose cell it is."""
    query = select(reading_grant, account.c.name).join(
        account, account.c.id == reading_grant.c.account_id
    )
    row = conn.execute(query.where(reading_grant.c.id == grant_id)).one()
    return row.name, (row.peer_id, row.cell_id)


def has_pending_request(conn: Connection, account_id: str, of: Values) -> bool:
    """Whether this officer has asked for the same and nobody has decided."""
    query = select(reading_grant.c.id).where(
        reading_grant.c.account_id == account_id,
        reading_grant.c.decided_at.is_(None),
        *(reading_grant.c[name] == value for name, value in of.items()),
    )
    return conn.execute(query.limit(1)).first() is not None


def may_grant(conn: Connection, by: str, grant_id: str, administrator: bool) -> bool | None:
    """None when nobody asked for it. Nobody grants what they asked for themselves."""
    row = grant_row(conn, grant_id)
    if row is None:
        return None
    follows = by in assigned(conn).get((row.peer_id, row.cell_id), {})
    return row.account_id != by and (administrator or follows)


def request_grant(conn: Connection, values: Values) -> None:
    conn.execute(insert(reading_grant).values(**values))


def decide_grant(
    conn: Connection, grant_id: str, by: str, until: date | None, now: datetime
) -> bool:
    """False when somebody has decided it before."""
    done = conn.execute(
        update(reading_grant)
        .where(reading_grant.c.id == grant_id, reading_grant.c.decided_at.is_(None))
        .values(decided_by=by, decided_at=now, until=until)
    )
    return done.rowcount == 1


def end_grant(conn: Connection, grant_id: str, today: date, now: datetime) -> bool:
    """False unless it was running."""
    running = (reading_grant.c.until >= today) & reading_grant.c.ended_at.is_(None)
    change = update(reading_grant).where(reading_grant.c.id == grant_id, running)
    return conn.execute(change.values(ended_at=now)).rowcount == 1


def state_purpose(conn: Connection, values: Values) -> None:
    key = and_(
        stated_purpose.c.session_id == values["session_id"],
        stated_purpose.c.account_id == values["account_id"],
    )
    conn.execute(delete(stated_purpose).where(key))
    conn.execute(insert(stated_purpose).values(**values))


def purpose(conn: Connection, session_id: str, account_id: str, since: datetime) -> str:
    """The purpose that this officer has stated since then; empty if none."""
    query = select(stated_purpose.c.purpose).where(
        stated_purpose.c.session_id == session_id,
        stated_purpose.c.account_id == account_id,
        stated_purpose.c.stated_at >= since,
    )
    return str(conn.execute(query).scalar() or "")
