"""Queries for cells, members, roles, authorisations and the audit log."""

import json
from collections.abc import Collection, Iterable, Sequence
from dataclasses import asdict, dataclass
from datetime import date, datetime
from typing import Literal

from sqlalchemy import (
    Connection,
    Label,
    bindparam,
    case,
    delete,
    exists,
    func,
    insert,
    select,
    update,
)

from server.base.names import stored_phone_forms
from server.store import key_values, revocations
from server.store.accounts import member_periods
from server.store.columns import tables_tagged
from server.store.rows import KEYS, Values, fetch_all, fetch_first, is_referenced
from server.store.tables.accounts import (
    AccountRow,
    account,
    audit,
    factor,
    one_time_link,
    recovery_code,
)
from server.store.tables.federation import dispatch
from server.store.tables.messages import notice
from server.store.tables.people import (
    AuthorisationRow,
    CellRow,
    MemberRow,
    RoleRow,
    authorisation,
    cell,
    member,
    role,
)

CURRENT = member.c.left_at.is_(None)
SUSPENSIONS: tuple[Literal["suspended", "detained"], ...] = ("suspended", "detained")
MANAGER_LOST = "manager_lost/"  # key prefix; an account's id follows
_OWN = CURRENT & (member.c.temporary != "here")


@dataclass(frozen=True, slots=True)
class CountedCell(CellRow):
    official: int
    probationary: int


def _count_of(kind: str) -> Label[int]:
    return func.coalesce(func.sum(case((member.c.kind == kind, 1), else_=0)), 0).label(kind)


# Prebuilt, like the others here: most requests run them, and building costs more than running.
_CELLS = (
    select(cell, _count_of("official"), _count_of("probationary"))
    .select_from(cell.outerjoin(member, (member.c.cell_id == cell.c.id) & _OWN))
    .group_by(cell.c.id)
)
_CELLS_BY_ID = _CELLS.where(cell.c.id.in_(KEYS))


def cells(conn: Connection, only: Iterable[str] | None = None) -> Sequence[CountedCell]:
    if only is None:
        return fetch_all(conn, CountedCell, _CELLS)
    return fetch_all(conn, CountedCell, _CELLS_BY_ID, {"keys": list(only)})


def cell_by_id(conn: Connection, cell_id: str) -> CountedCell | None:
    rows = cells(conn, [cell_id])
    return rows[0] if rows else None


def lock_cell(conn: Connection, cell_id: str) -> None:
    conn.execute(select(cell.c.id).where(cell.c.id == cell_id).with_for_update())


def cell_named(conn: Connection, name: str) -> str | None:
    return conn.execute(select(cell.c.id).where(cell.c.name == name)).scalar()


def create_cell(conn: Connection, values: Values) -> None:
    conn.execute(insert(cell).values(**values))


def change_cell(conn: Connection, cell_id: str, values: Values) -> None:
    conn.execute(update(cell).where(cell.c.id == cell_id).values(**values))


def cell_has_history(conn: Connection, cell_id: str) -> bool:
    """Whether the cell has ever had members, sessions, permits or committee messages."""
    has_messages = conn.scalar(select(exists().where(dispatch.c.cell_id == cell_id)))
    return has_messages or is_referenced(conn, cell, cell_id)


def delete_cell(conn: Connection, cell_id: str) -> None:
    conn.execute(delete(cell).where(cell.c.id == cell_id))


@dataclass(frozen=True, slots=True)
class MemberWithFactor(MemberRow):
    has_factor: bool  # a confirmed second factor other than recovery codes


_HAS_FACTOR = exists().where(
    factor.c.account_id == member.c.account_id,
    factor.c.confirmed_at.is_not(None),
    factor.c.revoked_at.is_(None),
    factor.c.kind != "recovery",
)
_MEMBERS = select(member, _HAS_FACTOR.label("has_factor")).order_by(
    member.c.created_at, member.c.id
)
_MEMBER = _MEMBERS.where(member.c.id == bindparam("id"))
_MEMBERS_OF_CELL = _MEMBERS.where(member.c.cell_id == bindparam("cell"))
_CURRENT_MEMBERS = _MEMBERS_OF_CELL.where(CURRENT)


