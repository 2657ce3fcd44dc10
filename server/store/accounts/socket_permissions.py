"""Permission snapshots for open sockets, read for many sign-ins in three queries."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import datetime

from sqlalchemy import Connection, select

from server.store.tables.accounts import account, sign_in
from server.store.tables.people import member, role

BATCH_SIZE = 500  # sign-ins in one query
PermissionSnapshot = tuple[object, ...]


def permission_snapshots(
    conn: Connection, sign_in_ids: Iterable[str], now: datetime
) -> dict[str, PermissionSnapshot]:
    """Returns a snapshot of each active sign-in: token, factor times, roles and memberships.

    Equal snapshots mean unchanged permissions. A revoked, expired or disabled sign-in has none.
    """
    ids = sorted(sign_in_ids)
    snapshots = dict[str, PermissionSnapshot]()
    for start in range(0, len(ids), BATCH_SIZE):
        snapshots |= _snapshots(conn, ids[start : start + BATCH_SIZE], now)
    return snapshots


def _snapshots(conn: Connection, ids: list[str], now: datetime) -> dict[str, PermissionSnapshot]:
    own = (sign_in.c.token_hash, sign_in.c.factor_at, sign_in.c.stepped_up_at)
    active = conn.execute(
        select(sign_in.c.id, sign_in.c.account_id, *own)
        .join(account, account.c.id == sign_in.c.account_id)
        .where(
            sign_in.c.id.in_(ids),
            sign_in.c.revoked_at.is_(None),
            sign_in.c.expires_at > now,
            account.c.disabled.is_(False),
        )
    ).all()
    accounts = sorted({row.account_id for row in active})
    rights = defaultdict[str, set[tuple[str, ...]]](set)
    for account_id, *key in conn.execute(
        select(role.c.account_id, role.c.id).where(
            role.c.account_id.in_(accounts), role.c.ended_at.is_(None)
        )
    ):
        rights[account_id].add(("role", *key))
    for account_id, *key in conn.execute(
        select(member.c.account_id, member.c.id).where(
            member.c.account_id.in_(accounts), member.c.left_at.is_(None)
        )
    ):
        rights[account_id].add(("member", *key))
    return {row.id: (*row[2:], frozenset(rights[row.account_id])) for row in active}
