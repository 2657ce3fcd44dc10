"""Benchmark of a provincial committee: 3,000 sessions are countersigned, then all report."""

import asyncio
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import aiohttp
import uvloop
from sqlalchemy import func, select

from server.base.keys import Keyring
from server.federation.cell.countersigning import SEND_INTERVAL
from server.store.database import Connection, Database
from server.store.federation.peers import put_peer
from server.store.schema import upgrade
from server.store.tables.oversight import followed, followed_header, inbox, summary, verdict_summary
from tests.bench.processes import machine_seconds, memory_megabytes, processor_seconds
from tests.bench.province_senders import Line, Original, Sender
from tests.bench.results import percentile
from tests.support.installations import Installation
from tests.support.ports import free_port
from tests.support.postgres import private_cluster
from tests.support.waiting import until
from voting.signing import to_base64url

NAME = "committee"
CHIBO = str(Path(sys.executable).with_name("chibo"))
SESSIONS, OF_ONE_SENDER = 3000, 30
INTERVAL = SEND_INTERVAL.total_seconds()
WARM_UP, MEASURED = 2 * INTERVAL, 3 * INTERVAL


@asynccontextmanager
async def running_process(env: Mapping[str, str], command: str) -> AsyncIterator[int]:
    quiet = subprocess.DEVNULL
    child = await asyncio.create_subprocess_exec(
        CHIBO, command, env={**os.environ, **env}, stdout=quiet, stderr=quiet
    )
    try:
        yield child.pid
    finally:
        child.terminate()
        await child.wait()


@asynccontextmanager
async def running_app(env: Mapping[str, str], port: int) -> AsyncIterator[int]:
    """Starts an app process on the port and yields its process id once it answers."""

    async def answers() -> bool:
        try:
            async with aiohttp.request("GET", f"http://127.0.0.1:{port}/healthz") as response:
                return response.ok
        except aiohttp.ClientError:
            return False

    async with running_process({**env, "CHIBO_PORT": str(port)}, "app") as pid:
        await until(answers)
        yield pid


def pair_senders(conn: Connection, senders: Sequence[Sender]) -> None:
    now = datetime.now(UTC)
    for keys in (sender.keys for sender in senders):
        key = {"spki": to_base64url(keys.seal.public.spki), "key_id": keys.seal.key_id}
        times = {"enrolled_at": now, "confirmed_at": now}
        put_peer(conn, {"id": keys.installation_id, "kind": "cell", **key, **times})


def _processor(pids: Sequence[int]) -> dict[str, float]:
    apps, senders = sum(map(processor_seconds, pids)), time.process_time()
    return {"application": apps, "senders": senders, "rest": machine_seconds() - apps - senders}


async def _witness(line: Line, senders: Sequence[Sender], pids: Sequence[int]) -> dict[str, Any]:
    begin = time.monotonic() + WARM_UP
    end = begin + MEASURED
    running = asyncio.gather(
        *(s.witness(line, session, end) for s in senders for session in s.sessions)
    )
    await asyncio.sleep(WARM_UP)
    before = _processor(pids)
    await asyncio.sleep(MEASURED)
    after = _processor(pids)
    await running
    latencies = [seconds for at, seconds in line.tally.answered if begin <= at < end]
    slowed = sum(begin <= at < end for at in line.tally.slowed)
    return {
        "processes": len(pids),
        "per second": round(len(latencies) / MEASURED),
        "slowed percent": round(100 * slowed / (slowed + len(latencies))),
        "failed": line.tally.failed,
        "median ms": round(1000 * percentile(latencies, 0.5)),
        "p99 ms": round(1000 * percentile(latencies, 0.99)),
        "processor ms": {
            name: round(1000 * (after[name] - before[name]) / len(latencies), 1) for name in after
        },
        "memory MB": round(sum(map(memory_megabytes, pids))),
    }


def _stored(conn: Connection) -> dict[str, Any]:
    headers = select(followed_header.c.session_id, func.count()).group_by("session_id")
    checked = select(func.count()).where(verdict_summary.c.checked_at.is_not(None))
    return {
        "headers": dict(conn.execute(headers).all()),
        "reports": dict(conn.execute(select(inbox.c.session_id, inbox.c.sha256)).all()),
        "closed": conn.scalar(select(func.count()).where(followed.c.stage == "closed")),
        "indexed": conn.scalar(select(func.count()).select_from(summary)),
        "checked": conn.scalar(checked),
    }


