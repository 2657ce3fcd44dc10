"""Real child processes: a minimal HTTP server or the media engine, under the real supervisor."""

import asyncio
import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import AsyncIterator
from dataclasses import replace
from errno import EACCES, EADDRINUSE
from pathlib import Path

import pytest

from server.ops import process_probes
from server.ops.supervisor import (
    BACKOFF,
    STOP_SECONDS,
    NotHealthy,
    Program,
    Supervisor,
    bind_errno,
    early_exits,
)
from tests.support.ports import free_port
from tests.support.waiting import until_blocking

pytestmark = pytest.mark.slow

HTTP_SERVER = r"""
import contextlib, os, socket
server = socket.create_server(("127.0.0.1", int(os.environ["CHIBO_MEDIA_PORT"])))
while True:
    with server.accept()[0] as client, contextlib.suppress(OSError):
        client.recv(4096)
        client.sendall(b"HTTP/1.0 200 OK\r\n\r\n")
"""


def media(port: int) -> Program:
    async def ready() -> bool:
        try:
            _, writer = await asyncio.open_connection("127.0.0.1", port)
        except OSError:
            return False
        writer.close()
        return True

    env = {
        "LIVEKIT_API_KEY": "key",
        "LIVEKIT_API_SECRET": "s" * 40,
        "CHIBO_MEDIA_PORT": str(port),
        "CHIBO_MEDIA_TCP_PORT": str(free_port()),
        "CHIBO_MEDIA_WORKERS": os.environ.get("CHIBO_MEDIA_WORKERS", "1"),
        "CHIBO_MEDIA_UDP_PORT": str(free_port()),
    }
    return Program("media", ("media",), env, ready)


@pytest.fixture
async def supervisor(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Supervisor]:
    monkeypatch.setattr("server.ops.supervisor.CHIBO", (sys.executable, "-S", "-c", HTTP_SERVER))
    with (tmp_path / "log").open("wb") as log:
        started = Supervisor([media(free_port())], log)
        await started.start()
        await started.wait_until_ready(60)
        yield started
        await started.stop()


async def test_supervisor_restarts_killed_child(supervisor: Supervisor) -> None:
    child = supervisor.children[0]
    assert child.process is not None
    first = child.process.pid
    os.kill(first, signal.SIGKILL)
    await child.process.wait()
    await supervisor.wait_until_ready(60)
    assert child.process is not None
    assert child.process.pid != first
    assert child.restarts == 1


