"""Queries for which officer may read which cell: assignments, access requests and grants."""

import datetime as dt
import hashlib
import json
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import NamedTuple

from sqlalchemy import (
    ColumnElement,
    Connection,
    Table,
    and_,
    delete,
    func,
    insert,
    select,
    true,
    update,
)

from server.base.access_scope import AccessScope, Cell
from server.base.names import name_order
from server.base.times import VIETNAM
from server.base.tree import Tree
from server.store import revocations
from server.store.accounts import scopes
from server.store.accounts.scopes import access_scope as access_scope
from server.store.bodies.tree import bodies_of_role, body_of_cell, tree_on
from server.store.rows import Values, fetch_all, fetch_first
from server.store.tables.access import ReadingGrantRow, cell_officer, reading_grant, stated_purpose
from server.store.tables.accounts import account
from server.store.tables.federation import told_cell
from server.store.tables.oversight import followed, inbox
from server.store.tables.people import role

MAX_LISTED_GRANTS = 500


def officers(conn: Connection) -> dict[str, str]:
    """Maps the account ids of all current officers to their names, in name order."""
    query = (
        select(account.c.id, account.c.name)
        .join(role, role.c.account_id == account.c.id)
        .where(role.c.role == "officer", role.c.ended_at.is_(None), account.c.disabled.is_(False))
    )
    rows = sorted(conn.execute(query), key=lambda row: name_order(row.name))
    return {row.id: row.name for row in rows}


def officers_of(conn: Connection, body_id: str, today: date) -> dict[str, str]:
    """Maps account ids to names for a Party body's officers, including merged bodies'."""
    tree = tree_on(conn, today)
    return officers_by_body(conn, tree).get(tree.heir(body_id), {})


def officers_by_body(conn: Connection, tree: Tree) -> dict[str, dict[str, str]]:
    query = (
        select(account.c.id, account.c.name, role.c.body_id)
        .join(role, role.c.account_id == account.c.id)
        .where(role.c.role == "officer", role.c.ended_at.is_(None), account.c.disabled.is_(False))
    )
    by_body: dict[str, dict[str, str]] = {}
    for row in sorted(conn.execute(query), key=lambda row: name_order(row.name)):
        by_body.setdefault(tree.heir(row.body_id or tree.root), {})[row.id] = row.name
    return by_body


def followers(conn: Connection, cell: Cell, today: date) -> dict[str, str]:
    """Returns the officers assigned to a cell, or else all of the Party body above it."""
    assigned_officers = assigned(conn, today, cell).get(cell)
    return assigned_officers or officers_of(conn, body_of_cell(conn, cell, today), today)


def assigned(conn: Connection, today: date, only: Cell | None = None) -> dict[Cell, dict[str, str]]:
    """Returns each cell's assigned officers. Former ones count, so leaving widens no access."""
    tree = tree_on(conn, today)
    placements, _ = scopes.placement_history(conn, tree, today, only)
    return scopes.present_assignments(scopes.assignments_by_body(conn, tree, only), placements)


def assign(conn: Connection, cell: Cell, accounts: Iterable[str], now: datetime) -> None:
    """Replaces the officers assigned to a cell within the Party body that now oversees it."""
    put_assignment(conn, cell, accounts, now)
    today = now.astimezone(VIETNAM).date()
    names = json.dumps(assigned(conn, today, cell).get(cell, {}), ensure_ascii=False)
    peer_id, cell_id = cell
    detail = {"peer": peer_id, "cell": cell_id, "body": body_of_cell(conn, cell, today)}
    subject = hashlib.sha256("/".join(cell).encode()).hexdigest()[:32]
    revocations.record_state(conn, "assignment", subject, now, officers=names, **detail)


def put_assignment(conn: Connection, cell: Cell, accounts: Iterable[str], now: datetime) -> None:
    """Writes an assignment without logging it for the peers."""
    today = now.astimezone(VIETNAM).date()
    new_ids = set(accounts)
    peer_id, cell_id = cell
    key = {"peer_id": peer_id, "cell_id": cell_id}
    current_ids = assigned(conn, today, cell).get(cell, ())
    is_replaced = cell_officer.c.account_id.in_({*new_ids, *current_ids})
    conn.execute(delete(cell_officer).filter_by(**key).where(is_replaced))
    key["body_id"] = body_of_cell(conn, cell, today)
    for officer in sorted(new_ids):
        conn.execute(insert(cell_officer).values(**key, account_id=officer, assigned_at=now))


