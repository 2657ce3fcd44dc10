"""Queries for requests that need a second person's approval, and for possible approvers."""

from collections.abc import Collection
from dataclasses import asdict
from datetime import datetime
from typing import Any

from sqlalchemy import (
    CompoundSelect,
    Connection,
    Select,
    bindparam,
    exists,
    func,
    insert,
    or_,
    select,
    update,
)

from server.store.accounts.accounts import close_request_notices
from server.store.bodies.administration import ADMINISTRATORS
from server.store.columns import tables_tagged
from server.store.rows import KEYS, fetch_all
from server.store.tables.accounts import (
    ApprovalRow,
    ApprovalState,
    account,
    approval,
    one_time_link,
    reset,
)
from server.store.tables.meeting import session, summons
from server.store.tables.oversight import inbox
from server.store.tables.people import member, role
from voting.kinds import REHEARSAL


def create(conn: Connection, row: ApprovalRow) -> None:
    conn.execute(insert(approval).values(**asdict(row)))


def find(conn: Connection, **having: str) -> list[ApprovalRow]:
    """Returns the approval requests with these column values, oldest first."""
    query = select(approval).filter_by(**having).order_by(approval.c.asked_at)
    return fetch_all(conn, ApprovalRow, query)


def waiting_near(conn: Connection, account_id: str, most_own: int) -> list[ApprovalRow]:
    """Returns the pending approval requests that may concern an account, oldest first.

    These are its own latest, those of its cells or of no cell, and requests to link an account of
    its cells (for an administrator, any account) to a roster.
    """
    waiting = select(approval).filter_by(state="waiting")
    cells = select(member.c.cell_id).where(member.c.account_id == account_id)
    own_requests = waiting.filter_by(asked_by=account_id).order_by(
        approval.c.asked_at.desc(), approval.c.id
    )
    linked_account_id = func.coalesce(member.c.account_id, member.c.waiting_account_id)
    of_cells = approval.c.account_id.in_(
        select(linked_account_id).where(member.c.cell_id.in_(cells))
    )
    administers = exists().where(role.c.account_id == account_id, role.c.role.in_(ADMINISTRATORS))
    concerns = or_(of_cells, administers, approval.c.account_id == account_id)
    joining = approval.c.kind.in_(("consent", "confirm")) & concerns
    nearby_requests = waiting.where(
        (approval.c.cell_id == "") | approval.c.cell_id.in_(cells) | joining
    )
    rows = [
        *fetch_all(conn, ApprovalRow, nearby_requests),
        *fetch_all(conn, ApprovalRow, own_requests.limit(most_own)),
    ]
    return sorted({row.id: row for row in rows}.values(), key=lambda row: row.asked_at)


def settle(
    conn: Connection, approval_id: str, state: ApprovalState, by: str | None, now: datetime
) -> bool:
    """Records the outcome of an approval request. Returns False if no longer pending."""
    close_request_notices(conn, "approval_asked", approval_id, now)
    query = update(approval).filter_by(id=approval_id, state="waiting")
    return conn.execute(query.values(state=state, decided_by=by, decided_at=now)).rowcount == 1


def _with_password(account_ids: Select[Any]) -> Select[Any]:
    usable = account.c.password_hash.is_not(None), account.c.disabled.is_(False)
    return select(account.c.id).where(account.c.id.in_(account_ids), *usable)


_HOLDERS = select(role.c.account_id).where(role.c.role.in_(KEYS), role.c.ended_at.is_(None))
_ACTIVE_IN_CELL = _with_password(_HOLDERS.where(role.c.cell_id == bindparam("cell")))
_ACTIVE_WITHOUT_CELL = _with_password(_HOLDERS.where(role.c.cell_id.is_(None)))


def active_holders(conn: Connection, roles: Collection[str], cell_id: str | None) -> set[str]:
    """Returns the enabled accounts with a password that hold one of the roles in the cell."""
    query = _ACTIVE_WITHOUT_CELL if cell_id is None else _ACTIVE_IN_CELL
    return set(conn.scalars(query, {"keys": list(roles), "cell": cell_id}))


