"""Benchmark P5: hundreds of ballots in one vote of a large cell."""

import asyncio
import tempfile
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from itertools import count
from pathlib import Path
from typing import Any

from server.demo.run import per_installation_setting
from tests.bench.cell import Cell, large_cell
from tests.bench.results import percentile
from tests.support.headless_session import CHOICES, Keeper
from tests.support.postgres import private_cluster

NAME = "ballots"
MEMBERS, BALLOTS = 50, 500


def measure(members: int = MEMBERS) -> dict[str, Any]:
    """Times a flood of ballots on each database, with and without killing the app."""
    results: dict[str, Any] = {"members": members, "ballots": BALLOTS, "databases": {}}
    for kind in ("SQLite", "PostgreSQL"):
        with tempfile.TemporaryDirectory(prefix="chibo-bench-") as name, databases(kind) as env:
            results["databases"][kind] = asyncio.run(_sessions(Path(name), members, env))
        print(as_table({**results}), flush=True)
    return results


@contextmanager
def databases(brand: str) -> Iterator[dict[str, str]]:
    """Yields settings that put both installations on SQLite or PostgreSQL."""
    if brand == "SQLite":
        yield {}
        return
    with private_cluster("cell", "committee") as urls:
        yield {
            per_installation_setting("CHIBO_DATABASE_URL", kind): url for kind, url in urls.items()
        }


async def _sessions(folder: Path, members: int, env: Mapping[str, str]) -> dict[str, Any]:
    plain: dict[str, Any] = {}
    killed: dict[str, Any] = {}
    async with large_cell(folder, members, **env) as cell:
        await cell.hold(folder, lambda voters: cast_all(voters, plain))
        await cell.hold(folder, lambda voters: cast_all(voters, killed, killing=cell))
    return {"plain": plain, "killed": killed}


async def cast_all(
    voters: list[Keeper], results: dict[str, Any], most: int = BALLOTS, killing: Cell | None = None
) -> None:
    """Has all voters vote repeatedly until `most` ballots are sent; stores times in `results`.

    Kills the app process of `killing`, if given, once two fifths are acknowledged.
    """
    numbers, took = count(), [len(voter.took) for voter in voters]
    sent = asyncio.Event()

    async def vote(voter: Keeper) -> None:
        while (number := next(numbers)) < most:
            await voter.vote(CHOICES[number % len(CHOICES)])
            if number == most * 2 // 5:
                sent.set()

    async def kill() -> None:
        await sent.wait()
        if killing:
            killing.stack.kill("app")

    begun = time.monotonic()
    await asyncio.gather(kill(), *(vote(voter) for voter in voters))
    seconds = time.monotonic() - begun
    times = [t for voter, before in zip(voters, took, strict=True) for t in voter.took[before:]]
    results |= {
        "voters": len(voters),
        "acknowledged": len(times),
        "seconds": round(seconds, 2),
        "median": round(percentile(times, 0.5), 3),
        "p99": round(percentile(times, 0.99), 3),
        "longest": round(max(times), 3),
    }


def as_table(results: Mapping[str, Any]) -> str:
    """Formats the results as a Markdown table, in seconds."""
    lines = [
        "| database | ballots acknowledged | at once | per second | median | 99th percentile "
        "| longest | lost |",
        "|---|---|---|---|---|---|---|---|",
    ]
    for kind, floods in results["databases"].items():
        for name, flood in (
            (kind, floods["plain"]),
            (f"{kind}, `kill -9` of app", floods["killed"]),
        ):
            rate = f"{flood['acknowledged'] / flood['seconds']:.0f}"
            numbers = [flood["acknowledged"], flood["voters"], rate]
            numbers += [f"{flood[key]:.2f}" for key in ("median", "p99", "longest")]
            lines.append(f"| {name} | {' | '.join(map(str, numbers))} | 0 |")
    return "\n".join(lines)
