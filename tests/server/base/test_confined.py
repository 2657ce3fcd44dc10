import asyncio
import resource
import shutil
import socket
import sys
from pathlib import Path

import pytest
from structlog.testing import capture_logs

from server.base.confined import paths
from server.base.confined.runner import (
    Job,
    LimitExceeded,
    Limits,
    MachineFault,
    NoIsolation,
    decode,
    run,
)
from server.base.errors import Unavailable
from server.config import Config
from tests.support.confinement_probe import POSSIBLE, probe
from tests.support.kernels import older_kernel, without_landlock
from tests.support.settings import SECRETS

pytestmark = pytest.mark.needs("landlock")


def python(code: str) -> list[str]:
    return [sys.executable, "-I", "-S", "-c", code]


@pytest.mark.parametrize("abi", [None, 1, 2], ids=["this kernel", "Linux 5.15", "Linux 6.1"])
async def test_sandboxed_program_can_access_only_its_folder(
    abi: int | None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("CHIBO_PROBE", "private")
    if abi:
        older_kernel(abi, tmp_path, monkeypatch)
    assert await probe(tmp_path) == POSSIBLE


async def test_without_landlock_only_jobs_requiring_isolation_are_refused(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    without_landlock(tmp_path, monkeypatch)
    with pytest.raises(NoIsolation, match="not implemented"):
        await run(Job(python("open('ran', 'w')"), Limits(), folder=tmp_path, isolation="required"))
    assert not (tmp_path / "ran").exists()
    worked = set(await probe(tmp_path))
    assert worked >= {*POSSIBLE, "read outside"}
    assert not worked & {"tcp", "udp", "unix", "take memory", "read our setting"}


# Under `make ahead`, libfaketime adds its offset to a child's processor time too.
AMPLE_TIME = Limits(seconds=10**9)
DECODER = """
import pathlib, socket, sys

def main():
    here = pathlib.Path(__file__).parent
    for name, attempt in {
        "input": sys.stdin.read,
        "key": (here / "data/keys/master").read_text,
        "linked key": (here / "link/keys/master").read_text,
        "database": (here / "elsewhere.db").read_text,
        "write": (here / "new").mkdir,
        "server": lambda: socket.create_connection(("127.0.0.1", int(sys.argv[1]))),
    }.items():
        try:
            print(name, attempt())
        except PermissionError:
            pass
"""


async def test_sandboxed_decoder_cannot_read_data_stored_beside_code(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "decoder.py").write_text(DECODER)
    (tmp_path / "data/keys").mkdir(parents=True)
    (tmp_path / "link").symlink_to("data")
    for name in ("data/keys/master", "elsewhere.db"):
        (tmp_path / name).write_text("secret")
    database = f"sqlite:///{tmp_path}/elsewhere.db"
    Config.load({"CHIBO_DATA": str(tmp_path / "data"), "CHIBO_DATABASE_URL": database, **SECRETS})
    monkeypatch.setitem(paths.PACKAGES, "trial", str(tmp_path))
    monkeypatch.setattr(paths, "PYTHON", (*paths.PYTHON, tmp_path))
    with socket.create_server(("127.0.0.1", 0)) as server:
        command = ["trial.decoder", str(server.getsockname()[1])]
        confined = await run(Job(command, Limits(), b"paper"))
        free = await run(Job(command, Limits(), b"paper", isolation="none"))
    assert (confined.status, confined.output) == (0, b"input paper\n")
    assert len(free.output.splitlines()) == 6


async def test_decoder_crash_returns_empty_bytes_but_missing_module_raises() -> None:
    crash = "import ctypes; print('half', flush=True); ctypes.string_at(0)"
    assert await decode(Job(python(crash), Limits())) == b""
    with pytest.raises(Unavailable):
        await decode(Job(["server.absent"], Limits()))


async def test_sandbox_runs_program_installed_at_any_path(tmp_path: Path) -> None:
    (tmp_path / "opt/bin").mkdir(parents=True)
    (tmp_path / "echo").symlink_to(shutil.copy("/bin/echo", tmp_path / "opt/bin"))
    assert await decode(Job([str(tmp_path / "echo"), "ran"], Limits())) == b"ran\n"


async def test_sandboxed_threads_start_despite_large_inherited_stack_limit(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    code = "import threading; threading.Thread().start(); print('ran')"
    (tmp_path / "threaded.py").write_text(f"def main(): {code}")
    monkeypatch.setitem(paths.PACKAGES, "sample", str(tmp_path))
    before = resource.getrlimit(resource.RLIMIT_STACK)
    resource.setrlimit(resource.RLIMIT_STACK, (Limits().memory, before[1]))
    try:
        for command in (python(code), ["sample.threaded"]):
            assert await decode(Job(command, Limits(), readable=[tmp_path])) == b"ran\n"
    finally:
        resource.setrlimit(resource.RLIMIT_STACK, before)


async def test_input_and_output_may_exceed_pipe_buffer() -> None:
    data = bytes(range(256)) * 20_000
    assert (await run(Job(["/bin/cat"], Limits(), data))).output == data
    assert (await run(Job(["/bin/false"], Limits(), data))).status == 1


async def test_decoder_cannot_fake_sandbox_failure_on_stderr() -> None:
    code = "import sys; sys.stderr.write('confinement: none\\n' * 100_000)"
    finished = await run(Job(python(code), Limits(), isolation="required"))
    assert 0 < len(finished.errors) < 200_000


@pytest.mark.parametrize(
    ("code", "limit"),
    [
        ("while True: pass", "time"),
        ("while True: print('x' * 9999)", "output"),
        ("open('a', 'wb').write(bytes(2_000_000))", "output"),
        (
            "import time\nfor n in 'abc': open(n, 'wb').write(bytes(500_000))\ntime.sleep(99)",
            "output",
        ),
    ],
)
async def test_sandboxed_program_is_stopped_at_time_and_output_limits(
    code: str, limit: str, tmp_path: Path
) -> None:
    with pytest.raises(LimitExceeded, match=limit):
        await run(Job(python(code), Limits(seconds=1, output=1_000_000), folder=tmp_path))


async def test_idle_sandboxed_program_times_out(tmp_path: Path) -> None:
    with pytest.raises(MachineFault, match="renderer_busy"):
        await run(Job(python("import time; time.sleep(99)"), Limits(waiting=0.5), folder=tmp_path))


async def test_cancelling_caller_kills_sandboxed_program(tmp_path: Path) -> None:
    code = "import os, time; os.mkdir(str(os.getpid())); time.sleep(99)"
    running = asyncio.create_task(run(Job(python(code), Limits(), folder=tmp_path)))
    while not (folders := await asyncio.to_thread(lambda: list(tmp_path.iterdir()))):  # noqa: ASYNC110
        await asyncio.sleep(0.02)
    running.cancel()
    await asyncio.gather(running, return_exceptions=True)
    assert not await asyncio.to_thread(Path("/proc", folders[0].name).exists)


async def test_job_with_sockets_gains_only_tcp_and_udp(tmp_path: Path) -> None:
    assert await probe(tmp_path, network=True) == [*POSSIBLE, "tcp", "udp"]


@pytest.mark.parametrize(
    ("code", "cause"),
    [
        ("open('/etc/passwd')", "PermissionError: [Errno 13] Permission denied: '/etc/passwd'"),
        ("raise ValueError from OSError(5, 'bad disk')", "OSError: [Errno 5] bad disk"),
        ("import zoneinfo; zoneinfo.ZoneInfo('No/Where')", "ZoneInfoNotFoundError"),
        ("import absent", "ModuleNotFoundError"),
        ("import os; os.kill(os.getpid(), 9)", "SIGKILL"),
        ("pass\nraise RuntimeError('no OpenSSL')", "RuntimeError: no OpenSSL"),
    ],
)
async def test_machine_fault_names_its_cause(code, cause, tmp_path, monkeypatch) -> None:
    (tmp_path / "decoder.py").write_text(f"def main(): {code}")
    monkeypatch.setitem(paths.PACKAGES, "sample", str(tmp_path))
    with pytest.raises(MachineFault) as fault:
        await decode(Job(["sample.decoder"], AMPLE_TIME, readable=[tmp_path]))
    assert fault.value.cause.startswith(cause)


@pytest.mark.parametrize(("name", "warnings"), [("SIGINT", 0), ("SIGKILL", 1)])
async def test_ctrl_c_is_not_logged_as_a_fault(name, warnings, tmp_path, monkeypatch) -> None:
    code = f"import signal as s; s.signal(s.SIGINT, s.SIG_DFL); s.raise_signal(s.{name})"
    (tmp_path / "decoder.py").write_text(f"def main(): {code}")
    monkeypatch.setitem(paths.PACKAGES, "sample", str(tmp_path))
    with capture_logs() as logged, pytest.raises(MachineFault):
        await decode(Job(["sample.decoder"], AMPLE_TIME, readable=[tmp_path]))
    assert len(logged) == warnings
