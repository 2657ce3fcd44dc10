"""Queries for accounts, one-time links, two-person resets and notices."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import CompoundSelect, Connection, bindparam, delete, func, insert, select, update

from server.base.keys import new_id
from server.store import revocations
from server.store.accounts import sign_ins
from server.store.accounts.app_devices import push_notice
from server.store.rows import fetch_all, fetch_first, fetch_one
from server.store.tables.accounts import (
    AccountRow,
    InstallationRow,
    OneTimeLinkRow,
    ResetRow,
    account,
    approval,
    factor,
    installation,
    one_time_link,
    outside_identity,
    reset,
    sign_in,
)
from server.store.tables.messages import NoticeRow, notice
from server.store.tables.people import cell as cell_table
from server.store.tables.people import role

_BY_ID = select(account).where(account.c.id == bindparam("id"))
_NAME = _BY_ID.with_only_columns(account.c.name)


def by_id(conn: Connection, account_id: str) -> AccountRow | None:
    return fetch_first(conn, AccountRow, _BY_ID, {"id": account_id})


def name_of(conn: Connection, account_id: str | None) -> str:
    return conn.scalar(_NAME, {"id": account_id}) or ""


def set_password(conn: Connection, account_id: str, password_hash: str) -> None:
    conn.execute(
        update(account).where(account.c.id == account_id).values(password_hash=password_hash)
    )


def any_with_password_hash(conn: Connection, password_hash: str) -> bool:
    query = select(account.c.id).filter_by(password_hash=password_hash, disabled=False)
    return conn.scalar(query.limit(1)) is not None


def cell_name(conn: Connection, cell_id: str) -> str | None:
    return conn.execute(select(cell_table.c.name).where(cell_table.c.id == cell_id)).scalar()


def count_administrators(conn: Connection) -> int:
    """Returns how many administrators can sign in."""
    query = (
        select(func.count())
        .select_from(role.join(account, account.c.id == role.c.account_id))
        .where(
            role.c.role == "administrator",
            role.c.ended_at.is_(None),
            account.c.password_hash.is_not(None),
            account.c.disabled.is_(False),
        )
    )
    return conn.execute(query).scalar_one()


def leaders_of(conn: Connection, cell_id: str) -> Sequence[str]:
    """Returns the account ids of a cell's secretary and deputies."""
    query = select(role.c.account_id).where(
        role.c.cell_id == cell_id,
        role.c.role.in_(("secretary", "deputy")),
        role.c.ended_at.is_(None),
    )
    return conn.execute(query).scalars().all()


def leaders_phones(conn: Connection, cell_id: str, but: str) -> Sequence[str]:
    """Returns the sign-in numbers of a cell's leaders except one, the secretary's first."""
    query = (
        select(account.c.phone)
        .join(role, role.c.account_id == account.c.id)
        .where(
            role.c.cell_id == cell_id,
            role.c.role.in_(("secretary", "deputy")),
            role.c.ended_at.is_(None),
            account.c.id != but,
        )
        .order_by(role.c.role != "secretary", account.c.phone)
    )
    return conn.scalars(query).all()


def create_link(conn: Connection, values: Mapping[str, Any]) -> None:
    """Stores a one-time link and invalidates all other unused links of the account."""
    end_links(conn, values["account_id"], values["created_at"])
    conn.execute(insert(one_time_link).values(**values))


def end_links(conn: Connection, account_id: str | None, now: datetime) -> None:
    """Invalidates an account's unused one-time links; for None, the initial setup links."""
    conn.execute(
        update(one_time_link)
        .where(one_time_link.c.account_id == account_id, one_time_link.c.used_at.is_(None))
        .values(used_at=now)
    )


def unused_link(conn: Connection, token_hash: str, now: datetime) -> OneTimeLinkRow | None:
    query = select(one_time_link).filter_by(token_hash=token_hash, used_at=None)
    return fetch_first(conn, OneTimeLinkRow, query.where(one_time_link.c.expires_at > now))


def usable_link_of(conn: Connection, account_id: str, now: datetime) -> OneTimeLinkRow | None:
    query = select(one_time_link).filter_by(account_id=account_id, used_at=None)
    return fetch_first(conn, OneTimeLinkRow, query.where(one_time_link.c.expires_at > now))


def use_link(conn: Connection, token_hash: str, now: datetime) -> OneTimeLinkRow | None:
    """Consumes a one-time link and returns it, or None if it is unknown, expired or used."""
    result = conn.execute(
        update(one_time_link)
        .where(
            one_time_link.c.token_hash == token_hash,
            one_time_link.c.used_at.is_(None),
            one_time_link.c.expires_at > now,
        )
        .values(used_at=now)
    )
    if result.rowcount != 1:
        return None
    query = select(one_time_link).where(one_time_link.c.token_hash == token_hash)
    return fetch_one(conn, OneTimeLinkRow, query)


