"""The media engine, Kamailio and a call's process cannot reach the installation's secrets."""

import json
import os
import shutil
import socket
import sqlite3
import ssl
import subprocess
import sys
from contextlib import closing, contextmanager, suppress
from pathlib import Path

import pytest
import uvicorn
from landlock import landlock_abi_version

from server.base.confined import paths, runner, servers
from server.config import Config
from server.demo.lan import prepare_certificate
from server.gateway.call import LIMITS
from server.ops.setup.confinement import check_confinement, describe_confinement
from tests.support import secrets_probe
from tests.support.gateway import gateway_with_stand_in
from tests.support.media_engine import SECRET, settings
from tests.support.ports import free_port
from tests.support.stack import answers, children
from tests.support.waiting import until_blocking

pytestmark = [pytest.mark.needs("landlock"), pytest.mark.slow]
MEDIA = [sys.executable, "-m", "server.cli", "media"]
# It lets any process of the user trace it, as on a kernel without Yama.
SIBLING = "import ctypes as c; c.CDLL(None).prctl(0x59616D61, c.c_long(-1)); print(); input()"
# The probe takes the place of the code that would read the network.
PROBING_ENGINE = """
import sys, types, secrets_probe
from server.base.confined import paths
paths.SYSTEM += (TARGETS[0],)
def probe(*_):
    secrets_probe.report(*TARGETS)
def control(config, sockets, fork_server):
    worker = fork_server.fork(0)
    worker.setblocking(True)
    worker.recv(1)
    probe()
sys.modules["signaling.single_process"] = types.SimpleNamespace(serve=probe)
sys.modules["signaling.workers.worker"] = types.SimpleNamespace(work=probe)
sys.modules["signaling.workers.control"] = types.SimpleNamespace(serve=control)
"""
NO_LANDLOCK = """
import errno, pyseccomp as s
calls = s.SyscallFilter(s.ALLOW)
calls.add_rule(s.{}, "landlock_create_ruleset")
calls.load()
"""


