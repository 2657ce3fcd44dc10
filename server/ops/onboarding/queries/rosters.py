"""Reads the rosters of all cells at once, and writes an import's changes to them in bulk."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, Table, bindparam, insert, select, update
from sqlalchemy.exc import IntegrityError

from server.accounts.identity.queries import approvals
from server.base.errors import Conflict
from server.base.times import vietnam_day
from server.store import revocations
from server.store.accounts import member_periods
from server.store.accounts.people import (
    member_by_id,
    record_departure,
    record_manager,
    record_suspensions,
)
from server.store.accounts.security_log import write_entries
from server.store.caller import Actor
from server.store.meeting.sessions import GOING_ON
from server.store.rows import fetch_all
from server.store.tables.accounts import (
    ApprovalRow,
    account,
    approval,
    factor,
    one_time_link,
    reset,
)
from server.store.tables.bodies import cell_body
from server.store.tables.meeting import session
from server.store.tables.people import CellRow, MemberRow, RoleRow, cell, member, role

Row = dict[str, Any]
CHUNK = 2000  # rows per SQL statement
PHONE_PLACEHOLDER_LENGTH = 20


@dataclass(frozen=True, slots=True)
class KnownAccount:
    id: str
    phone: str
    name: str
    enrolled: bool  # it has, or once had, a password or a second factor


@dataclass(frozen=True, slots=True)
class Rosters:
    cells: list[CellRow]
    accounts: list[KnownAccount]
    members: list[MemberRow]  # includes former members
    roles: list[RoleRow]  # only the roles that have not ended
    with_content: set[str]  # ids of the cells that have session content


@dataclass(slots=True)
class RosterWrites:
    """The pending writes of a list import: new rows, and changed columns by row id."""

    cells: list[Row] = field(default_factory=list)
    placements: list[Row] = field(default_factory=list)
    accounts: list[Row] = field(default_factory=list)
    members: list[Row] = field(default_factory=list)
    roles: list[Row] = field(default_factory=list)
    proposals: list[ApprovalRow] = field(default_factory=list)
    changed_cells: dict[str, Row] = field(default_factory=dict)
    changed_accounts: dict[str, Row] = field(default_factory=dict)
    changed_members: dict[str, Row] = field(default_factory=dict)
    ended_roles: set[str] = field(default_factory=set)
    withdrawn: set[str] = field(default_factory=set)  # ids of proposals
    unenrolled: set[str] = field(default_factory=set)  # accounts that must still have no password
    readdressed: set[str] = field(default_factory=set)  # accounts whose links end

    def __len__(self) -> int:
        return len(self.members) + len(self.changed_members) + len(self.proposals)


def read_rosters(conn: Connection) -> Rosters:
    is_enrolled = (
        account.c.password_hash.is_not(None)
        | account.c.id.in_(select(factor.c.account_id))
        | account.c.id.in_(select(reset.c.account_id).where(reset.c.approved_at.is_not(None)))
    )
    accounts = select(*account.c["id", "phone", "name"], is_enrolled.label("enrolled"))
    return Rosters(
        fetch_all(conn, CellRow, select(cell).order_by(cell.c.created_at, cell.c.id)),
        fetch_all(conn, KnownAccount, accounts),
        fetch_all(conn, MemberRow, select(member).order_by(member.c.created_at, member.c.id)),
        fetch_all(conn, RoleRow, select(role).where(role.c.ended_at.is_(None))),
        approvals.cells_with_content(conn),
    )


def write_rosters(conn: Connection, writes: RosterWrites, now: datetime) -> None:
    """Writes an import's planned changes to cells, accounts and members.

    Raises Conflict if an account was activated or a phone number taken since the planning.
    """
    for ids in chunks(sorted(writes.unenrolled)):
        query = select(account.c.password_hash).where(account.c.id.in_(ids)).with_for_update()
        if any(conn.scalars(query).all()):
            raise Conflict("list_overtaken")
    try:
        _write(conn, writes, now)
    except IntegrityError:
        raise Conflict("list_overtaken") from None


def _write(conn: Connection, writes: RosterWrites, now: datetime) -> None:
    member_periods.record_changes(conn, writes.changed_members, vietnam_day(now))
    _update_with_phones(conn, account, writes.changed_accounts)
    _update_with_phones(conn, member, writes.changed_members)
    _update(conn, cell, writes.changed_cells)
    _end_roles(conn, writes.ended_roles, now)
    for member_id, values in writes.changed_members.items():
        record_suspensions(conn, member_id, values, now)
        if values.get("left_at"):
            record_departure(conn, member_id, now)
    _end_unused_links(conn, writes.readdressed, now)
    _withdraw_proposals(conn, writes.withdrawn, now)
    _insert_new_rows(conn, writes)
    for member_id, values in writes.changed_members.items():
        if "control" in values and (entry := member_by_id(conn, member_id)):
            record_manager(conn, entry.named_account, now)


def _update_with_phones(conn: Connection, table: Table, changes: Mapping[str, Row]) -> None:
    """Updates the rows of a table whose phone numbers are unique.

    Two rows may swap their numbers, so each changing number is first replaced by a placeholder
    that is taken from the row's id.
    """
    placeholders = {
        row_id: {"phone": row_id[:PHONE_PLACEHOLDER_LENGTH]}
        for row_id, values in changes.items()
        if "phone" in values
    }
    _update(conn, table, placeholders)
    _update(conn, table, changes)


def _end_roles(conn: Connection, role_ids: set[str], now: datetime) -> None:
    _update(conn, role, {role_id: {"ended_at": now} for role_id in role_ids})
    for role_id in role_ids:
        revocations.record(conn, "role", role_id, now)


def _end_unused_links(conn: Connection, account_ids: set[str], now: datetime) -> None:
    for ids in chunks(sorted(account_ids)):
        conditions = one_time_link.c.account_id.in_(ids), one_time_link.c.used_at.is_(None)
        conn.execute(update(one_time_link).where(*conditions).values(used_at=now))


def _withdraw_proposals(conn: Connection, proposal_ids: set[str], now: datetime) -> None:
    for ids in chunks(sorted(proposal_ids)):
        conditions = approval.c.id.in_(ids), approval.c.state == "waiting"
        conn.execute(update(approval).where(*conditions).values(state="replaced", decided_at=now))


def _insert_new_rows(conn: Connection, writes: RosterWrites) -> None:
    for table, rows in (
        (cell, writes.cells),
        (cell_body, writes.placements),
        (account, writes.accounts),
        (member, writes.members),
        (role, writes.roles),
        (approval, [asdict(proposal) for proposal in writes.proposals]),
    ):
        for part in chunks(rows):
            conn.execute(insert(table), part)
    for part in chunks(writes.members):
        member_periods.record_arrivals(conn, part)


def _update(conn: Connection, table: Table, changes: Mapping[str, Row]) -> None:
    """Updates rows by id. Rows that change the same columns share a statement."""
    rows_by_columns = defaultdict[tuple[str, ...], list[Row]](list)
    for row_id, values in changes.items():
        rows_by_columns[tuple(sorted(values))].append({"row_id": row_id, **values})
    for rows in rows_by_columns.values():
        for part in chunks(rows):
            conn.execute(update(table).where(table.c.id == bindparam("row_id")), part)


def chunks[T](items: Sequence[T]) -> Iterator[Sequence[T]]:
    return (items[start : start + CHUNK] for start in range(0, len(items), CHUNK))


def committees_of_cells(conn: Connection) -> set[str]:
    return set(conn.scalars(select(cell.c.committee).distinct()))


def is_session_running(conn: Connection) -> bool:
    query = select(session.c.id).where(session.c.stage.in_(GOING_ON))
    return conn.scalar(query.limit(1)) is not None


def write_audit(
    conn: Connection, actor: Actor, action: str, subjects: Sequence[tuple[str, str | None]]
) -> None:
    common_fields = {"at": actor.now, "account_id": actor.account_id, "action": action}
    common_fields["origin"] = "command" if actor.command else "server"
    for part in chunks(subjects):
        write_entries(
            conn,
            [{**common_fields, "subject": text, "about_id": about_id} for text, about_id in part],
        )
