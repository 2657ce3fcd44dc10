"""Change notifications: which tables a transaction changed, published to the worker.

`Database` publishes after every commit: by NOTIFY on PostgreSQL, and through a named pipe
beside the database file on SQLite. Delivery is best effort, so a listener also needs a timer.
"""

import os
from contextlib import suppress
from contextvars import ContextVar
from dataclasses import dataclass
from typing import Any

from sqlalchemy import URL, Connection, Engine, event, func, select

CHANNEL = "chibo_changes"
# Written by timers or by most requests, and never a reason to run a job.
UNPUBLISHED = frozenset(
    {"job", "job_lease", "upkeep", "presence", "sign_in", "throttle", "peer_nonce"}
)
_NOTED = "changed_topics"

current_writer: ContextVar[str] = ContextVar("current_writer", default="")


@dataclass(frozen=True, slots=True)
class Change:
    """A notification of one commit. Its topics are changed tables, or names given to `note`."""

    topics: frozenset[str]
    writer: str = ""  # the job that made the change, if a job did

    def encode(self) -> str:
        return f"{self.writer}:{' '.join(self.topics)}"

    @classmethod
    def decode(cls, payload: str) -> Change:
        writer, _, topics = payload.partition(":")
        return cls(frozenset(topics.split()), writer)


def note(conn: Connection, topic: str) -> None:
    """Adds a custom topic, finer than a table name, to the notification sent at commit."""
    conn.info.get(_NOTED, set()).add(topic)


def track_statements(engine: Engine) -> None:
    """Notes the table of every INSERT, UPDATE and DELETE that affects a row."""

    @event.listens_for(engine, "after_cursor_execute")
    def note_table(
        conn: Connection, cursor: Any, _sql: str, _values: Any, context: Any, _many: bool
    ) -> None:
        if not (context.isinsert or context.isupdate or context.isdelete):
            return
        # With RETURNING, SQLite counts the rows only as they are fetched.
        if cursor.rowcount != 0 or cursor.description is not None:
            table = context.compiled.statement.table.name
            if table not in UNPUBLISHED:
                note(conn, table)


def begin(conn: Connection) -> None:
    conn.info[_NOTED] = set()


def collect(conn: Connection) -> Change:
    """Returns the changed tables and custom topics recorded in this transaction since `begin`."""
    return Change(frozenset(conn.info.pop(_NOTED, ())), current_writer.get())


def notify(conn: Connection, change: Change) -> None:
    """Publishes a change with PostgreSQL's NOTIFY, which is sent when the transaction commits."""
    conn.execute(select(func.pg_notify(CHANNEL, change.encode())))


def pipe_path(url: URL) -> str:
    return f"{url.database}-changes"


def write_to_pipe(url: URL, change: Change) -> None:
    """Publishes a committed SQLite change through the named pipe. Never blocks or raises."""
    with suppress(OSError):  # no worker listens, or it is paused and the pipe is full
        pipe = os.open(pipe_path(url), os.O_WRONLY | os.O_NONBLOCK)
        try:
            os.write(pipe, f"{change.encode()}\n".encode())
        finally:
            os.close(pipe)
