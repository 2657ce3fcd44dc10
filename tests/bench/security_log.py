"""Response times of the security log's page among a million entries, on both databases."""

import asyncio
import random
import tempfile
import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack
from datetime import datetime, timedelta
from itertools import islice
from pathlib import Path
from typing import Any

from sqlalchemy import insert

from server.ops.security_log.jobs import chain_entries, check_and_expire
from server.store.accounts.security_log import write_entries
from server.store.database import Connection
from server.store.tables.accounts import account
from tests.support.postgres import Cluster
from tests.support.site import Site

NAME = "security_log"
ROWS, ACCOUNTS, RUNS = 1_000_000, 20_000, 3
SEARCH = "/api/admin/security-log/search"
ADMINISTRATOR, PROXY, STRANGER = "0900000001", "192.0.2.1", "203.0.113.9"
OWNER = "Lò Thị Mai"


def measure(rows: int = ROWS) -> dict[str, Any]:
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="chibo-log-")))
        cluster = Cluster()
        stack.callback(cluster.remove)
        cluster.start()
        stack.callback(cluster.stop)
        urls = {"SQLite": "", "PostgreSQL": cluster.create(NAME)}
        seconds = {
            name: asyncio.run(_measure(Site(folder / name, url), rows))
            for name, url in urls.items()
        }
    return {"rows": rows, "seconds": seconds}


def _entries(rows: int, administrator: str, now: datetime) -> Iterator[dict[str, Any]]:
    """A fifth are the administrator's changes. Half of the others come from one address."""
    draw = random.Random(1)
    story = {
        rows // 10: (administrator, "a0", "reset.approve", "192.0.2.2"),
        rows // 10 + 9: ("a0", None, "sign_in.complete", STRANGER),
    }
    for n in range(rows):
        person = f"a{draw.randrange(1, ACCOUNTS)}"
        address = draw.choice((PROXY, f"10.0.{draw.randrange(256)}.{draw.randrange(256)}"))
        change = administrator, person, f"member.change{draw.randrange(60)}", "192.0.2.2"
        failure = None, person, "failed.password", address
        sign_in = person, None, "sign_in.complete", address
        values = story.get(n) or (change, failure, sign_in, sign_in, sign_in)[n % 5]
        entry = dict(zip(("account_id", "about_id", "action", "address"), values, strict=True))
        yield {**entry, "at": now - timedelta(days=700) * (1 - n / rows)}


def _fill(conn: Connection, rows: int, administrator: str, now: datetime) -> None:
    people = [
        {"id": f"a{n}", "phone": f"091{n:07}", "name": f"Hà Văn {n}" if n else OWNER}
        for n in range(ACCOUNTS)
    ]
    conn.execute(insert(account).values(created_at=now), people)
    entries = _entries(rows, administrator, now)
    while batch := list(islice(entries, 10_000)):
        write_entries(conn, batch)
    if conn.dialect.name == "postgresql":
        conn.exec_driver_sql("ANALYZE audit")  # as autovacuum would have over the years


def _filters(now: datetime, rows: int) -> dict[str, dict[str, Any]]:
    day = str(now.date() - timedelta(days=600))
    return {
        "no filter": {},
        "a page near the oldest entry": {"before": rows // 100},
        "who reset an account, and who then used it": {"person": OWNER},
        "frequent person": {"person": ADMINISTRATOR},
        "absent person": {"person": "Không Có Ai"},
        "frequent kind": {"kind": "sign_in"},
        "kind with 60 actions": {"kind": "other"},
        "rare kind": {"kind": "access"},
        "absent kind": {"kind": "server"},
        "frequent address": {"address": PROXY},
        "rare address": {"address": STRANGER},
        "absent address": {"address": "198.51.100.1"},
        "one old day": {"first_day": day, "last_day": day},
        "empty period": {"last_day": "2001-01-01"},
        "frequent person, rare kind": {"person": ADMINISTRATOR, "kind": "access"},
        "frequent person and address, never together": {"person": ADMINISTRATOR, "address": PROXY},
        "frequent kind and address, never together": {"kind": "other", "address": PROXY},
    }


async def _measure(site: Site, rows: int) -> dict[str, float]:
    seconds = dict[str, float]()
    async with site.running():
        administrator = await site.person(ADMINISTRATOR, "Đinh Thị Vân", "administrator")
        await site.services.database.write(_fill, rows, administrator, site.clock())
        for name, job in (("chain", chain_entries), ("check", check_and_expire)):
            began = time.monotonic()
            await job(site.services)
            seconds[f"background: {name} all entries"] = time.monotonic() - began
            print(seconds, flush=True)
        browser = await site.signed_in(ADMINISTRATOR)
        for name, body in _filters(site.clock(), rows).items():
            for _ in range(RUNS):
                began = time.monotonic()
                await browser.ok("POST", SEARCH, body)
                assert not (await browser.ok("GET", "/api/admin/security-log"))["fault"]
                seconds[name] = max(seconds.get(name, 0), time.monotonic() - began)
        used, reset = (await browser.ok("POST", SEARCH, {"person": OWNER}))["lines"]
        assert (reset["actor"]["number"], used["address"]) == (ADMINISTRATOR, STRANGER)
    print(seconds, flush=True)
    return {name: round(value, 3) for name, value in seconds.items()}


def as_table(results: Mapping[str, Any]) -> str:
    columns = results["seconds"]
    lines = [f"| seconds, with {results['rows']:,} entries | {' | '.join(columns)} |"]
    lines.append("|---" * (len(columns) + 1) + "|")
    for name in columns["SQLite"]:
        lines.append(f"| {name} | {' | '.join(f'{of[name]:.2f}' for of in columns.values())} |")
    return "\n".join(lines)