async def _report(line: Line, senders: Sequence[Sender], database: Database) -> dict[str, Any]:
    began = time.monotonic()
    await asyncio.gather(*(sender.report(line) for sender in senders))
    seconds, stored = time.monotonic() - began, await database.read(_stored)
    sessions = [session for sender in senders for session in sender.sessions]
    assert stored["headers"] == {session.id: session.written for session in sessions}, (
        "headers were lost"
    )
    assert stored["reports"] == {session.id: session.receipt.sha256 for session in sessions}
    assert (
        len({session.receipt.number for session in sessions}) == stored["closed"] == len(sessions)
    )
    return {
        "seconds": round(seconds),
        "kilobytes each": round(sessions[0].report.stat().st_size / 1000),
        "slowed": len(line.tally.slowed),
        "failed": line.tally.failed,
        "indexed": stored["indexed"],
        "checked": stored["checked"],
    }


def make_senders(folder: Path, receiver: str, sessions: int, copies: bool = True) -> list[Sender]:
    keys = [Keyring.open(folder / f"keys{n}") for n in range(-(-sessions // OF_ONE_SENDER))]
    original = Original(keys[0])
    senders = [Sender(keyring, f"127.0.1.{n}", receiver) for n, keyring in enumerate(keys, 1)]
    for n in range(sessions):
        sender, session = senders[n // OF_ONE_SENDER], f"s{n:05}"
        sender.add_session(session, folder, original if copies else Original(sender.keys, session))
    return senders


async def _day(folder: Path, url: str, sessions: int) -> dict[str, Any]:
    site = Installation.prepare(folder / "committee", "committee", "Tỉnh ủy Thử")
    env, database = site.env | {"CHIBO_DATABASE_URL": url}, Database(url)
    upgrade(database)
    senders = make_senders(folder, Keyring.open(site.config.keys_dir).installation_id, sessions)
    await database.write(pair_senders, senders)
    rows, urls, pids = [], [], []
    async with AsyncExitStack() as stack:
        stack.callback(database.close)
        for sender in senders:
            await stack.enter_async_context(sender.http)
        for port in (site.port, free_port()):
            pids.append(await stack.enter_async_context(running_app(env, port)))
            if not urls:
                await stack.enter_async_context(running_process(env, "worker"))
            urls.append(f"http://127.0.0.1:{port}")
            rows.append(await _witness(Line(urls), senders, pids))
            print(rows[-1], flush=True)
        reports = await _report(Line(urls), senders, database)
    print(reports, flush=True)
    return {"sessions": sessions, "witnessing": rows, "reports": reports}


def measure(sessions: int = SESSIONS) -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as folder, private_cluster(NAME) as urls:
        return uvloop.run(_day(Path(folder), urls[NAME], sessions))


def as_table(data: Mapping[str, Any]) -> str:
    head = ["application processes", "countersignatures a second", "slowed down, %", "failed"]
    head += ["answer, ms: median, 99th percentile", "mean interval of a session, s"]
    head += ["processor ms each: application, senders, the rest", "memory of the application, MB"]
    rows = [
        [
            *(str(row[name]) for name in ("processes", "per second", "slowed percent", "failed")),
            f"{row['median ms']}, {row['p99 ms']}",
            str(round(data["sessions"] / row["per second"])),
            ", ".join(map(str, row["processor ms"].values())),
            str(row["memory MB"]),
        ]
        for row in data["witnessing"]
    ]
    table = "\n".join(f"| {' | '.join(row)} |" for row in (head, ["---"] * len(head), *rows))
    last = data["reports"]
    return (
        f"{table}\n\nThe last of {data['sessions']:,} reports of {last['kilobytes each']} kB had "
        f"its receipt after {last['seconds']} s; {last['slowed']:,} requests were slowed down and "
        f"{last['failed']} failed. By then the worker had the figures of {last['indexed']:,} "
        f"reports and the verdicts of {last['checked']:,}."
    )
