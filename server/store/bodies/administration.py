"""Queries for what an administrator manages: Party bodies, their cells, and accounts."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from sqlalchemy import CompoundSelect, Connection, bindparam, delete, exists, func, select, update

from server.base.tree import Cell, Tree
from server.store.bodies.tree import OWN_BODY, bodies_of_role, body_of_cell, on_day, tree_on
from server.store.columns import whole_schema
from server.store.rows import KEYS, fetch_all
from server.store.tables.accounts import account, reset, sign_in
from server.store.tables.bodies import body, body_parent, cell_body, tree_change
from server.store.tables.federation import enrolment_code, peer
from server.store.tables.people import member, role

BODY_ADMINISTRATOR = "body_administrator"
ADMINISTRATORS = ("administrator", BODY_ADMINISTRATOR)
STAFF = ("officer", *ADMINISTRATORS)  # the roles that are held in a body, not in a cell
ROLE_BODY = func.coalesce(role.c.body_id, OWN_BODY)
# Prebuilt: every check of who controls an account runs them several times.
_STAFF_ROLES = select(role.c.role, ROLE_BODY).where(
    role.c.account_id == bindparam("account"), role.c.role.in_(STAFF), role.c.ended_at.is_(None)
)
_STAFF = (
    select(account.c.id)
    .join(role, role.c.account_id == account.c.id)
    .where(role.c.role.in_(bindparam("roles", expanding=True)), role.c.ended_at.is_(None))
    .where(ROLE_BODY.in_(KEYS), account.c.disabled.is_(False))
)
_ACTIVE_STAFF = _STAFF.where(account.c.password_hash.is_not(None))


@dataclass(frozen=True, slots=True)
class Managed:
    """The Party bodies that one account administers; empty for a non-administrator."""

    tree: Tree
    whole: bool  # an administrator of the installation
    bodies: frozenset[str]  # those that exist on the day
    ended: frozenset[str]

    def __contains__(self, body_id: str) -> bool:
        return body_id in self.bodies or body_id in self.ended

    @property
    def tops(self) -> list[str]:
        return sorted(id_ for id_ in self.bodies if self.tree.parents.get(id_) not in self.bodies)


def managed_by(conn: Connection, account_id: str | None, day: date) -> Managed:
    """Returns the Party bodies that an account administers; all for None (the command line)."""
    tree = tree_on(conn, day)
    existing_ids = tree.subtree([tree.root])
    if account_id is None or bodies_of_role(conn, account_id, "administrator"):
        return Managed(tree, True, existing_ids, frozenset(tree.bodies) - existing_ids)
    bodies = tree.subtree(bodies_of_role(conn, account_id, BODY_ADMINISTRATOR) & existing_ids)
    last_parent_by_body = last_parents(conn) if bodies else {}
    related_ids = {
        id_
        for id_, parent in last_parent_by_body.items()
        if {tree.heir(id_), tree.heir(parent)} & bodies
    }
    return Managed(tree, False, bodies, frozenset(related_ids - existing_ids))


def last_parents(conn: Connection) -> dict[str, str]:
    query = (
        select(*body_parent.c["body_id", "parent_id"])
        .join(body, body.c.id == body_parent.c.body_id)
        .where(body.c.until.is_not(None), body_parent.c.until.is_(None))
    )
    return {row.body_id: row.parent_id for row in conn.execute(query)}


def manages_cell(conn: Connection, account_id: str | None, cell: Cell, day: date) -> bool:
    return body_of_cell(conn, cell, day) in managed_by(conn, account_id, day)


def staff_roles(conn: Connection, account_id: str) -> list[tuple[str, str]]:
    """Returns (role, body id) for each of the account's officer and administrator roles."""
    rows = conn.execute(_STAFF_ROLES, {"account": account_id})
    return sorted((name, body_id) for name, body_id in rows)


def staff_of(
    conn: Connection, roles: Collection[str], bodies: Collection[str], *, active: bool = False
) -> set[str]:
    """Returns the accounts with these roles in these Party bodies; `active` needs a password."""
    query = _ACTIVE_STAFF if active else _STAFF
    return set(conn.scalars(query, {"roles": list(roles), "keys": list(bodies)}))


def administrators_over(conn: Connection, tree: Tree, body_id: str) -> set[str]:
    """Returns the administrators of the installation, of this body and of those above it."""
    return staff_of(conn, ADMINISTRATORS, tree.chain(body_id))


