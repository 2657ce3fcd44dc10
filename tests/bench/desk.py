"""The officer's desk and search over three years of monthly sessions, for more and more cells.

Rows are generated as the worker would have left them; no log or report stands behind them. Sixty
cells are written one by one, and the database copies those.
"""

import asyncio
import random
import statistics
import tempfile
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Iterator, Mapping
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import httpx
from playwright.async_api import Browser
from sqlalchemy import Table, case, func, literal, select

from server.base.search_passage import Passage
from server.demo.seed import DOCUMENTS
from server.oversight.desk.figures import Kept
from server.oversight.desk.indexing import INDEX_VERSION
from server.oversight.desk.models import SessionFigures
from server.store.database import Connection, Database
from server.store.documents import search_index
from server.store.schema import upgrade
from server.store.tables.assignments import cell_officer
from server.store.tables.federation import followed, inbox, peer
from server.store.tables.oversight import passage, summary
from tests.bench.postgres import private_cluster
from tests.e2e.screens import chromium
from tests.server.federation.installations import Installation, ok

NAME = "desk"
CELLS, MONTHS, TIMES = 60, 36, 3
SIZES = {"SQLite": (60,), "PostgreSQL": (60, 600, 5040)}
PASSAGES = {"SQLite": 40, "PostgreSQL": 1}  # of a session
WORDS = " ".join(DOCUMENTS.values()).split()
SEARCHES = ("chi bo", "nước sạch", '"nuoc sach"', "khongco")
COLUMNS = ("first view", "board", "one cell", "one month", "search")


def _session(cell: int, month: int, each: int, now: datetime) -> Iterator[tuple[Table, Any]]:
    number = cell * MONTHS + month
    chance, at = random.Random(number), now - timedelta(days=30 * month, minutes=120 + cell)
    key = {"peer_id": f"p{cell}", "session_id": f"s{number}"}
    named = key | {"cell_id": "c", "cell_name": f"Chi bộ bản {cell}", "starts_at": at}
    named["title"] = "Sinh hoạt thường kỳ"
    yield followed, named | {"stage": "closed", "status": {"opened": True}, "heard_at": at}
    report = {"number": number, "sha256": "", "blob": "", "receipt": "", "received_at": at}
    yield inbox, key | report | {"state": "accepted" if month else "received"}
    figures = SessionFigures(
        expected=20,
        attended=chance.randint(16, 20),
        minutes=chance.randint(85, 140),
        speakers=chance.randint(3, 12),
        lead_hours=chance.randint(20, 96),
    )
    times = dict.fromkeys(("opened_at", "roll_at", "ended_at"), at)
    kept = Kept(figures=figures, **times, least_minutes=90, least_lead_hours=24)
    made = {"version": number, "reckoning": INDEX_VERSION, "figures": kept.model_dump(mode="json")}
    yield summary, named | made
    for n in range(each):
        said = Passage("opinion", " ".join(chance.choices(WORDS, k=16)), at + timedelta(minutes=n))
        yield passage, {"session_id": key["session_id"], **search_index.row_of(said)}


def generate(conn: Connection, each: int) -> None:
    rows, now = defaultdict[Table, list[Any]](list), datetime.now(UTC)
    for cell in range(CELLS):
        enrolled = {"enrolled_at": now, "confirmed_at": now}
        rows[peer].append({"id": f"p{cell}", "kind": "cell", "key_id": "", **enrolled})
        for month in range(MONTHS):
            for table, row in _session(cell, month, each, now):
                rows[table].append(row)
    for table, values in rows.items():
        conn.execute(table.insert(), values)


def _copy(conn: Connection, copies: range) -> None:
    """On PostgreSQL. Ids of copies begin with x, and so sort after the others."""
    run = conn.exec_driver_sql
    # Building an index at once is far cheaper than adding to it row by row.
    indexes = run(
        "SELECT indexname, indexdef FROM pg_indexes WHERE indexdef NOT LIKE 'CREATE UNIQUE%%' "
        "AND tablename IN ('followed', 'inbox', 'summary', 'passage')"
    ).all()
    for name, _ in indexes:
        run(f"DROP INDEX {name}")
    series = func.generate_series(copies[0], copies[-1]).table_valued("n").render_derived()
    for table in (peer, followed, inbox, summary, passage):
        ids = [one for one in table.c if one.name in ("id", "peer_id", "session_id")]
        values: dict[str, Any] = {one.name: one for one in table.c if one.name != "n"}
        values |= {one.name: func.concat("x", series.c.n, one) for one in ids}
        if table is inbox:
            values["number"] += series.c.n * (CELLS * MONTHS)
        first = select(*values.values()).join_from(table, series, ids[0] < "x")
        conn.execute(table.insert().from_select(list(values), first))
    for _, definition in indexes:
        run(definition)