def members(conn: Connection, cell_id: str) -> Sequence[MemberWithFactor]:
    """Returns every member the cell ever had, former ones too."""
    return fetch_all(conn, MemberWithFactor, _MEMBERS_OF_CELL, {"cell": cell_id})


def current_members(conn: Connection, cell_id: str) -> Sequence[MemberWithFactor]:
    return fetch_all(conn, MemberWithFactor, _CURRENT_MEMBERS, {"cell": cell_id})


def member_by_id(conn: Connection, member_id: str) -> MemberWithFactor | None:
    return fetch_first(conn, MemberWithFactor, _MEMBER, {"id": member_id})


def member_by_phone(conn: Connection, cell_id: str, phone: str) -> MemberWithFactor | None:
    has_phone = member.c.phone.in_(stored_phone_forms(phone))
    query = _MEMBERS_OF_CELL.where(has_phone).order_by(member.c.phone != phone)
    return fetch_first(conn, MemberWithFactor, query, {"cell": cell_id})


def create_member(conn: Connection, values: Values, day: date | None = None) -> None:
    """Adds a member. `day` is when they joined the cell, if that is known."""
    conn.execute(insert(member).values(**values))
    member_periods.record_arrivals(conn, [values], day)


def change_member(
    conn: Connection, member_id: str, values: Values, day: date | None = None
) -> None:
    """Updates a member. A change of standing or a return needs the `day` from which it counts."""
    member_periods.record_changes(conn, {member_id: values}, day)
    conn.execute(update(member).where(member.c.id == member_id).values(**values))


def record_departure(conn: Connection, member_id: str, now: datetime) -> None:
    """Records that a member's access is revoked. Call it after they left or were deleted."""
    row = member_by_id(conn, member_id)
    detail = {"day": str(row.left_at), "reason": row.left_reason} if row else {}
    revocations.record(conn, "member", member_id, now, **detail)


def record_suspensions(
    conn: Connection, member_id: str, changed: Collection[str], now: datetime
) -> None:
    """Logs a member's suspension and detention for the peers, if among the `changed` fields."""
    for field in SUSPENSIONS:
        if field in changed:
            timeline = member_periods.history_of(conn, member_id).stored(field)
            detail = {"value": timeline.current, "ended": json.dumps(timeline.ended, default=str)}
            revocations.record_state(conn, field, member_id, now, **detail)


def record_manager(conn: Connection, account_id: str, now: datetime) -> None:
    """Logs for the peers which roster entry manages an account. Call it after that has changed."""
    names_account = (member.c.account_id == account_id) | (
        member.c.waiting_account_id == account_id
    )
    manager = conn.scalar(select(member.c.id).filter_by(control="manages").where(names_account))
    revocations.record_state(conn, "manager", account_id, now, member=manager or "")
    key_values.forget(conn, MANAGER_LOST + account_id)


def member_has_history(conn: Connection, row: MemberRow) -> bool:
    """Returns whether other records refer to the member, or their account has been used."""
    if is_referenced(conn, member, row.id, tables_tagged("deleted_with_member")):
        return True
    if row.account_id is None:
        return False
    used = select(
        exists().where(account.c.id == row.account_id, account.c.password_hash.is_not(None))
        | exists().where(audit.c.account_id == row.account_id)
        | exists().where(member.c.account_id == row.account_id, member.c.id != row.id)
        | exists().where(member.c.waiting_account_id == row.account_id)
    )
    deleted_with_it = (member, factor, notice, one_time_link)
    return conn.scalar(used) or is_referenced(conn, account, row.account_id, deleted_with_it)


