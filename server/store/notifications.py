"""PostgreSQL LISTEN/NOTIFY between instances, for appends to a session's log."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable

from sqlalchemy import Connection, func, select

from server.store.database import REMOTE, Database

CHANNEL = "chibo_log"
PING_TIMEOUT = 3.0  # seconds
PING_INTERVAL = (
    5.0  # seconds without a word, after which the line is tried: it may have died in silence
)


class ListenFailed(Exception):
    """LISTEN succeeded but nothing arrives: a connection pooler, or a dead connection."""


def notify_appended(conn: Connection, session_id: str, seq: int) -> None:
    """Notifies the listeners at commit. Does nothing on SQLite, which has one instance."""
    if conn.dialect.name == "postgresql":
        conn.execute(select(func.pg_notify(CHANNEL, f"{seq} {session_id}")))


async def listen_for_appends(
    database: Database, listening: Callable[[], Awaitable[None]]
) -> AsyncIterator[tuple[str, int]]:
    """Yields the session id and last seq after each append by any instance, forever.

    `listening` is awaited whenever the connection has proved to work; earlier appends must
    be read then. Raises psycopg.Error when the connection is lost. Raises ListenFailed when
    a firewall dropped it silently, or behind a pooler that gives each transaction another
    connection (PgBouncer's transaction mode accepts LISTEN and forgets it). On SQLite it
    waits forever.
    """
    if database.sqlite:
        await asyncio.Event().wait()
    import psycopg  # a sixth of what a process on SQLite would import at its start

    _, options = database.engine.dialect.create_connect_args(database.engine.url)
    options = {**options, **REMOTE, "autocommit": True, "prepare_threshold": None}
    async with await psycopg.AsyncConnection.connect(**options) as line:
        await line.execute(f"LISTEN {CHANNEL}")
        while True:
            await database.write(notify_appended, "", 0)
            if not [notice async for notice in line.notifies(timeout=PING_TIMEOUT, stop_after=1)]:
                raise ListenFailed
            await listening()
            heard = True
            while heard:
                heard = False
                async for notice in line.notifies(timeout=PING_INTERVAL):
                    heard = True
                    seq, _, session_id = notice.payload.partition(" ")
                    yield session_id, int(seq)
