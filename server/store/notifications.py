"""Listeners for what other processes commit: appends to a session's log, and changed tables."""

import asyncio
import os
import stat
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import aclosing, suppress

from sqlalchemy import Connection, func, select

from server.store import changes
from server.store.changes import Change
from server.store.database import REMOTE, Database

LOG_CHANNEL = "chibo_log"
PING_TIMEOUT = 3.0  # seconds
PING_INTERVAL = 5.0  # seconds of silence, after which the connection is tested

APPEND_PING = "0 "  # reads as an append to no session
CHANGE_PING = ""

Listening = Callable[[], Awaitable[None]]


class ListenFailed(Exception):
    """Listening began but nothing arrives: a connection pooler, or a dead connection."""


def notify_appended(conn: Connection, session_id: str, seq: int) -> None:
    """Tells other instances at commit that a session's log grew. Not needed on SQLite."""
    if conn.dialect.name == "postgresql":
        _notify(conn, LOG_CHANNEL, f"{seq} {session_id}")


async def listen_for_appends(
    database: Database, listening: Listening
) -> AsyncGenerator[tuple[str, int]]:
    """Yields the session id and last seq after each append by any instance, forever.

    See `_listen` for `listening` and the errors. On SQLite it waits forever.
    """
    if database.sqlite:
        await asyncio.Event().wait()
    async with aclosing(_listen(database, LOG_CHANNEL, APPEND_PING, listening)) as payloads:
        async for payload in payloads:
            seq, _, session_id = payload.partition(" ")
            yield session_id, int(seq)


async def listen_for_changes(database: Database, listening: Listening) -> AsyncGenerator[Change]:
    """Yields the change of each transaction that any process commits, forever.

    See `_listen` for `listening` and the errors. On SQLite only one process may listen, and
    OSError says that the file system has no named pipes.
    """
    source = (
        _read_pipe(changes.pipe_path(database.url), listening)
        if database.sqlite
        else _listen(database, changes.CHANNEL, CHANGE_PING, listening)
    )
    async with aclosing(source) as payloads:
        async for payload in payloads:
            yield Change.decode(payload)


def _notify(conn: Connection, channel: str, payload: str) -> None:
    conn.execute(select(func.pg_notify(channel, payload)))


async def _listen(
    database: Database, channel: str, ping: str, listening: Listening
) -> AsyncGenerator[str]:
    """Yields the payloads of a PostgreSQL channel.

    `listening` is awaited whenever the connection has proved to work; what was committed
    earlier must be read then. Raises psycopg.Error when the connection is lost. Raises
    ListenFailed when a firewall dropped it silently, or behind a pooler that gives each
    transaction another connection (PgBouncer's transaction mode accepts LISTEN and forgets it).
    """
    import psycopg  # imported late: it would be a sixth of the start-up imports on SQLite

    _, options = database.engine.dialect.create_connect_args(database.engine.url)
    options = {**options, **REMOTE, "autocommit": True, "prepare_threshold": None}
    async with await psycopg.AsyncConnection.connect(**options) as connection:
        await connection.execute(f"LISTEN {channel}")
        while True:
            await database.write(_notify, channel, ping)
            first_notices = [
                notification
                async for notification in connection.notifies(timeout=PING_TIMEOUT, stop_after=1)
            ]
            if not first_notices:
                raise ListenFailed
            await listening()
            for notice in first_notices:
                if notice.payload != ping:  # another process's notification overtook it
                    yield notice.payload
            # Relay notifications until a whole interval passes without one, then ping again.
            had_traffic = True
            while had_traffic:
                had_traffic = False
                async for notice in connection.notifies(timeout=PING_INTERVAL):
                    had_traffic = True
                    yield notice.payload


async def _read_pipe(path: str, listening: Listening) -> AsyncGenerator[str]:
    with suppress(FileExistsError):
        os.mkfifo(path, 0o600)
    if not stat.S_ISFIFO(os.stat(path).st_mode):  # a copy of the data folder made it a file
        os.unlink(path)
        os.mkfifo(path, 0o600)
    reader = asyncio.StreamReader()
    # Opened for writing too, so that the pipe does not end when a publisher closes it.
    with os.fdopen(os.open(path, os.O_RDWR | os.O_NONBLOCK), "rb", buffering=0) as pipe:
        transport, _ = await asyncio.get_running_loop().connect_read_pipe(
            lambda: asyncio.StreamReaderProtocol(reader), pipe
        )
        try:
            await listening()
            async for line in reader:
                yield line.decode().strip()
        finally:
            transport.close()
    raise ListenFailed
