"""The processor time of an idle cell installation: `chibo serve`, paired, with no session open."""

import asyncio
import tempfile
from collections import Counter
from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

from server.store.composition import build_core
from tests.bench.commune import Commune
from tests.bench.processes import running_seconds, tree
from tests.support.installations import Installation, introduce
from tests.support.speech_model import TRANSCRIBING

NAME = "idle"
SETTLE, SECONDS = 30.0, 60.0  # the echo test and the first run of every job fall into the first
ROLES = ("app", "media", "recorder", "worker", "scribe")


def measure() -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as folder:
        cell = Commune(Path(folder), cells=1, members=5, **TRANSCRIBING)
        return asyncio.run(_measure(cell, Path(folder)))


async def _measure(cell: Commune, folder: Path) -> dict[str, Any]:
    committee = Installation.prepare(folder / "committee", "committee", "Đảng ủy xã Thử")
    await committee.start()
    services = build_core(cell.config)
    with closing(services.database):
        ours = SimpleNamespace(config=cell.config, url=cell.config.public_url, services=services)
        await introduce(cast(Installation, ours), committee)
    try:
        await asyncio.to_thread(cell.start)
        await asyncio.sleep(SETTLE)
        before = _seconds_by_role(cell.pid)
        await asyncio.sleep(SECONDS)
        used = _seconds_by_role(cell.pid) - before
    finally:
        await asyncio.to_thread(cell.stop)
        await committee.stop()
    percent = {role: round(100 * seconds / SECONDS, 2) for role, seconds in sorted(used.items())}
    return {"seconds": SECONDS, "core": percent}


def _seconds_by_role(supervisor: int) -> Counter[str]:
    seconds: dict[str, float] = {}
    for pid in tree(supervisor):
        words = Path(f"/proc/{pid}/cmdline").read_text().split("\0")
        role = next((name for name in ROLES if name in words), "supervisor")
        seconds[role] = seconds.get(role, 0.0) + running_seconds(pid)
    return Counter(seconds)


def as_table(results: Mapping[str, Any]) -> str:
    rows = [*results["core"].items(), ("all", sum(results["core"].values()))]
    lines = (f"| {role} | {percent:.2f} |" for role, percent in rows)
    return "\n".join(["| process | core, % |", "|---|---|", *lines])