def request_reset(conn: Connection, values: Mapping[str, Any]) -> None:
    conn.execute(insert(reset).values(**values))


def was_reset(conn: Connection, account_id: str) -> bool:
    done = select(reset.c.id).where(
        reset.c.account_id == account_id, reset.c.approved_at.is_not(None)
    )
    return conn.execute(done.limit(1)).first() is not None


@dataclass(frozen=True, slots=True)
class NamedReset(ResetRow):
    """An account reset with the names of the owner, the person who vouched and the approver.

    For a member, the leader who vouches is the requester. For staff, a colleague vouches by
    agreeing to an administrator's request, which the `staff_` fields describe.
    """

    name: str
    secretary_name: str | None
    administrator_name: str | None
    staff_requester_id: str | None
    staff_requester_name: str | None
    staff_requested_at: datetime | None
    signed_in_at: datetime | None  # the owner's latest sign-in after the request


def resets(
    conn: Connection, only: str | None = None, among: CompoundSelect[Any] | None = None
) -> Sequence[NamedReset]:
    """Lists account resets, pending ones first, then newest first. `among` filters accounts."""
    secretary = account.alias()
    administrator = account.alias()
    requester = account.alias()
    staff_request = approval.alias()
    # The colleague's agreement writes the reset, so both have the same person and time.
    staff_request_id = (
        select(func.min(approval.c.id))
        .where(
            approval.c.kind == "reset",
            approval.c.state == "approved",
            approval.c.account_id == reset.c.account_id,
            approval.c.decided_by == reset.c.secretary_id,
            approval.c.decided_at == reset.c.requested_at,
        )
        .correlate(reset)
        .scalar_subquery()
    )
    requested_at = func.coalesce(staff_request.c.asked_at, reset.c.requested_at)
    signed_in = sign_ins.latest_since(reset.c.account_id, requested_at)
    query = (
        select(
            reset,
            account.c.name,
            secretary.c.name.label("secretary_name"),
            administrator.c.name.label("administrator_name"),
            requester.c.id.label("staff_requester_id"),
            requester.c.name.label("staff_requester_name"),
            staff_request.c.asked_at.label("staff_requested_at"),
            signed_in.scalar_subquery().label("signed_in_at"),
        )
        .select_from(
            reset.join(account, account.c.id == reset.c.account_id)
            .outerjoin(secretary, secretary.c.id == reset.c.secretary_id)
            .outerjoin(administrator, administrator.c.id == reset.c.administrator_id)
            .outerjoin(staff_request, staff_request.c.id == staff_request_id)
            .outerjoin(requester, requester.c.id == staff_request.c.asked_by)
        )
        .where(reset.c.secretary_id.is_not(None))  # else a restore has repeated it
        .order_by(reset.c.approved_at.is_not(None), reset.c.requested_at.desc())
        .limit(200)
    )
    query = query.where(reset.c.id == only if only else reset.c.closed_at.is_(None))
    if among is not None:
        query = query.where(reset.c.account_id.in_(among))
    return fetch_all(conn, NamedReset, query)


def close_resets(conn: Connection, account_id: str, now: datetime) -> list[NamedReset]:
    """Closes an account's pending resets, and returns them."""
    pending = update(reset).filter_by(account_id=account_id, approved_at=None, closed_at=None)
    closed_ids = conn.scalars(pending.values(closed_at=now).returning(reset.c.id)).all()
    return [row for reset_id in closed_ids for row in resets(conn, reset_id)]


def approve_reset(conn: Connection, reset_id: str, administrator_id: str, now: datetime) -> bool:
    """Approves a reset. Returns False if it is not pending or the approver requested it."""
    done = conn.execute(
        update(reset)
        .where(
            reset.c.id == reset_id,
            reset.c.approved_at.is_(None),
            reset.c.closed_at.is_(None),
            reset.c.secretary_id != administrator_id,
        )
        .values(administrator_id=administrator_id, approved_at=now)
    )
    return done.rowcount == 1


def administrator_ids(conn: Connection) -> Sequence[str]:
    query = select(role.c.account_id).where(
        role.c.role == "administrator", role.c.ended_at.is_(None)
    )
    return conn.execute(query.distinct().order_by(role.c.account_id)).scalars().all()


