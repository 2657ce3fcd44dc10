"""P6: from the close of a long session of a large cell to the upper committee's receipt."""

import asyncio
import tempfile
from collections.abc import Mapping
from dataclasses import asdict
from pathlib import Path
from typing import Any

from tests.bench.ballots import cast_all, databases
from tests.bench.cell import large_cell
from tests.bench.results import spread

NAME, SESSIONS = "receipt", 1
# A log longer than that of two hours, in which checkpoints each minute, countersignatures and fifty
# members who vote ten times, write, drop and return make about 2,000 lines.
BALLOTS = 3000


def measure(members: int, sessions: int) -> dict[str, Any]:
    found: dict[str, Any] = {"members": members, "databases": {}}
    for kind in ("SQLite", "PostgreSQL"):
        with tempfile.TemporaryDirectory(prefix="chibo-bench-") as name, databases(kind) as env:
            found["databases"][kind] = asyncio.run(_held(Path(name), members, sessions, env))
        print(as_table(found), flush=True)
    return found


async def _held(folder: Path, members: int, sessions: int, env: Mapping[str, str]) -> list[Any]:
    async with large_cell(folder, members, **env) as cell:
        return [
            asdict(await cell.hold(folder, lambda voters: cast_all(voters, {}, BALLOTS)))
            for _ in range(sessions)
        ]


def as_table(found: Mapping[str, Any]) -> str:
    lines = [
        "| database | members | sessions | log entries | close to receipt, seconds |",
        "|---|---|---|---|---|",
    ]
    for kind, held in found["databases"].items():
        length, took = min(one["lines"] for one in held), spread([one["receipt"] for one in held])
        lines.append(f"| {kind} | {found['members']} | {len(held)} | {length} | {took} |")
    return "\n".join(lines)
