"""Queries for sign-ins: one row per browser, with only the hash of its token."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Connection, Select, delete, func, insert, select, update

from server.store.accounts.app_devices import UNUSED, forget_revoked
from server.store.rows import fetch_all
from server.store.tables.accounts import SignInRow, app_device, sign_in
from server.store.tables.meeting import session, summons, telephone_code
from server.store.tables.people import member

IDLE = timedelta(hours=12)
USUAL = timedelta(days=7)  # exceeded only after a fresh second factor, or around a session
LONGEST = timedelta(days=14)
LONGEST_BY_FACTOR = timedelta(days=13)  # the last day is left for a session that is about to begin


def create(
    conn: Connection, values: dict[str, Any], now: datetime, lasts: timedelta = IDLE
) -> None:
    """Inserts a sign-in from id, token_hash, account_id, device and optionally how it began."""
    times = {"created_at": now, "last_seen_at": now, "expires_at": now + lasts}
    conn.execute(insert(sign_in).values(**values, **times))


def exists(conn: Connection, sign_in_id: str) -> bool:
    """Returns whether the sign-in was ever created, even if it has ended."""
    return conn.scalar(select(sign_in.c.id).filter_by(id=sign_in_id)) is not None


def account_awaiting_factor(conn: Connection, sign_in_id: str) -> str | None:
    """Returns the sign-in's account, unless a second factor was already given."""
    query = select(sign_in.c.account_id).filter_by(id=sign_in_id, factor_at=None)
    account_id: str | None = conn.scalar(query)
    return account_id


def latest_since(account_id: object, since: object) -> Select[datetime]:
    """Selects when an account last signed in after a time. Each is a value or a column."""
    completed = sign_in.c.factor_at.is_not(None)
    later = sign_in.c.created_at > since
    latest = select(func.max(sign_in.c.created_at))
    return latest.where(sign_in.c.account_id == account_id, completed, later)


def complete(conn: Connection, sign_in_id: str, token_hash: str, now: datetime) -> None:
    """Records the second factor and replaces the token, to prevent session fixation."""
    conn.execute(
        update(sign_in)
        .where(sign_in.c.id == sign_in_id)
        .values(
            token_hash=token_hash,
            factor_at=now,
            provider_factor=False,
            stepped_up_at=now,
        )
    )
    touch(conn, sign_in_id, now)


def complete_by_provider(
    conn: Connection, sign_in_id: str, factor_at: datetime, now: datetime
) -> None:
    """Completes a sign-in with the SSO provider's second factor, without granting step-up."""
    conn.execute(
        update(sign_in)
        .where(sign_in.c.id == sign_in_id)
        .values(factor_at=factor_at, provider_factor=True, expires_at=now + IDLE)
    )


def touch(conn: Connection, sign_in_id: str, now: datetime) -> None:
    """Restarts a sign-in's idle timeout, up to its maximum lifetime."""
    query = select(*sign_in.c["account_id", "created_at", "factor_at", "expires_at"]).filter_by(
        id=sign_in_id
    )
    row = conn.execute(query).first()
    if row is None:
        return
    by_factor = min((row.factor_at or row.created_at) + IDLE, row.created_at + LONGEST_BY_FACTOR)
    limit = max(row.created_at + USUAL, by_factor)
    expires_at = now + IDLE
    if expires_at > limit and not _has_session_near(conn, row.account_id, now):
        expires_at = max(limit, row.expires_at)  # what a session has granted is kept
    values = {"last_seen_at": now, "expires_at": min(expires_at, row.created_at + LONGEST)}
    conn.execute(update(sign_in).filter_by(id=sign_in_id).values(**values))


def _has_session_near(conn: Connection, account_id: str, now: datetime) -> bool:
    """Returns whether the account is summoned to a session that runs, or begins within `IDLE`."""
    begins_at = func.coalesce(session.c.opened_at, session.c.starts_at)
    query = (
        select(session.c.id)
        .join(summons, summons.c.session_id == session.c.id)
        .join(member, member.c.id == summons.c.member_id)
        .where(
            member.c.account_id == account_id,
            session.c.closed_at.is_(None),
            begins_at.between(now - IDLE, now + IDLE),
        )
    )
    return conn.scalar(query.limit(1)) is not None


def record_step_up(conn: Connection, sign_in_id: str, now: datetime) -> None:
    conn.execute(
        update(sign_in)
        .where(sign_in.c.id == sign_in_id)
        .values(factor_at=now, provider_factor=False, stepped_up_at=now)
    )
    touch(conn, sign_in_id, now)


def record_activity(conn: Connection, sign_in_id: str, at: datetime) -> None:
    """Moves an unlocked sign-in's last activity forward."""
    is_older = sign_in.c.active_at.is_(None) | (sign_in.c.active_at < at)
    statement = update(sign_in).filter_by(id=sign_in_id, locked=False)
    conn.execute(statement.where(is_older).values(active_at=at))