def cells(conn: Connection) -> dict[Cell, str]:
    """Maps every known cell to its most recent name."""
    return _names(conn, lambda _: true())


def cells_where(
    conn: Connection, scope: AccessScope, wanted: Callable[[Cell], bool]
) -> dict[Cell, str]:
    """Returns the names of the cells that pass `wanted`, one of `scope`'s access checks."""
    return _names(conn, lambda table: scopes.cell_filter(scope, table, wanted))


def cell_names(conn: Connection, wanted_cells: Collection[Cell]) -> dict[Cell, str]:
    """Returns the names of the given cells, omitting unknown cells."""
    return _names(conn, lambda table: scopes.among_cells(table, wanted_cells))


def cell_name(conn: Connection, cell: Cell) -> str | None:
    return cell_names(conn, [cell]).get(cell)


def _names(conn: Connection, where: Callable[[Table], ColumnElement[bool]]) -> dict[Cell, str]:
    """Returns cell names. A name that the peer listed overrides that of the latest session."""
    columns = followed.c["peer_id", "cell_id", "cell_name"]
    names_from_sessions = (
        select(*columns).group_by(*columns).order_by(func.max(followed.c.starts_at))
    )
    queries = names_from_sessions.where(where(followed)), select(told_cell).where(where(told_cell))
    return {(peer, cell): name for query in queries for peer, cell, name in conn.execute(query)}


def listed_cells(conn: Connection, scope: AccessScope) -> dict[Cell, str]:
    """Returns the names of cells in the officer's Party bodies, as paired servers sent them."""
    query = select(told_cell).where(scopes.cell_filter(scope, told_cell, scope.in_own_body))
    return {(peer, cell): name for peer, cell, name in conn.execute(query)}


def cell_of(conn: Connection, session_id: str) -> Cell | None:
    location = locate(conn, session_id)
    return location.cell if location else None


class SessionLocation(NamedTuple):
    cell: Cell
    starts_at: datetime


def locate(conn: Connection, session_id: str) -> SessionLocation | None:
    """Returns a session's cell and start time. If peers share the id, the first report wins."""
    is_same_session = and_(
        inbox.c.peer_id == followed.c.peer_id, inbox.c.session_id == followed.c.session_id
    )
    query = (
        select(*followed.c["peer_id", "cell_id", "starts_at"])
        .outerjoin(inbox, is_same_session)
        .where(followed.c.session_id == session_id)
        .order_by(inbox.c.received_at.is_(None), inbox.c.received_at)
    )
    row = conn.execute(query.limit(1)).first()
    return SessionLocation((row.peer_id, row.cell_id), row.starts_at) if row else None


class SessionAccess(NamedTuple):
    readable: bool
    in_own_body: bool  # the session's cell is now in one of the officer's own Party bodies
    whole_cell: bool  # the officer may read all of the cell's sessions


def session_access(
    conn: Connection, account_id: str, session_id: str, today: date
) -> SessionAccess | None:
    """Returns an officer's access to a session, or None if it is unknown or hidden from them."""
    if (location := locate(conn, session_id)) is None:
        return None
    cell, starts_at = location
    scope = access_scope(conn, account_id, today, cell)
    if not scope.knows_session(cell, starts_at):
        return None
    return SessionAccess(
        readable=scope.covers_session(cell, session_id, starts_at),
        in_own_body=scope.in_own_body(cell),
        whole_cell=scope.covers_cell(cell),
    )


def administered(
    conn: Connection, account_id: str, today: date, only: Cell | None = None
) -> AccessScope:
    """Returns the scope of cells to which this administrator may assign officers."""
    administrator_bodies = bodies_of_role(conn, account_id, "administrator")
    role_name = "administrator" if administrator_bodies else "body_administrator"
    return access_scope(conn, account_id, today, only, role_name)


@dataclass(frozen=True, slots=True)
class NamedGrant(ReadingGrantRow):
    """An access grant with the names of its requester and decider, and any session's title."""

    name: str
    decider: str | None
    title: str | None
    starts_at: dt.datetime | None


