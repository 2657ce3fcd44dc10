"""Sends database heartbeats, which show that a process without a port is alive."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime

import structlog

from server.config import Config
from server.ops.queries import heartbeats
from server.store.database import Database

EVERY = 8.0  # seconds; less than half of what a heartbeat lasts

log = structlog.get_logger()


@contextmanager
def sending_heartbeats(config: Config, role: str) -> Iterator[None]:
    """Writes this process's heartbeat to the database from a thread, until the block ends."""
    ended = threading.Event()
    thread = threading.Thread(target=_send_heartbeats, args=(config, role, ended), daemon=True)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join(2)


def _send_heartbeats(config: Config, role: str, ended: threading.Event) -> None:
    database = Database(config.database_url)
    while True:
        try:
            database.write_blocking(heartbeats.beat, role, config.instance, datetime.now(UTC))
        except Exception as error:
            log.warning("cannot_beat", role=role, error=type(error).__name__)
        if ended.wait(EVERY):
            break
    with suppress(Exception):  # the heartbeat expires by itself
        database.write_blocking(heartbeats.end, role, config.instance)
    database.close()