def has_bodies(conn: Connection) -> bool:
    return conn.scalar(select(body_parent.c.body_id).limit(1)) is not None


def body_name(conn: Connection, body_id: str) -> str:
    return conn.scalar(select(body.c.name).where(body.c.id == body_id)) or ""


@dataclass(frozen=True, slots=True)
class StaffRoleHeld:
    """One role of an officer or an administrator, with its holder."""

    id: str
    role: str
    body_id: str
    account_id: str
    name: str
    phone: str
    has_password: bool
    was_reset: bool
    granted_at: datetime
    last_used_at: datetime | None  # of any sign-in that passed the second factor
    cell_id: str | None  # of a current membership


def staff_in(conn: Connection, bodies: Collection[str]) -> list[StaffRoleHeld]:
    stays = member.c.account_id == account.c.id, member.c.left_at.is_(None)
    home = (
        select(member.c.cell_id).where(*stays).order_by(member.c.control != "manages", member.c.id)
    )
    was_reset = exists().where(reset.c.account_id == account.c.id, reset.c.approved_at.is_not(None))
    last_used = select(func.max(sign_in.c.last_seen_at)).where(
        sign_in.c.account_id == account.c.id, sign_in.c.factor_at.is_not(None)
    )
    query = (
        select(
            *role.c["id", "role", "account_id", "granted_at"],
            *account.c["name", "phone"],
            ROLE_BODY.label("body_id"),
            account.c.password_hash.is_not(None).label("has_password"),
            was_reset.label("was_reset"),
            last_used.scalar_subquery().label("last_used_at"),
            home.limit(1).scalar_subquery().label("cell_id"),
        )
        .join_from(role, account, role.c.account_id == account.c.id)
        .where(role.c.role.in_(STAFF), role.c.ended_at.is_(None), ROLE_BODY.in_(bodies))
        .order_by(role.c.granted_at, role.c.id)
    )
    return fetch_all(conn, StaffRoleHeld, query)


def accounts_within(bodies: Collection[str], day: date) -> CompoundSelect[Any]:
    """Returns a subquery for the members of these bodies' cells, and for their staff."""
    placement = select(cell_body.c.body_id).filter_by(peer_id="", cell_id=member.c.cell_id)
    body_id = func.coalesce(placement.where(on_day(cell_body, day)).scalar_subquery(), OWN_BODY)
    staff = select(role.c.account_id).where(role.c.role.in_(STAFF), ROLE_BODY.in_(bodies))
    account_id = func.coalesce(member.c.account_id, member.c.waiting_account_id)
    return select(account_id).where(body_id.in_(bodies)).union(staff)


def pass_peers_on(conn: Connection, body_id: str, successor_id: str) -> None:
    """Reassigns the cell servers paired with a dissolved Party body to its successor."""
    conn.execute(update(peer).filter_by(body_id=body_id, kind="cell").values(body_id=successor_id))


def is_committee_above(conn: Connection, peer_id: str) -> bool:
    kind: str | None = conn.scalar(select(peer.c.kind).where(peer.c.id == peer_id))
    return kind == "committee"


def body_has_history(conn: Connection, body_id: str) -> bool:
    """Returns whether a body is referenced anywhere beyond its creation and pairing codes."""
    ignored_columns = {body_parent.c.body_id, tree_change.c.body_id, enrolment_code.c.body_id}
    names = ("body_id", "parent_id", "successor_id", "other_id")
    columns = [
        column
        for table in whole_schema().tables.values()
        for column in table.c
        if column.name in names and column not in ignored_columns and table is not role
    ]
    holders = role.join(account, account.c.id == role.c.account_id)
    is_used_role = role.c.ended_at.is_(None) | account.c.password_hash.is_not(None)
    staff_roles = (
        select(role.c.id).select_from(holders).where(role.c.body_id == body_id, is_used_role)
    )
    if conn.scalar(select(staff_roles.exists())):
        return True
    return any(conn.scalar(select(exists().where(column == body_id))) for column in columns)


def delete_body(conn: Connection, body_id: str) -> None:
    for table in (role, tree_change, body_parent, enrolment_code):
        conn.execute(delete(table).where(table.c.body_id == body_id))
    conn.execute(delete(body).where(body.c.id == body_id))
