"""Benchmark of list import, first page loads and search for a generated province."""

import asyncio
import os
import statistics
import subprocess
import tempfile
import time
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import httpx
from playwright.async_api import Browser

from server.store.database import Connection, Database
from server.store.schema import upgrade
from server.store.tables.people import role
from tests.bench import province_rows as rows
from tests.bench.committee import CHIBO, running_app
from tests.bench.processes import memory_megabytes, peak_megabytes
from tests.bench.province_list import province_list
from tests.e2e.screens import chromium
from tests.support.installations import Installation, ok
from tests.support.postgres import private_cluster

NAME = "province"
SIZES, TIMES = (10, 100), 3  # communes
SEARCHES = ("chi bo", "nước sạch", '"nuoc sach"', "khongco")
COLUMNS = {
    "import": "import, s",
    "import again": "the same list again, s",
    "import memory": "memory of the import, MB",
    "province": "the province's first view, ms",
    "commune": "a commune's first view, ms",
    "one cell": "one cell's figures, ms",
    "one month": "one month's figures, ms",
    "search": "search, ms",
    "memory": "memory of the application, MB",
}


async def _site(folder: Path, kind: str, url: str) -> Installation:
    site = Installation.prepare(folder, kind, "Tỉnh ủy Thử")
    site.config = replace(site.config, database_url=url)
    site.env["CHIBO_DATABASE_URL"] = url
    database = Database(url)
    upgrade(database)
    database.close()
    await site.start()
    return site


def _run_import(site: Installation, file: Path) -> tuple[float, float]:
    """Runs `chibo import-list` and returns its seconds and peak megabytes."""
    began, command = time.perf_counter(), [CHIBO, "import-list", str(file), "--apply"]
    child = subprocess.Popen(command, env=os.environ | site.env, stdout=subprocess.DEVNULL)
    peak = 0.0
    while child.poll() is None:
        peak = max(peak, peak_megabytes(child.pid))
        time.sleep(0.1)
    assert child.returncode == 0
    return time.perf_counter() - began, peak


async def _import(folder: Path, url: str, communes: int) -> dict[str, int]:
    site, file = await _site(folder, "cell", url), folder / "list.xlsx"
    await (await site.officer("administrator")).aclose()
    await site.stop()
    file.write_bytes(province_list(communes, "xlsx"))
    first, again = _run_import(site, file), _run_import(site, file)
    database = Database(url)
    count = await database.read(lambda c: c.exec_driver_sql("SELECT count(*) FROM member").scalar())
    database.close()
    assert count == communes * rows.CELLS * rows.MEMBERS
    memory = round(max(first[1], again[1]))
    return {"import": round(first[0]), "import again": round(again[0]), "import memory": memory}


async def _median(action: Callable[..., Awaitable[Any]], *args: Any) -> int:
    durations = []
    for _ in range(TIMES):
        began = time.perf_counter()
        await action(*args)
        durations.append(time.perf_counter() - began)
    return round(statistics.median(durations) * 1000)


async def _view(officer: httpx.AsyncClient, browser: Browser, path: str, selector: str) -> int:
    """Returns the median ms from navigation until `selector` is laid out, with a cold cache."""
    url, durations = str(officer.base_url), []
    cookie = {"name": "chibo", "value": officer.cookies["chibo"], "url": url}
    drawn = f"() => document.querySelector({selector!r})?.offsetHeight && performance.now()"
    for _ in range(TIMES):
        async with await browser.new_context(bypass_csp=True) as context:
            await context.add_cookies([cookie])
            page = await context.new_page()
            await page.goto(url + path, wait_until="commit")
            durations.append(await (await page.wait_for_function(drawn)).json_value())
    return round(statistics.median(durations))


async def _timed(
    province: httpx.AsyncClient, commune: httpx.AsyncClient, browser: Browser
) -> dict[str, int]:
    async def get(path: str) -> None:
        ok(await commune.get(f"/api/officer/{path}"))

    async def search(text: str) -> None:
        hits = ok(await commune.post("/api/search", json={"text": text}))["hits"]
        assert bool(hits) == (text != SEARCHES[-1]), text

    month = f"{datetime.now(UTC) - timedelta(days=30):%Y-%m}"
    return {
        "one cell": await _median(get, "cells/p0/c1/figures"),
        "one month": await _median(get, f"periods/{month}/figures"),
        "search": max([await _median(search, text) for text in SEARCHES]),
        "commune": await _view(commune, browser, "/cap-tren", "li[data-status]"),
        "province": await _view(province, browser, "/cap-tren/tong-hop", "li > .name"),
    }


def _analyse(conn: Connection) -> None:
    """Updates the planner's statistics, as PostgreSQL eventually does by itself."""
    conn.exec_driver_sql("ANALYZE")


async def _views(folder: Path, url: str, sizes: Sequence[int]) -> list[dict[str, int]]:
    site, results, database = await _site(folder, "committee", url), [], Database(url)
    async with await site.officer() as commune, chromium() as browser:
        await database.write(lambda conn: conn.execute(role.update().values(body_id="b0")))
        async with await site.officer() as province:
            await site.stop()
            await database.write(rows.generate)
            for before, communes in zip((rows.WRITTEN, *sizes), sizes, strict=False):
                await database.write(rows.copy, before, communes)
                await database.write(_analyse)
                async with running_app(site.env, site.port) as pid:
                    timed = await _timed(province, commune, browser)
                    results.append(timed | {"memory": round(memory_megabytes(pid))})
                print(communes, results[-1], flush=True)
    database.close()
    return results


async def _measure(folder: Path, urls: Mapping[str, str], sizes: Sequence[int]) -> list[Any]:
    results = await _views(folder / NAME, urls[NAME], sizes)
    for row, size in zip(results, sizes, strict=True):
        row |= {"communes": size, **await _import(folder / str(size), urls[f"list{size}"], size)}
        print(row, flush=True)
    return results


def measure(sizes: Sequence[int] = SIZES) -> dict[str, Any]:
    names = NAME, *(f"list{size}" for size in sizes)
    with tempfile.TemporaryDirectory() as folder, private_cluster(*names) as urls:
        return {"rows": asyncio.run(_measure(Path(folder), urls, sizes))}


def as_table(results: Mapping[str, Any]) -> str:
    sizes = [row["communes"] for row in results["rows"]]
    per_commune = {"communes": 1, "cells": rows.CELLS, "members": rows.CELLS * rows.MEMBERS}
    per_commune["search passages"] = rows.CELLS * rows.MONTHS * rows.PASSAGES
    head, *counts = (
        [name, *(f"{n * size:,}" for size in sizes)] for name, n in per_commune.items()
    )
    figures = (
        [title, *(f"{r[name]:,}" for r in results["rows"])] for name, title in COLUMNS.items()
    )
    lines = head, ["---"] * len(head), *counts, *figures
    return "\n".join(f"| {' | '.join(line)} |" for line in lines)
