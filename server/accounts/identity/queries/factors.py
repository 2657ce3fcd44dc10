"""Queries for second factors. Advancing its counter makes a code single-use."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, bindparam, func, insert, select, update

from server.accounts.identity.tables import PasskeyRow, passkey
from server.store import revocations
from server.store.accounts import accounts
from server.store.rows import fetch_all, fetch_first
from server.store.tables.accounts import FactorRow, factor, recovery_code

_CONFIRMED = (
    select(factor)
    .where(
        factor.c.account_id == bindparam("account"),
        factor.c.confirmed_at.is_not(None),
        factor.c.revoked_at.is_(None),
    )
    .order_by(factor.c.created_at, factor.c.id)
)


def confirmed(conn: Connection, account_id: str) -> Sequence[FactorRow]:
    """Returns the account's confirmed, unrevoked second factors, oldest first."""
    return fetch_all(conn, FactorRow, _CONFIRMED, {"account": account_id})


def pending(conn: Connection, account_id: str, kind: str) -> FactorRow | None:
    """Returns the account's newest unconfirmed second factor of this kind."""
    query = (
        select(factor)
        .where(
            factor.c.account_id == account_id,
            factor.c.kind == kind,
            factor.c.confirmed_at.is_(None),
            factor.c.revoked_at.is_(None),
        )
        .order_by(factor.c.created_at.desc())
        .limit(1)
    )
    return fetch_first(conn, FactorRow, query)


def create(conn: Connection, values: dict[str, Any]) -> None:
    conn.execute(insert(factor).values(**values))


def confirm(conn: Connection, factor_id: str, counter: int, now: datetime) -> bool:
    """Makes a pending factor usable; False when another request did it first."""
    update_result = conn.execute(
        update(factor)
        .where(factor.c.id == factor_id, factor.c.confirmed_at.is_(None))
        .values(confirmed_at=now, counter=counter)
    )
    return update_result.rowcount == 1


def use_counter(conn: Connection, factor_id: str, counter: int) -> bool:
    """Marks this one-time code and all earlier ones as used. Returns False if it already was."""
    update_result = conn.execute(
        update(factor)
        .where(factor.c.id == factor_id, factor.c.counter < counter, factor.c.revoked_at.is_(None))
        .values(counter=counter)
    )
    return update_result.rowcount == 1


def revoke(conn: Connection, account_id: str, now: datetime, kind: str | None = None) -> None:
    """Revokes all of an account's second factors, or those of one kind."""
    query = select(factor.c.id).filter_by(account_id=account_id, revoked_at=None)
    if kind:
        query = query.where(factor.c.kind == kind)
    for factor_id in conn.scalars(query).all():
        revoke_one(conn, factor_id, now)


def drop_pending(conn: Connection, account_id: str, kind: str, now: datetime) -> None:
    conn.execute(
        update(factor)
        .where(
            factor.c.account_id == account_id,
            factor.c.kind == kind,
            factor.c.confirmed_at.is_(None),
            factor.c.revoked_at.is_(None),
        )
        .values(revoked_at=now)
    )


def add_recovery_codes(conn: Connection, factor_id: str, codes: list[tuple[str, str]]) -> None:
    """Stores recovery codes, given as (id, hash) pairs."""
    rows = [{"id": i, "factor_id": factor_id, "code_hash": h} for i, h in codes]
    conn.execute(insert(recovery_code), rows)


def use_recovery_code(conn: Connection, factor_id: str, code_hash: str, now: datetime) -> bool:
    # Two statements, because SQLite before 3.35 has no RETURNING.
    code = {"factor_id": factor_id, "code_hash": code_hash}
    unused_code_update = update(recovery_code).filter_by(**code, used_at=None)
    if not conn.execute(unused_code_update.values(used_at=now)).rowcount:
        return False
    for code_id in conn.scalars(select(recovery_code.c.id).filter_by(**code)).all():
        revocations.record(conn, "recovery_code", code_id, now)
    return True


def recovery_codes_left(conn: Connection, factor_id: str) -> int:
    query = select(func.count()).where(
        recovery_code.c.factor_id == factor_id, recovery_code.c.used_at.is_(None)
    )
    return conn.execute(query).scalar_one()


@dataclass(frozen=True, slots=True)
class AccountPasskey(PasskeyRow):
    id: str
    account_id: str
    label: str


def passkeys(conn: Connection, account_id: str) -> Sequence[AccountPasskey]:
    """Returns the account's unrevoked passkeys with their public keys."""
    query = (
        select(passkey, factor.c.id, factor.c.account_id, factor.c.label)
        .join(factor, factor.c.id == passkey.c.factor_id)
        .where(factor.c.account_id == account_id, factor.c.revoked_at.is_(None))
        .order_by(factor.c.created_at, factor.c.id)
    )
    return fetch_all(conn, AccountPasskey, query)


def passkey_owner(conn: Connection, credential_id: str) -> str | None:
    """Returns the account that registered this credential, even if it was revoked since."""
    query = select(factor.c.account_id).join(passkey, factor.c.id == passkey.c.factor_id)
    account_id: str | None = conn.scalar(query.where(passkey.c.credential_id == credential_id))
    return account_id


def create_passkey(conn: Connection, values: dict[str, Any]) -> None:
    conn.execute(insert(passkey).values(**values))


def advance_passkey_counter(conn: Connection, factor_id: str, counter: int) -> bool:
    """Advances a passkey's counter; False suggests a clone. Synced passkeys always send 0."""
    is_counter_valid = passkey.c.counter < counter if counter else passkey.c.counter == 0
    done = conn.execute(
        update(passkey)
        .where(passkey.c.factor_id == factor_id, is_counter_valid)
        .values(counter=counter)
    )
    return done.rowcount == 1


def rename(conn: Connection, account_id: str, factor_id: str, label: str) -> bool:
    done = conn.execute(
        update(factor)
        .where(
            factor.c.id == factor_id,
            factor.c.account_id == account_id,
            factor.c.confirmed_at.is_not(None),
            factor.c.revoked_at.is_(None),
        )
        .values(label=label)
    )
    return done.rowcount == 1


def revoke_one(conn: Connection, factor_id: str, now: datetime) -> None:
    conn.execute(update(factor).where(factor.c.id == factor_id).values(revoked_at=now))
    revocations.record(conn, "factor", factor_id, now)
    card_owner = conn.scalar(select(factor.c.account_id).filter_by(id=factor_id, kind="card"))
    if card_owner:
        accounts.outdate_notices(conn, card_owner, "given_card", "lapsed_card", now)