async def test_supervisor_restarts_hung_child(
    supervisor: Supervisor, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("server.ops.supervisor.WATCH_EVERY", 0.05)
    monkeypatch.setattr("server.ops.supervisor.HUNG", 2)
    child = supervisor.children[0]
    url = f"http://127.0.0.1:{child.program.env['CHIBO_MEDIA_PORT']}"
    child.program = replace(child.program, hangs=process_probes.unresponsive_probe(url))
    while await child.program.hangs():  # its port opens before it answers
        pass
    first, watching = child.process, asyncio.create_task(supervisor.kill_hung_children())
    await asyncio.sleep(1)
    assert first.returncode is None
    monkeypatch.setattr(process_probes, "PROBE_SECONDS", 0.1)
    first.send_signal(signal.SIGSTOP)
    assert await asyncio.wait_for(first.wait(), 30) == -signal.SIGKILL
    watching.cancel()
    await supervisor.wait_until_ready(60)
    assert child.restarts == 1


@pytest.mark.parametrize(
    ("readiness", "hangs"),
    [
        ({"checks": {"database": "ok", "worker": "away"}}, True),
        ({"checks": {"database": "ok", "worker": "idle"}}, False),
        ({"checks": {"database": "full", "worker": "away"}}, False),
        (None, False),
    ],
)
async def test_missing_heartbeat_means_hung_only_if_database_is_healthy(
    readiness: dict | None, hangs: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(process_probes, "fetch_readiness", lambda *_: readiness)
    assert await process_probes.missing_heartbeat_probe("", "worker", "")() == hangs


async def test_supervisor_gives_up_at_once_on_missing_executable(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr("server.ops.supervisor.CHIBO", (str(tmp_path / "gone"),))
    supervisor = Supervisor([media(free_port())])
    await supervisor.start()
    with pytest.raises(NotHealthy) as error:
        await supervisor.wait_until_ready(20)
    await supervisor.stop()
    assert error.value.ended


def test_restart_backoff_grows_only_for_crash_looping_child() -> None:
    assert BACKOFF.after(early_exits(lifetime=60, before=5)) == 0
    pauses = [BACKOFF.after(early_exits(lifetime=1, before=count)) for count in (0, 1, 2, 8)]
    assert pauses == [0.1, 0.2, 0.4, 10]


async def test_connections_wait_while_child_process_restarts(tmp_path: Path) -> None:
    port = free_port()
    with (tmp_path / "log").open("wb") as log:
        supervisor = Supervisor([replace(media(port), port=("127.0.0.1", port))], log)
        await supervisor.start()
        await answered(port)
        child = supervisor.children[0]
        assert child.process is not None
        gone = child.process
        gone.kill()
        await gone.wait()
        await answered(port)
        assert child.process is not gone
        await supervisor.stop()
    assert is_free(port)


async def answered(port: int) -> None:
    """Requests /healthz once, without retrying the connection, and asserts a 200."""
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    writer.write(b"GET /healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
    async with asyncio.timeout(60):
        assert await reader.readline() == b"HTTP/1.1 200 OK\r\n"
    writer.close()


async def test_stopping_supervisor_ends_children(supervisor: Supervisor) -> None:
    child = supervisor.children[0]
    assert child.process is not None
    pid = child.process.pid
    async with asyncio.timeout(4 * STOP_SECONDS):
        await supervisor.stop()
    with pytest.raises(ProcessLookupError):
        os.kill(pid, 0)


def test_children_exit_when_supervisor_is_killed(tmp_path: Path) -> None:
    port = free_port()
    code = (
        "import asyncio\n"
        "from server.ops.supervisor import Program, Supervisor\n"
        "async def main():\n"
        f"    supervisor = Supervisor([Program('media', ('media',), {media(port).env}, None)])\n"
        "    await supervisor.start()\n"
        "    await asyncio.Event().wait()\n"
        "asyncio.run(main())\n"
    )
    parent = subprocess.Popen(
        [sys.executable, "-c", code],
        stderr=(tmp_path / "log").open("wb"),
        env={**os.environ, "PYTHONPATH": str(Path(__file__).parents[3])},
    )
    try:
        until_blocking(lambda: not is_free(port))
    finally:
        parent.kill()
        parent.wait()
    until_blocking(lambda: is_free(port), 40, "the child did not end with its supervisor")


def is_free(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) != 0


async def test_supervisor_names_child_that_fails_to_start(tmp_path: Path) -> None:
    broken = media(free_port())
    program = Program(
        "media", ("media",), {**broken.env, "LIVEKIT_API_SECRET": "short"}, broken.ready
    )
    with (tmp_path / "log").open("wb") as log:
        supervisor = Supervisor([program], log)
        await supervisor.start()
        deadline = time.monotonic() + 60
        while b"LIVEKIT_API_SECRET must have at least 32" not in (tmp_path / "log").read_bytes():
            assert time.monotonic() < deadline
            await asyncio.sleep(0.1)
        with pytest.raises(NotHealthy, match="media"):
            await supervisor.wait_until_ready(0.2)
        await supervisor.stop()


def test_bind_errno_returns_error_only_for_port_in_use() -> None:
    with socket.socket() as other:
        other.bind(("127.0.0.1", 0))
        other.listen()
        assert bind_errno("127.0.0.1", other.getsockname()[1])
    assert not bind_errno("127.0.0.1", free_port())


def test_port_probe_distinguishes_permission_denied_from_in_use(monkeypatch: pytest.MonkeyPatch):
    free = free_port()
    with socket.create_server(("127.0.0.1", 0)) as other:

        def forbid(*_: object) -> None:
            raise PermissionError(EACCES, "Permission denied")

        monkeypatch.setattr(socket.socket, "bind", forbid)
        assert bind_errno("127.0.0.1", other.getsockname()[1]) == EADDRINUSE
        assert bind_errno("127.0.0.1", free) == EACCES


async def test_restarted_child_caches_bytecode_despite_dont_write_bytecode(
    monkeypatch: pytest.MonkeyPatch, supervisor: Supervisor
) -> None:
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    monkeypatch.setattr(sys, "pycache_prefix", None)
    child = supervisor.children[0]
    for _ in range(2):
        assert child.process is not None
        gone = child.process
        gone.kill()
        await gone.wait()
        await supervisor.wait_until_ready(60)
    assert child.process is not None
    await asyncio.to_thread(check_compiled_code_of, child.process.pid)


def check_compiled_code_of(pid: int) -> None:
    environment = Path(f"/proc/{pid}/environ").read_bytes().split(b"\0")
    (prefix,) = (var for var in environment if var.startswith(b"PYTHONPYCACHEPREFIX="))
    folder = Path(prefix.partition(b"=")[2].decode())
    assert any(folder.rglob("*.pyc"))
    assert folder.stat().st_mode & 0o077 == 0, "somebody else could put code there"
