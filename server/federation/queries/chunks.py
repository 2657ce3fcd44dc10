"""Queries for the chunks of files that other installations upload."""

from datetime import datetime

from sqlalchemy import Connection, delete, insert, select

from server.federation.tables import parcel_piece as piece


def chunk_indexes(conn: Connection, peer_id: str, sha256: str) -> list[int]:
    query = select(piece.c.place).filter_by(peer_id=peer_id, sha256=sha256)
    return list(conn.execute(query.order_by(piece.c.place)).scalars())


def put(
    conn: Connection, peer_id: str, sha256: str, place: int, data: bytes, now: datetime, most: int
) -> None:
    """Stores a chunk. If the sender has `most` chunks here, its oldest file is evicted."""
    query = select(piece.c.sha256).filter_by(peer_id=peer_id).order_by(piece.c.received_at)
    stored = conn.execute(query).scalars().all()
    if len(stored) >= most:
        drop(conn, peer_id, next(digest for digest in stored if digest != sha256))
    key = {"peer_id": peer_id, "sha256": sha256, "place": place}
    conn.execute(delete(piece).filter_by(**key))
    conn.execute(insert(piece).values(**key, data=data, received_at=now))


def assemble(conn: Connection, peer_id: str, sha256: str) -> bytes:
    query = select(piece.c.data).filter_by(peer_id=peer_id, sha256=sha256)
    return b"".join(conn.execute(query.order_by(piece.c.place)).scalars())


def drop(conn: Connection, peer_id: str, sha256: str) -> None:
    conn.execute(delete(piece).filter_by(peer_id=peer_id, sha256=sha256))


def drop_older(conn: Connection, than: datetime) -> None:
    conn.execute(delete(piece).where(piece.c.received_at < than))
