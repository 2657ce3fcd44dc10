"""Replay protection: the nonces of signed requests from other installations."""

from datetime import datetime

from sqlalchemy import Connection, delete

from server.store.inserting import insert_if_absent
from server.store.tables.federation import peer_nonce


def remember_nonce(conn: Connection, peer_id: str, nonce: str, now: datetime) -> bool:
    """Records a peer request's nonce. Returns False if it was already used."""
    return insert_if_absent(conn, peer_nonce, {"peer_id": peer_id, "nonce": nonce, "at": now})


def forget_nonces(conn: Connection, before: datetime) -> None:
    conn.execute(delete(peer_nonce).where(peer_nonce.c.at < before))