def active_members(conn: Connection, cell_id: str) -> set[str]:
    """Returns the accounts of a cell's members who have a password and were ever sent a session's
    summons.
    """
    was_summoned = exists().where(
        summons.c.member_id == member.c.id, summons.c.sent_at.is_not(None)
    )
    member_conditions = member.c.cell_id == cell_id, member.c.left_at.is_(None), was_summoned
    return set(conn.scalars(_with_password(select(member.c.account_id).where(*member_conditions))))


def link_giver_ids(account_ids: Collection[str]) -> CompoundSelect[Any]:
    """Selects everybody who may have held a link that sets one of these accounts' passwords.

    The code of a recovery may have come from a browser of either person, so its approver counts.
    """
    issuers = select(one_time_link.c.given_by).where(one_time_link.c.account_id.in_(account_ids))
    recovery_conditions = reset.c.account_id.in_(account_ids), reset.c.verified_by != ""
    return issuers.union(select(reset.c.administrator_id).where(*recovery_conditions))


def link_issuers(conn: Connection, account_ids: Collection[str], cell_id: str) -> dict[str, bool]:
    """Maps each issuer of these accounts' password links to whether they were ever an
    administrator.

    The cell's current and former leaders are omitted unless they were administrators too.
    """
    issuers = link_giver_ids(account_ids)
    roles = conn.execute(select(role).where(role.c.account_id.in_(issuers))).all()
    administrators = {row.account_id for row in roles if row.role in ADMINISTRATORS}
    leaders = {row.account_id for row in roles if row.cell_id == cell_id} - administrators
    return {id_: id_ in administrators for id_ in {row.account_id for row in roles} - leaders}


def last_link_issuer(conn: Connection, account_id: str) -> str | None:
    """Returns who issued the account's latest link. A password that it has came from that link."""
    links = select(one_time_link.c.given_by).filter_by(account_id=account_id)
    issuer_id: str | None = conn.scalar(links.order_by(one_time_link.c.created_at.desc()).limit(1))
    return issuer_id


def ever_held_office(conn: Connection, account_id: str) -> bool:
    offices = select(role.c.id).where(role.c.account_id == account_id, role.c.cell_id.is_not(None))
    return conn.scalar(offices.limit(1)) is not None


def was_member(conn: Connection, account_id: str, cell_id: str) -> bool:
    closed = (member.c.waiting_account_id == account_id) & (member.c.control != "asked")
    of_account = (member.c.account_id == account_id) | closed
    entries = select(member.c.id).where(member.c.cell_id == cell_id, of_account)
    return conn.execute(entries.limit(1)).first() is not None


def reset_was_requested(conn: Connection, account_id: str) -> bool:
    """Returns whether a reset of the account's credentials was ever requested."""
    requests = select(reset.c.id).filter_by(account_id=account_id)
    return conn.execute(requests.limit(1)).first() is not None


def count_sessions(conn: Connection, cell_id: str) -> int:
    """Counts a cell's convened sessions, excluding drafts and rehearsals."""
    convened_conditions = session.c.cell_id == cell_id, session.c.stage.not_in(("draft", REHEARSAL))
    return conn.execute(select(func.count()).where(*convened_conditions)).scalar_one()


def cells_with_private_entries(conn: Connection, **members_having: str) -> set[str]:
    """Returns the cells where a matching member, even a former one, has private records."""
    has_private_entries = or_(
        *(exists().where(table.c.member_id == member.c.id) for table in tables_tagged("private"))
    )
    query = select(member.c.cell_id).filter_by(**members_having).where(has_private_entries)
    return set(conn.execute(query.distinct()).scalars())


def cells_with_content(conn: Connection) -> set[str]:
    """Returns the ids of cells that have a convened session or members' private records."""
    convened_cells = select(session.c.cell_id).where(session.c.stage.not_in(("draft", REHEARSAL)))
    return {*conn.scalars(convened_cells.distinct()), *cells_with_private_entries(conn)}


def has_content(conn: Connection, cell_id: str) -> bool:
    return bool(count_sessions(conn, cell_id) or cells_with_private_entries(conn, cell_id=cell_id))


def has_reports(conn: Connection) -> bool:
    return conn.execute(select(inbox.c.session_id).limit(1)).first() is not None
