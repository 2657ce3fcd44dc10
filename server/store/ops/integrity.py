"""Database integrity check: pages, foreign keys and each session's hash chain."""

from sqlalchemy import Connection, select
from sqlalchemy.exc import DatabaseError

from server.session.log.chain import GENESIS
from server.store.meeting.events import entries_after
from server.store.tables.meeting import session
from voting.signing import statement_hash


def check_integrity(conn: Connection) -> str:
    """Returns a description of the first damage found in an SQLite database, or ""."""
    try:
        return _damage(conn)
    except DatabaseError as error:
        return str(error.orig)


def _damage(conn: Connection) -> str:
    for pragma in ("integrity_check", "foreign_key_check"):
        for row in conn.exec_driver_sql(f"PRAGMA {pragma}"):
            if row[0] != "ok":
                return f"{pragma}: {row[0]}"
    for head in conn.execute(select(session.c.id, session.c.head_seq, session.c.head_hash)).all():
        seq, prev = 0, GENESIS
        for entry in entries_after(conn, head.id, 0):
            seq += 1
            if (entry.seq, entry.prev) != (seq, prev) or statement_hash(
                entry.header()
            ) != entry.hash:
                return f"session {head.id}, line {seq}"
            prev = entry.hash
        if head.head_seq != seq or (seq and head.head_hash != prev):
            return f"session {head.id}, head {head.head_seq}"
    return ""
