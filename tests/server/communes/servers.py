"""Two real installations with one settable clock, and a connection between them that can be cut."""

import asyncio
import shutil
from collections.abc import Awaitable
from contextlib import nullcontext, suppress
from datetime import datetime, timedelta, tzinfo
from itertools import count
from pathlib import Path
from typing import Any
from unittest.mock import patch

import httpx
import uvicorn
from sqlalchemy import select
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from server.app import create_app
from server.jobs.scheduler import Job
from server.ops.backup import backup
from server.ops.backup.copy_marker import StillACopy
from server.ops.backup.restored_copy import confirm_review, take_over
from server.store import changes
from server.store.tables.federation import outbox
from server.worker import Worker
from tests.support.http_server import HttpServer
from tests.support.installations import Installation

POLL_INTERVAL = timedelta(minutes=16)  # longer than every poll and backoff
MAX_ROUNDS = 12
RETRIED = {"message"}  # these servers have no mail server or SMS gateway
DECODING_JOBS = {"paper_texts", "recording_samples"}  # they start processes, and copy nothing
# Idle workers write these too.
ROUTINE_TOPICS = {"outbox", "peer_backoff", "comparison", "peer_health", "audit_key", "formats"}
ROUTINE_TOPICS |= {"held_access_head", "verdict_summary"}  # these follow from the test's reading
ROUTINE_TOPICS |= {"security_log"}
ADDRESSES = count(1)


class Clock:
    """A fake clock that advances a millisecond per reading, so no two times are equal."""

    def __init__(self, now: datetime) -> None:
        self.now = now

    def __call__(self) -> datetime:
        self.now += timedelta(milliseconds=1)
        return self.now

    def for_backups(self) -> Any:
        """Returns a patch that makes backups and restores read this clock."""
        clock = self

        class Dated(datetime):
            @classmethod
            def now(cls, tz: tzinfo | None = None) -> datetime:
                return clock()

        return patch.object(backup, "datetime", Dated)


class Server:
    """A running installation whose background jobs run only when `work` is called."""

    def __init__(self, site: Installation, clock: Clock, loop: asyncio.AbstractEventLoop) -> None:
        self.site, self.config, self.clock, self.loop = site, site.config, clock, loop
        self.reachable, self.unreviewed = True, False

    def run[T](self, work: Awaitable[T]) -> T:
        return self.loop.run_until_complete(work)

    def start(self) -> None:
        self.app = create_app(self.config, self.clock)
        self.services = self.site.services = self.app.state.services
        self.services.rate_limiter.enforced = False
        options = {"port": self.site.port, "log_config": None, "interface": "asgi3"}
        self.http = HttpServer(uvicorn.Config(self._proxy, lifespan="on", **options))
        self.http.capture_signals = nullcontext  # so that Ctrl-C ends a long run
        self.run(self.http.start())
        self.worker = Worker(self.services, lambda: 0.0)

    def stop(self) -> None:
        self.run(self.worker.client.close())
        self.run(self.worker.app.close())
        self.run(self.http.stop())

    async def _proxy(self, scope: Scope, receive: Receive, send: Send) -> None:
        from_peer = scope.get("path", "").startswith(("/api/peer", "/api/installation"))
        app = Response(status_code=502) if from_peer and not self.reachable else self.app
        await app(scope, receive, send)

    def request(self, method: str, path: str, **options: Any) -> httpx.Response:
        """Sends a request from a new client address, so failed sign-ins throttle nobody."""
        sender = "127.{}.{}.{}".format(*next(ADDRESSES).to_bytes(3)), 50000
        transport = httpx.ASGITransport(self.app, client=sender)
        client = httpx.AsyncClient(transport=transport, base_url=self.site.url)
        return self.run(client.request(method, path, **options))

    def work(self) -> None:
        if self.unreviewed:  # a careless operator, who confirms as soon as chibo allows it
            with suppress(StillACopy):
                confirm_review(self.config, self.clock())
                self.unreviewed = False
        for job in self.worker.scheduler.jobs.values():
            if job.name not in DECODING_JOBS:
                self._run_while_due(job)

    def _run_while_due(self, job: Job) -> None:
        for _ in range(100):
            due = self.run(job.run())
            if due is None or due > self.clock():
                return
        raise AssertionError(f"the job {job.name} is always due")

    def unsent(self) -> list[Any]:
        query = select(outbox.c.kind, outbox.c.error).filter_by(state="waiting")
        return self.run(self.services.database.read(lambda conn: conn.execute(query).all()))

    def restore(self, archive: Path, allow_sign_in: bool) -> list[str]:
        """Restores the data folder, keeping the keys. Returns the files reported as damaged."""
        self.stop()
        keys = self.config.keys_dir.rename(self.config.data_dir.with_suffix(".keys"))
        shutil.rmtree(self.config.data_dir)
        with self.clock.for_backups():
            restored = backup.restore_backup(self.config, archive, None)
        keys.rename(self.config.keys_dir)
        take_over(self.config, self.clock(), allow_sign_in=allow_sign_in)
        self.unreviewed = True
        self.start()
        return restored.damaged


def work_until_idle(clock: Clock, *servers: Server) -> None:
    """Runs every server's background jobs in rounds until a round changes nothing."""
    written: set[str] = set()
    with patch.object(changes, "write_to_pipe", lambda _, change: written.update(change.topics)):
        for _ in range(MAX_ROUNDS):
            written.clear()
            clock.now += POLL_INTERVAL
            for server in servers:
                server.work()
            news = {topic.partition("/")[0] for topic in written} - ROUTINE_TOPICS - RETRIED
            unsent = [row for server in servers if server.reachable for row in server.unsent()]
            news |= {"review" for server in servers if server.reachable and server.unreviewed}
            if not news and not unsent:
                return
    raise AssertionError(f"the workers still write {sorted(news)}, or have not sent {unsent}")