def grants(conn: Connection, officer: AccessScope, admin: AccessScope) -> Sequence[NamedGrant]:
    """Lists the access grants that the account requested or may decide, newest first."""
    concerns_account = (
        (reading_grant.c.account_id == officer.account_id)
        | scopes.cell_filter(officer, reading_grant, officer.assigned_to)
        | scopes.cell_filter(admin, reading_grant, admin.oversees)
    )
    decider = account.alias()
    query = (
        select(
            reading_grant,
            account.c.name,
            decider.c.name.label("decider"),
            followed.c.title,
            followed.c.starts_at,
        )
        .join(account, account.c.id == reading_grant.c.account_id)
        .outerjoin(decider, decider.c.id == reading_grant.c.decided_by)
        .outerjoin(
            followed,
            and_(
                followed.c.peer_id == reading_grant.c.peer_id,
                followed.c.session_id == reading_grant.c.session_id,
            ),
        )
        .order_by(reading_grant.c.asked_at.desc(), reading_grant.c.id)
    )
    return fetch_all(conn, NamedGrant, query.where(concerns_account).limit(MAX_LISTED_GRANTS))


def grant_row(conn: Connection, grant_id: str) -> ReadingGrantRow | None:
    query = select(reading_grant).where(reading_grant.c.id == grant_id)
    return fetch_first(conn, ReadingGrantRow, query)


class GrantRequester(NamedTuple):
    account_id: str
    name: str
    cell: Cell


def grant_requester(conn: Connection, grant_id: str) -> GrantRequester:
    """Returns the id and name of the officer who requested a grant, and the cell it is for."""
    query = select(reading_grant, account.c.name).join(
        account, account.c.id == reading_grant.c.account_id
    )
    row = conn.execute(query.where(reading_grant.c.id == grant_id)).one()
    return GrantRequester(row.account_id, row.name, (row.peer_id, row.cell_id))


def has_pending_request(conn: Connection, account_id: str, request_values: Values) -> bool:
    """Returns whether the officer already has an undecided request for the same access."""
    query = select(reading_grant.c.id).where(
        reading_grant.c.account_id == account_id,
        reading_grant.c.decided_at.is_(None),
        *(reading_grant.c[name] == value for name, value in request_values.items()),
    )
    return conn.execute(query.limit(1)).first() is not None


def may_grant(conn: Connection, decider_id: str, grant_id: str, today: date) -> bool | None:
    """Returns whether the account may decide an access request; None if unknown or hidden.

    Nobody grants what they asked for themselves.
    """
    row = grant_row(conn, grant_id)
    if row is None:
        return None
    if row.account_id == decider_id:
        return False
    cell = row.peer_id, row.cell_id
    if administered(conn, decider_id, today, cell).oversees(cell):
        return True
    scope = access_scope(conn, decider_id, today, cell)
    return scope.assigned_to(cell) if scope.oversees(cell) else None


def request_grant(conn: Connection, values: Values) -> None:
    conn.execute(insert(reading_grant).values(**values))


def decide_grant(
    conn: Connection, grant_id: str, decider_id: str, until: date | None, now: datetime
) -> bool:
    """Records the decision on an access request. Returns False if it was already decided."""
    result = conn.execute(
        update(reading_grant)
        .where(reading_grant.c.id == grant_id, reading_grant.c.decided_at.is_(None))
        .values(decided_by=decider_id, decided_at=now, until=until)
    )
    return result.rowcount == 1


def end_grant(conn: Connection, grant_id: str, today: date, now: datetime) -> bool:
    """Revokes an access grant early. Returns False if it was not active."""
    is_active = (reading_grant.c.until >= today) & reading_grant.c.ended_at.is_(None)
    change = update(reading_grant).where(reading_grant.c.id == grant_id, is_active)
    if not conn.execute(change.values(ended_at=now)).rowcount:
        return False
    revocations.record(conn, "reading_grant", grant_id, now)
    return True


def state_purpose(conn: Connection, values: Values) -> None:
    key = and_(
        stated_purpose.c.session_id == values["session_id"],
        stated_purpose.c.account_id == values["account_id"],
    )
    conn.execute(delete(stated_purpose).where(key))
    conn.execute(insert(stated_purpose).values(**values))


def purpose(conn: Connection, session_id: str, account_id: str, since: datetime) -> str:
    """Returns the officer's stated purpose for opening a session since that time, or ""."""
    query = select(stated_purpose.c.purpose).where(
        stated_purpose.c.session_id == session_id,
        stated_purpose.c.account_id == account_id,
        stated_purpose.c.stated_at >= since,
    )
    return str(conn.execute(query).scalar() or "")