def lock(conn: Connection, sign_in_id: str, active_at: datetime | None) -> bool:
    """Locks a sign-in and ends its step-up. Returns False if it was locked or used meanwhile."""
    idle = update(sign_in).filter_by(id=sign_in_id, locked=False, active_at=active_at)
    return conn.execute(idle.values(locked=True, stepped_up_at=None)).rowcount == 1


def unlock(conn: Connection, sign_in_id: str, now: datetime) -> bool:
    """Restarts the idle time of a sign-in that can lock. Returns whether it was locked."""
    own = update(sign_in).filter_by(id=sign_in_id).where(sign_in.c.active_at.is_not(None))
    conn.execute(own.values(active_at=now))
    touch(conn, sign_in_id, now)
    return conn.execute(own.filter_by(locked=True).values(locked=False)).rowcount == 1


def set_challenge(conn: Connection, sign_in_id: str, challenge: str, until: datetime) -> None:
    """Stores a passkey challenge, replacing an earlier one."""
    conn.execute(
        update(sign_in)
        .where(sign_in.c.id == sign_in_id)
        .values(challenge=challenge, challenge_until=until)
    )


def consume_challenge(conn: Connection, sign_in_id: str, now: datetime) -> str | None:
    """Returns the pending challenge and consumes it: it is single-use, even in a race."""
    is_pending = (sign_in.c.id == sign_in_id) & (sign_in.c.challenge_until > now)
    challenge = conn.execute(select(sign_in.c.challenge).where(is_pending)).scalar()
    result = conn.execute(
        update(sign_in)
        .where(sign_in.c.id == sign_in_id, sign_in.c.challenge == challenge)
        .values(challenge=None)
    )
    return challenge if result.rowcount == 1 else None


def list_active(conn: Connection, account_id: str, now: datetime) -> Sequence[SignInRow]:
    """Lists an account's sign-ins, including expired ones with push or offline documents."""
    with_app = select(app_device.c.sign_in_id).where(app_device.c.seen_at > now - UNUSED)
    query = (
        select(sign_in)
        .where(
            sign_in.c.account_id == account_id,
            sign_in.c.revoked_at.is_(None),
            (sign_in.c.expires_at > now) | sign_in.c.id.in_(with_app),
            sign_in.c.factor_at.is_not(None),
        )
        .order_by(sign_in.c.last_seen_at.desc())
    )
    return fetch_all(conn, SignInRow, query)


def revoke(conn: Connection, account_id: str, sign_in_id: str, now: datetime) -> bool:
    """Revokes one of the account's sign-ins. Returns False if there is no such sign-in."""
    result = conn.execute(
        update(sign_in)
        .where(
            sign_in.c.id == sign_in_id,
            sign_in.c.account_id == account_id,
            sign_in.c.revoked_at.is_(None),
        )
        .values(revoked_at=now)
    )
    forget_revoked(conn)
    return result.rowcount == 1


def end(conn: Connection, sign_in_id: str, now: datetime) -> None:
    """Revokes a sign-in at its own browser's request, without checking the account."""
    conn.execute(
        update(sign_in)
        .where(sign_in.c.id == sign_in_id, sign_in.c.revoked_at.is_(None))
        .values(revoked_at=now)
    )
    forget_revoked(conn)


def supersede(conn: Connection, sign_in_id: str, account_id: str, now: datetime) -> None:
    """Ends a browser's previous sign-in; its push registration survives for the same account."""
    own = update(sign_in).filter_by(id=sign_in_id, account_id=account_id)
    # No token has the id as its hash, so a request that is under way cannot prolong it.
    if not conn.execute(own.values(expires_at=now, token_hash=sign_in_id)).rowcount:
        end(conn, sign_in_id, now)


def expire_passkey_alone(conn: Connection, account_id: str, now: datetime) -> None:
    """Ends the account's sign-ins without a password, as `supersede` ends a browser's own."""
    passkey_update = update(sign_in).filter_by(account_id=account_id, passkey_alone=True)
    unexpired_update = passkey_update.where(sign_in.c.expires_at > now)
    conn.execute(unexpired_update.values(expires_at=now, token_hash=sign_in.c.id))


def revoke_all(conn: Connection, account_id: str, now: datetime, but: str | None = None) -> int:
    """Revokes all of an account's sign-ins except `but`, and returns their number.

    It also deletes the account's telephone codes, which any of those sign-ins may have read.
    """
    members = select(member.c.id).filter_by(account_id=account_id)
    conn.execute(delete(telephone_code).where(telephone_code.c.member_id.in_(members)))
    done = conn.execute(
        update(sign_in)
        .where(
            sign_in.c.account_id == account_id,
            sign_in.c.revoked_at.is_(None),
            sign_in.c.id != (but or ""),
        )
        .values(revoked_at=now)
    )
    forget_revoked(conn)
    return done.rowcount