def role_holders(conn: Connection, roles: Collection[str] | None = None) -> Sequence[AccountRow]:
    """Returns the enabled accounts that hold one of these roles, or by default any role."""
    holder_ids = select(role.c.account_id).where(role.c.ended_at.is_(None))
    if roles is not None:
        holder_ids = holder_ids.where(role.c.role.in_(roles))
    query = select(account).where(account.c.id.in_(holder_ids), account.c.disabled.is_(False))
    return fetch_all(conn, AccountRow, query.order_by(account.c.phone))


def notify(conn: Connection, notices: list[dict[str, Any]], *, push: bool = True) -> None:
    """Inserts notices (id, account_id, code, params, created_at) and optionally pushes them."""
    if notices:
        conn.execute(insert(notice), notices)
    if notices and push:
        push_notice(conn, [row["account_id"] for row in notices], notices[0]["created_at"])


def replace_notices(
    conn: Connection,
    code: str,
    account_ids: Sequence[str],
    params: dict[str, Any],
    now: datetime,
    *,
    push: bool = True,
) -> None:
    """Sends each account a notice, deleting its earlier notices with the same code."""
    conn.execute(delete(notice).filter_by(code=code).where(notice.c.account_id.in_(account_ids)))
    common_values = {"code": code, "params": params, "created_at": now}
    notify(
        conn,
        [{"id": new_id(), "account_id": id_, **common_values} for id_ in account_ids],
        push=push,
    )


def unseen_notices(conn: Connection, account_id: str) -> Sequence[NoticeRow]:
    query = (
        select(notice)
        .where(notice.c.account_id == account_id, notice.c.seen_at.is_(None))
        .order_by(notice.c.created_at)
    )
    return fetch_all(conn, NoticeRow, query)


def seen_notices(conn: Connection, account_id: str, limit: int) -> Sequence[NoticeRow]:
    """Returns the notices that the account has read, newest first."""
    query = select(notice).filter_by(account_id=account_id).where(notice.c.seen_at.is_not(None))
    return fetch_all(conn, NoticeRow, query.order_by(notice.c.created_at.desc()).limit(limit))


def mark_notices_seen(
    conn: Connection, account_id: str, notice_ids: Sequence[str], now: datetime
) -> None:
    conn.execute(
        update(notice)
        .where(
            notice.c.account_id == account_id,
            notice.c.id.in_(notice_ids),
            notice.c.seen_at.is_(None),
        )
        .values(seen_at=now)
    )


def close_request_notices(conn: Connection, code: str, request_id: str, now: datetime) -> None:
    """Marks as read, for everybody, the notices that ask to decide a request that is now over."""
    unread = update(notice).filter_by(code=code, seen_at=None).values(seen_at=now)
    conn.execute(unread.where(notice.c.params["request"].as_string() == request_id))


def outdate_notices(
    conn: Connection, account_id: str, code: str, new_code: str, now: datetime
) -> None:
    """Rewords an account's notices that are no longer true, and marks them as read."""
    statement = update(notice).filter_by(account_id=account_id, code=code)
    conn.execute(statement.filter_by(seen_at=None).values(seen_at=now))
    conn.execute(statement.values(code=new_code))


def drop_unseen_notices(conn: Connection, session_id: str, codes: Sequence[str]) -> None:
    """Deletes the unread notices about that session, which a newer one replaces."""
    conn.execute(
        delete(notice).where(
            notice.c.code.in_(codes),
            notice.c.params["session"].as_string() == session_id,
            notice.c.seen_at.is_(None),
        )
    )


def installation_id(conn: Connection) -> str | None:
    """Returns the installation's id. Also works on the schema of an earlier release."""
    return conn.execute(select(installation.c.id)).scalar()


def installation_row(conn: Connection) -> InstallationRow | None:
    return fetch_first(conn, InstallationRow, select(installation))


def forget_secrets(conn: Connection, now: datetime) -> None:
    """Revokes all passwords, second factors, sign-ins, SSO identities and one-time links."""
    conn.execute(update(account).values(password_hash=None))
    conn.execute(outside_identity.delete())
    for table in (factor, sign_in):
        conn.execute(update(table).where(table.c.revoked_at.is_(None)).values(revoked_at=now))
    is_unused = one_time_link.c.used_at.is_(None)
    conn.execute(update(one_time_link).where(is_unused).values(used_at=now))


def create_installation(conn: Connection, values: Mapping[str, Any]) -> None:
    conn.execute(insert(installation).values(**values))


def change_password(conn: Connection, account_id: str, password_hash: str, now: datetime) -> None:
    revocations.record(conn, "password", account_id, now)
    set_password(conn, account_id, password_hash)


def clear_password(conn: Connection, account_id: str, now: datetime) -> None:
    revocations.record(conn, "reset", account_id, now)
    conn.execute(update(account).where(account.c.id == account_id).values(password_hash=None))
