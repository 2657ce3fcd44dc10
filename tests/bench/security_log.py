"""Response times of the security log's page among a million entries, on both databases."""

import asyncio
import random
import tempfile
import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

from sqlalchemy import insert

from server.accounts.access.audit_log import FIRST_PREV
from server.base.keys import Keyring
from server.base.times import to_text
from server.ops.security_log import chain
from server.ops.security_log.jobs import chain_entries, check_and_expire
from server.store.database import Connection
from server.store.tables.accounts import AuditRow, account
from tests.support.postgres import Cluster
from tests.support.site import Site

NAME = "security_log"
ROWS, UNCHAINED, ACCOUNTS, RUNS = 1_000_000, 10_000, 20_000, 3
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


def _entries(rows: int, administrator: str, now: datetime) -> Iterator[AuditRow]:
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
        usual = (change, failure, sign_in, sign_in, sign_in)[n % 5]
        actor, about, action, source = story.get(n) or usual
        at = now - timedelta(days=700) * (1 - n / rows)
        yield AuditRow(n + 1, at, actor, action, "", about, source, "server", 1, None, None, None)


def _fill(conn: Connection, keys: Keyring, rows: int, administrator: str, now: datetime) -> None:
    """Loads the entries through the driver, for speed. All but the newest are already chained."""
    people = [
        {"id": f"a{n}", "phone": f"091{n:07}", "name": f"Hà Văn {n}" if n else OWNER}
        for n in range(ACCOUNTS)
    ]
    conn.execute(insert(account).values(created_at=now), people)
    head, chained = FIRST_PREV, rows - UNCHAINED

    def values() -> Iterator[tuple[object, ...]]:
        nonlocal head
        for row in _entries(rows, administrator, now):
            seq = row.n if row.n <= chained else None
            head = chain.row_hash(keys, row, seq, head) if seq else head
            at = row.at.isoformat(" ", "microseconds").removesuffix("+00:00")
            who = row.account_id, row.about_id, row.address, row.origin
            yield at, row.action, *who, seq, seq and head

    table = "audit (at, action, account_id, about_id, address, origin, seq, hash)"
    cursor: Any = conn.connection.cursor()
    if conn.dialect.name == "sqlite":
        cursor.execute("PRAGMA cache_size = -600000")
        cursor.executemany(f"INSERT INTO {table} VALUES (?,?,?,?,?,?,?,?)", values())  # noqa: S608
        cursor.execute("PRAGMA cache_size = -2000")  # the default
    else:
        cursor.execute("SET LOCAL TIME ZONE 'UTC'")
        with cursor.copy(f"COPY {table} FROM STDIN") as copy:
            for line in values():
                copy.write_row(line)
        cursor.execute("ANALYZE audit")  # as autovacuum would have over the years
    chain.save(conn, keys, chain.Chain(to_text(now), chained, head), now)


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
        await site.services.database.write(
            _fill, site.services.keys, rows, administrator, site.clock()
        )
        for name, job in ((f"chain {UNCHAINED:,}", chain_entries), ("check all", check_and_expire)):
            began = time.monotonic()
            await job(site.services)
            seconds[f"background: {name} entries"] = time.monotonic() - began
            print(seconds, flush=True)
        browser = await site.signed_in(ADMINISTRATOR)
        for name, body in _filters(site.clock(), rows).items():
            for _ in range(RUNS):
                began = time.monotonic()
                answer = await browser("POST", SEARCH, body)
                assert answer.is_client_error if name == "absent person" else answer.is_success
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