def _assign(conn: Connection, me: str, other: str) -> None:
    whose = case((peer.c.id < "x", me), else_=other)
    each = select(peer.c.id, literal("c"), whose, peer.c.enrolled_at)
    conn.execute(cell_officer.insert().from_select(list(cell_officer.c), each))


async def _median(do: Callable[..., Awaitable[Any]], *args: Any) -> int:
    taken = []
    for _ in range(TIMES):
        began = time.perf_counter()
        await do(*args)
        taken.append(time.perf_counter() - began)
    return round(statistics.median(taken) * 1000)


async def _timed(officer: httpx.AsyncClient, browser: Browser) -> dict[str, int]:
    async def get(path: str) -> None:
        ok(await officer.get(f"/api/officer/{path}"))

    async def search(text: str) -> None:
        hits = ok(await officer.post("/api/search", json={"text": text}))["hits"]
        assert bool(hits) == (text != SEARCHES[-1]), text

    month = f"{datetime.now(UTC) - timedelta(days=30):%Y-%m}"
    return {
        "board": await _median(get, "board"),
        "one cell": await _median(get, "cells/p1/c/figures"),
        "one month": await _median(get, f"periods/{month}/figures"),
        "search": max([await _median(search, text) for text in SEARCHES]),
        "first view": statistics.median([await _view(officer, browser) for _ in range(TIMES)]),
    }


async def _view(officer: httpx.AsyncClient, browser: Browser) -> int:
    """From the address to tiles and tasks, with an empty cache."""
    url = str(officer.base_url)
    async with await browser.new_context(bypass_csp=True) as context:
        await context.add_cookies(
            [{"name": "chibo", "value": officer.cookies["chibo"], "url": url}]
        )
        page = await context.new_page()
        await page.goto(f"{url}/cap-tren", wait_until="commit")
        drawn = "() => document.querySelector('.tile')?.offsetHeight && performance.now()"
        return round(await (await page.wait_for_function(drawn)).json_value())


async def _on(kind: str, folder: Path, url: str, browser: Browser) -> list[dict[str, Any]]:
    site, rows, copies = Installation.prepare(folder / kind, "committee", "Đảng ủy xã Thử"), [], 1
    site.config = replace(site.config, database_url=url or site.config.database_url)
    database = Database(site.config.database_url)
    upgrade(database)
    await database.write(generate, PASSAGES[kind])
    await site.start()
    site.services.rate_limiter.enforced = False
    async with await site.officer() as officer, await site.officer() as other:
        accounts = [ok(await one.get("/api/me"))["account_id"] for one in (officer, other)]
        for cells in SIZES[kind]:
            if cells > CELLS:
                await database.write(_copy, range(copies, cells // CELLS))
            copies = cells // CELLS
            await database.write(lambda conn: conn.execute(cell_officer.delete()))
            await database.write(_assign, *accounts)
            if url:  # as PostgreSQL does by itself in time
                await database.write(lambda conn: conn.exec_driver_sql("ANALYZE"))
            size = {"database": kind, "cells": cells, "passages": cells * MONTHS * PASSAGES[kind]}
            rows.append(size | await _timed(officer, browser))
            print(rows[-1], flush=True)
    await site.stop()
    database.close()
    return rows


def measure() -> dict[str, Any]:
    async def both(folder: Path, url: str) -> list[dict[str, Any]]:
        async with chromium() as browser:
            small = await _on("SQLite", folder, "", browser)
            return small + await _on("PostgreSQL", folder, url, browser)

    with tempfile.TemporaryDirectory() as folder, private_cluster(NAME) as urls:
        return {"rows": asyncio.run(both(Path(folder), urls[NAME]))}


def as_table(found: Mapping[str, Any]) -> str:
    head = ["database", "cells", "passages", *(f"{name}, ms" for name in COLUMNS)]
    rows = [
        [row["database"], *(f"{row[name]:,}" for name in ("cells", "passages", *COLUMNS))]
        for row in found["rows"]
    ]
    return "\n".join(f"| {' | '.join(row)} |" for row in (head, ["---"] * len(head), *rows))
