"""Queries for personal signing keys."""

from sqlalchemy import Connection, delete, select

from server.documents.signatures.tables import SigningKeyRow, signing_key
from server.store.rows import fetch_first, insert_if_absent


def key_of(conn: Connection, account_id: str) -> SigningKeyRow | None:
    return fetch_first(conn, SigningKeyRow, select(signing_key).filter_by(account_id=account_id))


def put_key(conn: Connection, account_id: str, certificate: bytes, locked: bytes) -> None:
    """Stores an account's personal signing key, replacing the previous one."""
    conn.execute(delete(signing_key).filter_by(account_id=account_id))
    values = {"account_id": account_id, "certificate": certificate, "locked": locked}
    insert_if_absent(conn, signing_key, values)
