"""The real supervisor and fork server, in a process of their own, with children that only wait."""

import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from tests.support.stack import children

pytestmark = pytest.mark.slow

CHILD = """
import json, os, signal
line = {"pid": os.getpid(), "key": os.environ["KEY"], "forked": "forker" in globals()}
os.write(1, json.dumps(line).encode() + b"\\n")
signal.pause()
"""
SUPERVISOR = f"""
import asyncio, contextlib, os, sys
from server.base.logs import configure
from server.ops import forking, supervisor as s
s.CHIBO, forker = (sys.executable, "-S", "-c", {CHILD!r}), None
exec(sys.argv[1])
configure("supervisor", sys.stdout)
async def run():
    stop, program = s.stop_event(), s.Program("cell/app", ("app",), dict(KEY="own"), None)
    supervisor = s.Supervisor([program], None, forker)
    await supervisor.start()
    await stop.wait()
    await supervisor.stop()
with contextlib.closing(forking.Forker(lambda _: exec({CHILD!r}))) as forker:
    asyncio.run(run())
"""


@contextmanager
def supervising(set_up: str = "") -> Iterator[tuple[subprocess.Popen[bytes], Iterator[Any]]]:
    """Yields the supervisor, and the lines that it and its children print."""
    with subprocess.Popen([sys.executable, "-c", SUPERVISOR, set_up], stdout=subprocess.PIPE) as it:
        assert it.stdout
        try:
            yield it, map(json.loads, it.stdout)
        finally:
            it.kill()


@pytest.mark.parametrize("end", [signal.SIGTERM, signal.SIGKILL])
def test_forked_child_is_restarted_shows_its_command_and_ends_with_supervisor(end: int) -> None:
    with supervising() as (supervisor, lines):
        os.kill(next(lines)["pid"], signal.SIGKILL)
        assert next(lines)["status"] == -signal.SIGKILL
        child = next(lines)
        pid = child["pid"]
        assert child == {"pid": os.getsid(pid), "key": "own", "forked": True}
        assert Path(f"/proc/{pid}/cmdline").read_bytes().endswith(b"\0app\0")
        assert b"\0KEY=own\0" in Path(f"/proc/{pid}/environ").read_bytes()
        files = Path(f"/proc/{pid}/fd").iterdir()
        own = [file.name for file in files if "faketime_shm" not in file.readlink().name]
        assert sorted(own) == ["0", "1", "2"]
        supervisor.send_signal(end)
        rest = [line["event"] for line in lines]  # the pipe ends when all processes have ended
        assert rest == (["supervisor_stopping"] if end == signal.SIGTERM else [])


def test_child_is_restarted_although_sigchld_was_inherited_as_ignored() -> None:
    ignore = "import signal; signal.signal(signal.SIGCHLD, signal.SIG_IGN)"
    with supervising(ignore) as (_, lines):
        os.kill(next(lines)["pid"], signal.SIGKILL)
        assert next(lines)["status"] == -signal.SIGKILL
        assert next(lines)["forked"]


def test_child_outlives_fork_server_and_is_then_restarted_without_it() -> None:
    with supervising() as (supervisor, lines):
        pid = next(lines)["pid"]
        os.kill(children(supervisor.pid)[0], signal.SIGKILL)
        os.kill(pid, signal.SIGUSR1)
        assert next(lines)["status"] == -signal.SIGUSR1
        assert next(lines)["event"] == "fork_server_failed"
        assert not next(lines)["forked"]


def test_child_starts_as_new_program_if_kernel_refuses_its_title() -> None:
    unknown_operation = "import server.base.process_title as t; t.PR_SET_MM_MAP = 99"
    with supervising(unknown_operation) as (_, lines):
        child = next(lines)
        assert (child["key"], child["forked"]) == ("own", False)


def test_executed_child_runs_no_fork_hooks_and_ends_with_supervisor() -> None:
    set_up = """
s.FORKED = ()
os.register_at_fork(after_in_child=lambda: forker and os._exit(1))
"""
    with supervising(set_up) as (supervisor, lines):
        assert next(lines).get("forked") is False
        supervisor.kill()
        assert not list(lines)
