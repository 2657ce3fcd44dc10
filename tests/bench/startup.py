"""The demo's start: its memory before and after the sample session, and a restart's duration."""

import tempfile
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from server.ops.supervisor import STEADY_SECONDS
from tests.bench.processes import memory_megabytes, processor_seconds
from tests.bench.results import comparison
from tests.bench.versions import Version, alternating
from tests.support.speech_model import TRANSCRIBING
from tests.support.stack import START_SECONDS, Stack, answers

NAME = "startup"
TOUR_NAME = "tour-memory"
TOUR_READY = b"Ready. Open"  # printed after the sample session's verdict
SAMPLE_LIMIT_SECONDS = 600
AFTER_SAMPLE_SECONDS = 60
PROCESSES = {"cell": ("app", "worker", "media", "recorder"), "committee": ("app", "worker")}


def measure(versions: Sequence[Version], runs: int) -> dict[str, Any]:
    return _compare(versions, runs, _run)


def measure_tour(versions: Sequence[Version], runs: int) -> dict[str, Any]:
    return _compare(versions, runs, _run_tour)


def _compare(
    versions: Sequence[Version], runs: int, run_once: Callable[[Version, Path], dict[str, Any]]
) -> dict[str, Any]:
    results: dict[str, list[dict[str, Any]]] = {version.name: [] for version in versions}
    for version in alternating(versions, runs):
        with tempfile.TemporaryDirectory() as folder:
            results[version.name].append(run_once(version, Path(folder)))
    print(as_table({"versions": results}), flush=True)
    return {"versions": results}


def _run(version: Version, folder: Path) -> dict[str, Any]:
    stack = Stack(folder)
    stack.executable, stack.program = str(version.chibo), ("demo",)
    try:
        started = stack.start()
        time.sleep(STEADY_SECONDS)  # the jobs run once, and the supervisor restarts without delay
        memory = _memory(stack, PROCESSES)
        seconds = {"application answers after `kill -9`": _restart(stack), "first start": started}
        return {"seconds": seconds, "megabytes": memory}
    finally:
        stack.stop()


def _run_tour(version: Version, folder: Path) -> dict[str, Any]:
    stack = Stack(folder, **TRANSCRIBING)
    stack.executable = str(version.chibo)
    stack.program = ("demo", "--tour")
    try:
        seconds = {"time until the address": stack.start()}
        seconds["CPU time until the address"] = processor_seconds(stack.supervisor_pid)
        stack.wait(lambda: TOUR_READY in stack.log.read_bytes(), SAMPLE_LIMIT_SECONDS)
        time.sleep(AFTER_SAMPLE_SECONDS)
        processes = PROCESSES | {"cell": (*PROCESSES["cell"], "scribe")}
        return {"seconds": seconds, "megabytes": _memory(stack, processes)}
    finally:
        stack.stop()


def _memory(stack: Stack, processes: Mapping[str, Sequence[str]]) -> dict[str, float]:
    parts = {
        f"{installation}'s {role}": memory_megabytes(stack.pid(role, installation))
        for installation, roles in processes.items()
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
