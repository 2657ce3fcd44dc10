"""Writes roles and sign-ins straight into a database."""

from datetime import datetime, timedelta

from server.base.keys import new_id, token_hash
from server.store.database import Connection
from server.store.tables.accounts import sign_in
from server.store.tables.people import role


def add_role(
    conn: Connection, account_id: str, name: str, now: datetime, **columns: str | None
) -> None:
    row = {"id": new_id(), "account_id": account_id, "role": name, "granted_at": now}
    conn.execute(role.insert().values(row | columns))


def add_sign_in(
    conn: Connection, account_id: str, token: str, now: datetime, lasts: timedelta, **columns: str
) -> None:
    """Inserts a sign-in whose second factor was given at `now`."""
    row = {"account_id": account_id, "token_hash": token_hash(token), "expires_at": now + lasts}
    times = dict.fromkeys(("created_at", "last_seen_at", "factor_at", "stepped_up_at"), now)
    conn.execute(sign_in.insert().values(row | times | columns))
