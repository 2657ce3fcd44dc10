"""The supervisor tolerates slow starts. Its children here are one-line programs."""

import asyncio
import os
import signal
import sys
from collections.abc import AsyncIterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from server.ops import launch, supervisor
from server.ops.supervisor import HUNG, Program, Supervisor
from tests.support.waiting import until

pytestmark = pytest.mark.slow

SLEEPS, EXITS = "import time; time.sleep(200)", "raise SystemExit(1)"


@dataclass
class Answer:
    """A fake health probe whose result the test sets, and which counts its calls."""

    value: bool
    asked: int = 0

    async def __call__(self) -> bool:
        self.asked += 1
        return self.value


class Clock:
    """A fake monotonic clock that advances an hour on each reading."""

    now = 0.0

    def monotonic(self) -> float:
        self.now += 3600
        return self.now


@pytest.fixture(autouse=True)
def short_intervals(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(supervisor, "CHIBO", (sys.executable, "-S", "-c"))
    monkeypatch.setattr(supervisor, "WATCH_EVERY", 0.005)
    monkeypatch.setattr(supervisor, "PROBE_AT_LEAST_EVERY", 0.005)
    monkeypatch.setattr(launch, "REPORT_EVERY", 0.01)


@pytest.fixture
def stop(monkeypatch: pytest.MonkeyPatch) -> asyncio.Event:
    """An event that simulates Ctrl-C. Also makes `run_until_stopped` take programs as plans."""
    event = asyncio.Event()
    monkeypatch.setattr(launch, "stop_event", lambda: event)
    monkeypatch.setattr(launch, "check_ports", lambda plans: None)
    monkeypatch.setattr(launch, "programs", lambda program: [program])
    return event


async def test_very_slow_start_reports_pending_processes_and_succeeds(
    stop: asyncio.Event, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
):
    monkeypatch.setattr(supervisor, "time", Clock())
    ready, hangs, after = Answer(False), Answer(True), Answer(True)
    app = Program("cell/app", (SLEEPS,), {}, Answer(True))
    recorder = Program("cell/recorder", (SLEEPS,), {}, ready, hangs=hangs)
    running = asyncio.create_task(launch.run_until_stopped([app, recorder], None, after))
    await until(lambda: ready.asked > 20)
    assert capsys.readouterr().out.count("còn chờ: cell/recorder.") > 1
    assert (running.done(), after.asked, hangs.asked) == (False, 0, 0)

    ready.value, hangs.value = True, False
    await until(lambda: after.asked)
    capsys.readouterr()
    await until(lambda: hangs.asked > 20)
    assert (running.done(), capsys.readouterr().out) == (False, "")
    stop.set()
    assert await running == 0


async def test_slow_start_can_be_interrupted(stop: asyncio.Event):
    ready = Answer(False)
    program = Program("cell/app", (SLEEPS,), {}, ready)
    running = asyncio.create_task(launch.run_until_stopped([program], None))
    await until(lambda: ready.asked > 1)
    stop.set()
    assert await running == 0


async def test_crash_looping_process_aborts_startup(stop: asyncio.Event):
    with pytest.raises(launch.CannotStart, match="cell/app dừng ngay"):
        await launch.run_until_stopped([Program("cell/app", (EXITS,), {}, Answer(False))], None)


async def test_exception_after_startup_stops_all_children(stop: asyncio.Event, tmp_path: Path):
    log, tasks = tmp_path / "log", asyncio.all_tasks()

    async def after() -> None:
        await until(log.read_text)
        raise LookupError

    code = f"import os; print(os.getpid(), flush=True); {SLEEPS}"
    program = Program("cell/app", (code,), {}, Answer(True), hangs=Answer(False))
    with log.open("wb") as output, pytest.raises(LookupError):
        await launch.run_until_stopped([program], output, after)
    with pytest.raises(ProcessLookupError):
        os.kill(int(log.read_text()), 0)
    assert asyncio.all_tasks() == tasks


@dataclass
class Restarted:
    """A restarted child process that is still unresponsive, with a fake CPU time counter."""

    child: supervisor.Child
    used: float = 0.0
    step: float = 0.0001

    def cpu_seconds(self, pid: int) -> float:
        self.used += self.step
        return self.used


@pytest.fixture
async def restarted(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Restarted]:
    parent = Supervisor([Program("cell/app", (SLEEPS,), {}, Answer(True), hangs=Answer(True))])
    (child,) = parent.children
    await parent.start()
    await parent.wait_until_ready()
    (await until(lambda: child.process)).kill()
    await until(lambda: child.restarts and child.process)
    slow = Restarted(child)
    monkeypatch.setattr(supervisor, "cpu_seconds", slow.cpu_seconds)
    watching = asyncio.create_task(parent.kill_hung_children())
    yield slow
    watching.cancel()
    await parent.stop()


@pytest.mark.parametrize("then", ["blocks", "loops", "answers and hangs"])
async def test_unresponsive_restarted_process_is_killed_unless_still_loading(
    restarted: Restarted, then: str
):
    child = restarted.child
    process, hangs = child.process, child.program.hangs
    await until(lambda: hangs.asked > 5 * HUNG)
    assert (process.returncode, child.restarts) == (None, 1)
    if then == "blocks":
        restarted.step = 0
    elif then == "loops":
        restarted.used = supervisor.START_CPU_SECONDS
    else:
        hangs.value = False
        await until(lambda: child.last_ready == 1)
        hangs.value = True
    assert await until(lambda: process.returncode) == -signal.SIGKILL


def test_process_cpu_time_matches_operating_system():
    before, read, after = os.times(), supervisor.cpu_seconds(os.getpid()), os.times()
    assert before.user + before.system - 0.001 <= read <= after.user + after.system + 0.001
    assert supervisor.cpu_seconds(-1) == 0
