"""Benchmark P6: time from closing a long session to the upper committee's receipt."""

import asyncio
import tempfile
from collections.abc import Mapping
from dataclasses import asdict
from pathlib import Path
from typing import Any

from tests.bench.ballots import cast_all, databases
from tests.bench.cell import large_cell
from tests.bench.results import Row, spread

NAME, SESSIONS = "receipt", 1
# A log longer than that of two hours, in which checkpoints each minute, countersignatures and fifty
# members who vote ten times, write, drop and return make about 2,000 lines.
BALLOTS = 3000


def measure(members: int, sessions: int) -> dict[str, Any]:
    results: dict[str, Any] = {"members": members, "databases": {}}
    for kind in ("SQLite", "PostgreSQL"):
        with tempfile.TemporaryDirectory(prefix="chibo-bench-") as name, databases(kind) as env:
            results["databases"][kind] = asyncio.run(
                _run_sessions(Path(name), members, sessions, env)
            )
        print(as_table(results), flush=True)
    return results


async def _run_sessions(
    folder: Path, members: int, sessions: int, env: Mapping[str, str]
) -> list[Any]:
    async with large_cell(folder, members, **env) as cell:
        return [
            asdict(await cell.hold(folder, lambda voters: cast_all(voters, {}, BALLOTS)))
            for _ in range(sessions)
        ]


def summary(results: Mapping[str, Any]) -> list[Row]:
    figures = (
        f"{spread([run['receipt'] for run in runs], '.1f')} s on {kind}"
        for kind, runs in results["databases"].items()
    )
    return [Row("Close to receipt, without video", "; ".join(figures))]


def as_table(results: Mapping[str, Any]) -> str:
    lines = [
        "| database | members | sessions | log entries | close to receipt, seconds |",
        "|---|---|---|---|---|",
    ]
    for kind, runs in results["databases"].items():
        length, took = min(run["lines"] for run in runs), spread([run["receipt"] for run in runs])
        lines.append(f"| {kind} | {results['members']} | {len(runs)} | {length} | {took} |")
    return "\n".join(lines)
