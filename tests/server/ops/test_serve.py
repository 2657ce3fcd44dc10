"""`chibo serve`: its readiness message, and its errors when it cannot start."""

import asyncio
import os
import signal
import socket
import time
from contextlib import redirect_stdout, suppress
from errno import EACCES
from io import TextIOWrapper
from pathlib import Path
from unittest.mock import patch

import pytest

from server.base import machine
from server.base.command_errors import explain_error
from server.ops import launch
from server.ops.launch import CannotStart, check_ports, plan_from_environment, with_public_media
from server.ops.setup.checks import check_free_ports
from tests.server.ops.serving import SOON, serve, serving_environment
from tests.support.databases import with_schema
from tests.support.ports import free_port
from tests.support.stack import children


def refusal(folder: Path, **settings: str) -> str:
    """Starts `chibo serve`, expects it to fail promptly, and returns its error output."""
    begun = time.monotonic()
    process = serve(folder, **settings)
    assert process.wait(SOON) == 1
    assert time.monotonic() - begun < SOON
    return (folder / "log").read_text()


def forked_commands(supervisor: int) -> set[str]:
    """Returns the commands of the children that inherited the supervisor's address layout."""
    layout, commands = Path(f"/proc/{supervisor}/auxv").read_bytes(), set()
    for pid in children(supervisor):
        with suppress(OSError):  # the echo test is ending
            if Path(f"/proc/{pid}/auxv").read_bytes() == layout:
                commands.add(Path(f"/proc/{pid}/cmdline").read_text().split("\0")[-2])
    return commands


def test_serve_prints_ready_url_admin_link_and_audio_echo_result(tmp_path: Path) -> None:
    process = serve(tmp_path, "<&- 2>&-")  # as some init scripts start it
    assert process.stdout is not None
    try:
        lines = [process.stdout.readline() for _ in range(3)]
        forked = forked_commands(process.pid)
    finally:
        process.send_signal(signal.SIGTERM)
    assert process.wait(SOON) == 0
    assert forked == {"serve", "app", "worker"}
    assert lines[0].startswith("Sẵn sàng: http://localhost:")
    assert "/mot-lan?dau-tien#" in lines[1]
    assert "nghe lại được tiếng của mình qua ws://localhost:" in lines[2]


def test_announcement_runs_to_its_end_with_a_full_log_disk(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    done = tmp_path / "done"
    monkeypatch.setattr(launch, "CHIBO", ("/bin/sh", "-c", 'echo ready; : > "$DONE"'))
    with TextIOWrapper(Path("/dev/full").open("wb", buffering=0)) as full, redirect_stdout(full):
        asyncio.run(launch.announce({"DONE": str(done)}, "https://hop.example.vn/mot-lan"))
    assert done.exists()


def test_serve_exits_cleanly_on_sigterm_during_startup(tmp_path: Path) -> None:
    with_schema(f"sqlite:///{tmp_path}/data/chibo.db")
    process = serve(tmp_path)
    deadline = time.monotonic() + SOON
    while '"process": "cell/' not in (tmp_path / "log").read_text():  # its children have begun
        assert time.monotonic() < deadline
        time.sleep(0.05)
    process.send_signal(signal.SIGTERM)
    assert process.wait(SOON) == 0
    assert "Sẵn sàng" not in process.communicate()[0]


def prepare(folder: Path, **settings: str) -> None:
    """Runs the part of `chibo serve` that comes before its processes."""
    with patch.dict(os.environ, serving_environment(folder) | settings, clear=True):
        launch.serve()


def test_serve_names_missing_certificate_file(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError) as missing:
        prepare(tmp_path, CHIBO_TLS_CERT="/nowhere/cert.pem", CHIBO_TLS_KEY="/nowhere/key.pem")
    assert "Không có tệp /nowhere/cert.pem" in explain_error(missing.value)


def test_serve_names_port_in_use(tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as other:
        port = str(other.getsockname()[1])
        with pytest.raises(CannotStart, match=rf"{port} \(CHIBO_PORT\)"):
            prepare(tmp_path, CHIBO_PORT=port)


@pytest.mark.parametrize("name", ["CODECS", "WORKERS", "UDP_PORT", "TURN_URLS", "TLS_CERT"])
def test_wrong_media_setting_is_named_before_anything_starts(name: str) -> None:
    plan = plan_from_environment({f"CHIBO_MEDIA_{name}": "hai"}, at_work=False)
    with pytest.raises(CannotStart, match=f"CHIBO_MEDIA_{name}.*Hãy sửa"):
        check_ports([plan])


def test_privileged_port_is_not_reported_as_in_use(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(launch, "bind_errno", lambda host, port, kind: EACCES * (port == 443))
    monkeypatch.setattr(machine, "UNITS", (tmp_path,))
    plan = plan_from_environment({"CHIBO_PORT": "443"}, at_work=False)
    with pytest.raises(CannotStart, match=r"không được mở cổng dưới 1024: 443.*sudo"):
        check_ports([plan])
    assert len(list(check_free_ports(plan))) == 1
    (tmp_path / "chibo.service").touch()
    with pytest.raises(CannotStart, match=r"443.*sudo systemctl start chibo"):
        check_ports([plan])
    assert not list(check_free_ports(plan)), "the service may open it"


def test_serve_error_for_unreachable_database_omits_its_password(tmp_path: Path) -> None:
    url = f"postgresql://chibo:hidden-word@127.0.0.1:{free_port()}/chibo"
    output = refusal(tmp_path, CHIBO_DATABASE_URL=url)
    assert "Không vào được cơ sở dữ liệu" in output
    assert "refused" in output
    assert "hidden-word" not in output


def test_permission_error_message_names_file() -> None:
    text = explain_error(PermissionError(13, "Permission denied", "/etc/ssl/private/hop.key"))
    assert "/etc/ssl/private/hop.key" in text


@pytest.mark.parametrize(
    ("given", "host", "seen"),
    [
        ({}, None, None),
        ({"CHIBO_PUBLIC_URL": "https://hop.example.vn"}, "0.0.0.0", None),
        ({"CHIBO_PUBLIC_URL": "http://localhost:8000"}, None, None),
        (
            {"CHIBO_MEDIA_HOST": "0.0.0.0", "CHIBO_MEDIA_NODE_IP": "203.0.113.7"},
            "0.0.0.0",
            "203.0.113.7,10.0.0.5",
        ),
        (
            {"CHIBO_MEDIA_HOST": "0.0.0.0", "CHIBO_MEDIA_NODE_IP": "127.0.0.1"},
            "0.0.0.0",
            "127.0.0.1",
        ),
    ],
)
def test_public_media_defaults_bind_all_interfaces_and_advertise_local_ip_too(
    given: dict[str, str], host: str | None, seen: str | None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("server.ops.launch.local_address", lambda: "10.0.0.5")
    full = with_public_media(given)
    assert (full.get("CHIBO_MEDIA_HOST"), full.get("CHIBO_MEDIA_NODE_IP")) == (host, seen)


@pytest.mark.parametrize(("host", "ours"), [("0.0.0.0", True), ("", False)])
def test_application_knows_whether_media_engine_is_bundled_or_external(host: str, ours: bool):
    env = {"LIVEKIT_URL": "wss://media.example.vn", "CHIBO_MEDIA_HOST": host}
    plan = plan_from_environment(env, at_work=False)
    app = launch.Plan(launch.programs(plan)[0].env, plan.media, at_work=False).config
    assert (plan.media, app.own_engine) == (ours, ours)
    assert app.livekit_internal_url == plan.config.livekit_internal_url
