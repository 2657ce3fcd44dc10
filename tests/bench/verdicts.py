"""Benchmark of the verdicts on a province's 3,000 reports, with one worker and with two."""

import asyncio
import tempfile
import time
from collections.abc import Mapping, Sequence
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import uvloop
from sqlalchemy import func, select

from server.base.keys import Keyring
from server.store.database import Connection, Database
from server.store.federation import verdicts
from server.store.schema import upgrade
from server.store.tables.oversight import verdict_summary
from tests.bench.committee import SESSIONS, make_senders, pair_senders, running_app, running_process
from tests.bench.processes import processor_seconds
from tests.bench.province_senders import Line
from tests.bench.versions import CURRENT, Version
from tests.support.installations import Installation
from tests.support.postgres import private_cluster

NAME = "verdicts"
BASELINE = "2dd1e24"
REPEATED = 250  # verdicts that are invalidated and checked again


def _valid(conn: Connection) -> int:
    return conn.scalar(select(func.count()).where(verdict_summary.c.mac != ""))


def _require_unaltered(conn: Connection) -> None:
    """An altered report takes other, slower checks."""
    for _, intact in conn.scalars(select(verdict_summary.c.for_cell)):
        assert intact["tone"] != "bad", intact


def _invalidate(conn: Connection) -> None:
    conn.execute(verdict_summary.update().values(due_at=datetime.now(UTC) + timedelta(days=1)))
    for key in conn.execute(select(*verdict_summary.primary_key).limit(REPEATED)).all():
        verdicts.mark_stale(conn, *key)


async def _seconds_until_valid(database: Database, reports: int) -> int:
    began = time.monotonic()
    async with asyncio.timeout(3600):
        while await database.read(_valid) < reports:  # noqa: ASYNC110
            await asyncio.sleep(1)
    return round(time.monotonic() - began)


async def _backlog(folder: Path, url: str, reports: int) -> dict[str, Any]:
    site = Installation.prepare(folder / "committee", "committee", "Tỉnh ủy Thử")
    env, database = site.env | {"CHIBO_DATABASE_URL": url}, Database(url)
    upgrade(database)
    receiver = Keyring.open(site.config.keys_dir).installation_id
    senders = make_senders(folder, receiver, reports, copies=False)
    await database.write(pair_senders, senders)
    async with AsyncExitStack() as stack:
        stack.callback(database.close)
        await stack.enter_async_context(running_app(env, site.port))
        for sender in senders:
            await stack.enter_async_context(sender.http)
            for session in sender.sessions:
                session.written = len(session.headers)
        await asyncio.gather(*(sender.report(Line([site.url])) for sender in senders))
        start = stack.enter_async_context
        workers = [await start(running_process(env, "worker")) for _ in range(2)]
        result = {
            "reports": reports,
            "entries": len(senders[0].sessions[0].headers),
            "seconds": await _seconds_until_valid(database, reports),
            "processor seconds": round(sum(map(processor_seconds, workers))),
            "repeated": min(reports, REPEATED),
        }
        print(result, flush=True)
        await database.read(_require_unaltered)
        await database.write(_invalidate)
        result["two workers"] = await _seconds_until_valid(database, reports)
    return result


def measure(reports: int = SESSIONS) -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as folder, private_cluster(NAME) as urls:
        return uvloop.run(_backlog(Path(folder), urls[NAME], reports))


def measure_beside(versions: Sequence[Version], reports: int) -> dict[str, Any]:
    """Runs each version's own copy of this benchmark. An earlier one is stored by its commit."""
    earlier_results = {
        version.name: version.call(version.root / "tests/bench/verdicts.py", "measure", reports)
        for version in versions
        if version is not CURRENT
    }
    return measure(reports) | earlier_results


def as_table(data: Mapping[str, Any]) -> str:
    return (
        f"Two workers had the verdicts of {data['reports']:,} reports, of {data['entries']} log "
        f"entries each, after {data['seconds']:,} s and {data['processor seconds']:,} processor "
        f"seconds. Checking {data['repeated']} of them again took {data['two workers']} s."
    )