def delete_member(conn: Connection, row: MemberRow) -> None:
    """Deletes a member without history, with their account, invitation and recovery codes."""
    for table in tables_tagged("deleted_with_member"):
        conn.execute(delete(table).where(table.c.member_id == row.id))
    conn.execute(delete(member).where(member.c.id == row.id))
    if row.account_id is None:
        return
    factors = select(factor.c.id).where(factor.c.account_id == row.account_id)
    conn.execute(delete(recovery_code).where(recovery_code.c.factor_id.in_(factors)))
    for table in (factor, notice, one_time_link):
        conn.execute(delete(table).where(table.c.account_id == row.account_id))
    conn.execute(delete(account).where(account.c.id == row.account_id))


def members_of_account(conn: Connection, account_id: str) -> Sequence[MemberRow]:
    """Returns an account's current memberships in all cells."""
    query = select(member).where(member.c.account_id == account_id, CURRENT)
    return fetch_all(conn, MemberRow, query)


_BY_PHONE = (
    select(account).where(account.c.phone.in_(KEYS)).order_by(account.c.phone != bindparam("typed"))
)


def account_by_phone(conn: Connection, phone: str) -> AccountRow | None:
    forms = list(stored_phone_forms(phone))
    return fetch_first(conn, AccountRow, _BY_PHONE, {"keys": forms, "typed": phone})


def create_account(conn: Connection, account_id: str, phone: str, name: str, now: datetime) -> None:
    """Creates an account without a password, to be activated with a one-time link."""
    values = {"id": account_id, "phone": phone, "name": name, "created_at": now}
    conn.execute(insert(account).values(**values))


def change_account(conn: Connection, account_id: str, phone: str, name: str) -> None:
    conn.execute(update(account).where(account.c.id == account_id).values(phone=phone, name=name))


_ROLES = (
    select(role)
    .where(role.c.account_id.in_(KEYS), role.c.ended_at.is_(None))
    .order_by(role.c.granted_at)
)


def roles_of(conn: Connection, account_ids: Iterable[str]) -> Sequence[RoleRow]:
    """Returns the current roles of these accounts, oldest first."""
    return fetch_all(conn, RoleRow, _ROLES, {"keys": list(account_ids)})


def roles_in_body(conn: Connection, body_id: str) -> list[RoleRow]:
    """Returns the current roles in a Party body other than the installation's top one."""
    query = select(role).where(role.c.body_id == body_id, role.c.ended_at.is_(None))
    return fetch_all(conn, RoleRow, query.order_by(role.c.granted_at))


@dataclass(frozen=True, slots=True)
class RoleHolder:
    id: str  # of the account
    name: str


def holders(conn: Connection, name: str, cell_id: str | None) -> Sequence[RoleHolder]:
    """Returns the current holders of a role in a cell, or in the installation for None."""
    query = (
        select(account.c.id, account.c.name)
        .join(role, role.c.account_id == account.c.id)
        .where(role.c.role == name, role.c.ended_at.is_(None), account.c.disabled.is_(False))
        .where(role.c.cell_id.is_(None) if cell_id is None else role.c.cell_id == cell_id)
        .order_by(role.c.granted_at)
    )
    return fetch_all(conn, RoleHolder, query)


def grant_role(conn: Connection, values: Values) -> None:
    conn.execute(insert(role).values(**values))


def move_role(conn: Connection, role_id: str, body_id: str) -> None:
    """Moves a role to another Party body, keeping its id so a restore does not revoke it."""
    conn.execute(update(role).where(role.c.id == role_id).values(body_id=body_id))


def end_role(conn: Connection, role_id: str, now: datetime) -> None:
    conn.execute(update(role).where(role.c.id == role_id).values(ended_at=now))
    revocations.record(conn, "role", role_id, now)


def authorisations(conn: Connection, cell_id: str) -> Sequence[AuthorisationRow]:
    """Returns a cell's authorisations to meet online, newest first."""
    query = select(authorisation).where(authorisation.c.cell_id == cell_id)
    order = (authorisation.c.date.desc(), authorisation.c.created_at.desc())
    return fetch_all(conn, AuthorisationRow, query.order_by(*order))


def create_authorisation(conn: Connection, row: AuthorisationRow) -> None:
    conn.execute(insert(authorisation).values(**asdict(row)))