@pytest.fixture
def at_python_start(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    return (tmp_path / "sitecustomize.py").write_text


@pytest.fixture
def targets(tmp_path, monkeypatch):
    """An installation that lies in a folder of libraries, with a process and a local socket."""
    for name in ("data/keys/signing", "recorder.pem", "backups/last", "password", "code"):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text("marker")
    (tmp_path / "chibo.env").write_text("PGPASSWORD=marker\n")
    with closing(sqlite3.connect(tmp_path / "data/chibo.db")) as database:
        database.execute("create table t (c)")
    shutil.copy(secrets_probe.__file__, tmp_path)
    for name, value in {
        "CHIBO_DATA": tmp_path / "data",
        "CHIBO_BACKUP_DIR": tmp_path / "backups",
        "CHIBO_RECORDER_KEY_FILE": tmp_path / "recorder.pem",
        "PGPASSFILE": tmp_path / "password",
        "AWS_SECRET_ACCESS_KEY": "marker",
    }.items():
        monkeypatch.setenv(name, str(value))
    monkeypatch.setattr(paths, "SYSTEM", (*paths.SYSTEM, tmp_path))
    Config.load(os.environ | {"CHIBO_SETTINGS_READ": str(tmp_path / "chibo.env")}, at_work=False)
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with (
        subprocess.Popen([sys.executable, "-Suc", SIBLING], **pipes) as sibling,
        (tmp_path / "data/keys/signing").open() as key,
        socket.socket(socket.AF_UNIX) as local,
    ):
        sibling.stdout.readline()
        os.set_inheritable(key.fileno(), True)
        address = f"chibo-test-{sibling.pid}"
        local.bind(f"\0{address}")
        local.listen()
        yield [str(tmp_path), sibling.pid, key.fileno(), address]
        sibling.kill()


def probe(targets) -> list[str]:
    return [sys.executable, "-I", f"{targets[0]}/secrets_probe.py", json.dumps(targets)]


def worked(output: bytes) -> list[set[str]]:
    return [{way for way, ok in json.loads(line).items() if ok} for line in output.splitlines()]


def allowed_to_servers() -> set[str]:
    return {"code"} if landlock_abi_version() >= 6 else {"code", "signal"}


def filters(pid: int) -> set[int]:
    """Counts each thread's seccomp filters. A server loads its own only after Landlock's rules."""
    statuses = []
    for thread in Path(f"/proc/{pid}/task").iterdir():
        with suppress(OSError):  # it has ended
            statuses.append((thread / "status").read_text())
    return {int(status.partition("Seccomp_filters:")[2].split()[0]) for status in statuses}


def is_confined(pid: int) -> bool:
    return min(filters(pid)) > max(filters(os.getpid()))


@contextmanager
def engine(port: int, **more: str):
    with subprocess.Popen(MEDIA, env=os.environ | settings(port, **more)) as process:
        try:
            yield process
        finally:
            process.terminate()


def test_unconfined_program_reaches_every_secret(targets):
    outcomes = json.loads(subprocess.check_output(probe(targets), pass_fds=[targets[2]]))
    assert outcomes == dict.fromkeys(outcomes, True)


def test_program_confined_like_kamailio_reaches_no_secret(targets, tmp_path):
    with servers.confined_program(probe(targets), tmp_path / "data/kamailio") as (command, options):
        assert worked(subprocess.check_output(command, **options)) == [allowed_to_servers()]


def test_program_confined_like_a_call_reaches_no_secret(targets):
    with socket.socket(type=socket.SOCK_DGRAM) as rtp:
        job = runner.Job(probe(targets), LIMITS, sockets=[rtp.fileno()], background=False)
        assert worked(runner.run_blocking(job).output) == [{"code"}]


@pytest.mark.parametrize("workers", [1, 2])
def test_no_process_of_the_engine_reaches_a_secret(targets, tmp_path, at_python_start, workers):
    at_python_start(f"TARGETS = {targets!r}{PROBING_ENGINE}")
    output = subprocess.check_output(
        [*MEDIA, "--settings", tmp_path / "chibo.env"],
        env=os.environ | settings(0, CHIBO_MEDIA_WORKERS=str(workers)),
        pass_fds=[targets[2]],
        timeout=60,
    )
    assert worked(output) == [allowed_to_servers()] * workers


def test_running_engine_is_confined_and_serves_a_renewed_certificate(tmp_path, at_python_start):
    at_python_start("import signaling.tls_reload as m; m.POLL_INTERVAL = 0.1")
    port, live = free_port(), tmp_path / "live"

    def renew(name: str) -> None:
        prepare_certificate(tmp_path / name, "127.0.0.1")
        live.unlink(missing_ok=True)
        live.symlink_to(name)

    def is_served() -> bool:
        with suppress(OSError):
            served = ssl.get_server_certificate(("127.0.0.1", port), timeout=10)
            return served in (live / "server.pem").read_text()
        return False

    renew("first")
    with engine(
        port,
        CHIBO_MEDIA_WORKERS="2",
        CHIBO_MEDIA_NODE_IP="localhost",
        CHIBO_MEDIA_TLS_CERT=str(live / "server.pem"),
        CHIBO_MEDIA_TLS_KEY=str(live / "server.key"),
    ) as process:
        until_blocking(is_served, 60)
        renew("second")
        until_blocking(is_served, 60)
        copier, *others = children(process.pid)
        assert [is_confined(pid) for pid in (process.pid, *others)] == [True] * 4

    def copier_has_ended() -> bool:
        with suppress(OSError):
            return not Path(f"/proc/{copier}/cmdline").read_bytes()
        return True

    until_blocking(copier_has_ended, 60)


@pytest.mark.parametrize("folder", ["target", "site-packages"])
def test_engine_runs_with_a_library_linked_from_elsewhere(tmp_path, folder):
    cached = shutil.copytree(uvicorn.__path__[0], tmp_path / "cache/uvicorn")
    shutil.copytree(cached, tmp_path / folder / "uvicorn", copy_function=os.symlink)
    port = free_port()
    with engine(port, PYTHONPATH=str(tmp_path / folder)) as process:
        until_blocking(lambda: answers(f"http://127.0.0.1:{port}/healthz"), 60)
        assert is_confined(process.pid)


@pytest.mark.needs("kamailio")
async def test_running_kamailio_is_confined(tmp_path):
    async with gateway_with_stand_in(tmp_path) as (gateway, _):
        kamailio = children(gateway.process.pid)[0]
        assert {is_confined(pid) for pid in (kamailio, *children(kamailio))} == {True}
        assert not is_confined(gateway.process.pid)


@pytest.mark.parametrize("answer", ["ERRNO(errno.ENOSYS)", "KILL_PROCESS"])  # systemd's default
def test_without_landlock_the_engine_runs_and_is_called_unconfined(at_python_start, capfd, answer):
    config, port = Config.load({"CHIBO_SIP": "on"}, at_work=False), free_port()
    names = "máy chủ hình và tiếng, Kamailio"
    assert f"Máy này cách ly được {names}" in next(describe_confinement(config))
    at_python_start(NO_LANDLOCK.format(answer))
    (warning,) = check_confinement(config)
    assert f"không cách ly được {names}" in warning.text
    assert next(describe_confinement(config)).startswith("Máy này không cách ly được")
    with engine(port):
        until_blocking(lambda: answers(f"http://127.0.0.1:{port}/healthz"), 60)
    assert "unconfined" in capfd.readouterr().err


@pytest.mark.parametrize(
    "other", [{"CHIBO_SERVICE_KEY": SECRET}, {"CHIBO_DATABASE_URL": f"postgresql://u:{SECRET}@h/d"}]
)
def test_check_warns_if_the_engines_secret_also_opens_something_else(other):
    (warning,) = check_confinement(Config.load(settings(0) | other, at_work=False))
    assert "LIVEKIT_API_SECRET" in warning.text
    assert SECRET not in warning.text
