"""The demo's memory after its start, and how soon its application answers after `kill -9`."""

import tempfile
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from server.ops.supervisor import STEADY_SECONDS
from tests.bench.processes import memory_megabytes
from tests.bench.results import comparison
from tests.bench.versions import Version, alternating
from tests.support.stack import START_SECONDS, Stack, answers

NAME = "startup"
PROCESSES = {"cell": ("app", "worker", "media", "recorder"), "committee": ("app", "worker")}


def measure(versions: Sequence[Version], runs: int) -> dict[str, Any]:
    results: dict[str, list[dict[str, Any]]] = {version.name: [] for version in versions}
    for version in alternating(versions, runs):
        with tempfile.TemporaryDirectory() as folder:
            results[version.name].append(_run(version, Path(folder)))
    print(as_table({"versions": results}), flush=True)
    return {"versions": results}


def _run(version: Version, folder: Path) -> dict[str, Any]:
    stack = Stack(folder)
    stack.executable, stack.program = str(version.chibo), ("demo",)
    try:
        started = stack.start()
        time.sleep(STEADY_SECONDS)  # the jobs run once, and the supervisor restarts without delay
        memory = _memory(stack)
        seconds = {"application answers after `kill -9`": _restart(stack), "first start": started}
        return {"seconds": seconds, "megabytes": memory}
    finally:
        stack.stop()


def _memory(stack: Stack) -> dict[str, float]:
    parts = {
        f"{installation}'s {role}": memory_megabytes(stack.pid(role, installation))
        for installation, roles in PROCESSES.items()
        for role in roles
    }
    total = memory_megabytes(stack.supervisor_pid)
    rest = total - sum(parts.values())
    return {"all processes": total, **parts, "supervisor and any fork server": rest}


def _restart(stack: Stack) -> float:
    killed_at = time.monotonic()
    stack.kill("app")
    while not answers(f"{stack.url}/api/installation"):
        assert time.monotonic() - killed_at < START_SECONDS, stack.troubles()
        time.sleep(0.02)
    return time.monotonic() - killed_at


def as_table(results: Mapping[str, Any]) -> str:
    versions = results["versions"]
    rows = []
    for group, unit, form in (("seconds", "s", ".2f"), ("megabytes", "MB", ".0f")):
        for name in next(iter(versions.values()))[0][group]:
            columns = [[run[group][name] for run in runs] for runs in versions.values()]
            rows.append((f"{name}, {unit}", form, columns))
    return comparison(list(versions), rows)
