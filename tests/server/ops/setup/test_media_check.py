"""The audio echo test that checks an installation's readiness, on a real engine over TLS."""

import socket
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from server.config import Config
from server.ops.setup import checks, media_check
from server.ops.setup.media_check import EchoTestResult, _EchoReceiver, run_echo_test
from server.ops.supervisor import bind_errno
from server.ops.tls.connection_errors import Unreachable
from tests.recording.recorder_rig import own_engine, running
from tests.support import media_engine
from tests.support.authority import Authority
from tests.support.ports import free_port
from tests.support.waiting import until_blocking

pytestmark = pytest.mark.real_time

NAME = "hop.example.vn"
REAL = socket.getaddrinfo


@pytest.fixture(scope="module")
def authority(tmp_path_factory: pytest.TempPathFactory) -> Authority:
    return Authority(tmp_path_factory.mktemp("authority"))


@pytest.fixture(scope="module")
def engine(authority: Authority) -> Iterator[int]:
    certificate, key = authority.issue(NAME)
    files = {"CHIBO_MEDIA_TLS_CERT": str(certificate), "CHIBO_MEDIA_TLS_KEY": str(key)}
    with engine_with(authority.folder, **files) as port:
        yield port


@contextmanager
def engine_with(folder: Path, **settings: str) -> Iterator[int]:
    process = own_engine(folder)
    port = int(process.environment["CHIBO_MEDIA_PORT"])
    with running(replace(process, url="", environment=process.environment | settings)):
        until_blocking(lambda: bind_errno("127.0.0.1", port))
        yield port


@pytest.fixture(autouse=True)
def names(monkeypatch: pytest.MonkeyPatch, authority: Authority) -> None:
    """Resolves names under example.vn to loopback, and trusts the test CA."""

    def find(host: str, *args: Any, **more: Any) -> Any:
        if host.endswith("example.vn"):
            if host.startswith("khong-co"):
                raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
            host = "127.0.0.1"
        return REAL(host, *args, **more)

    monkeypatch.setattr(socket, "getaddrinfo", find)
    monkeypatch.setenv("SSL_CERT_FILE", str(authority.root))


def config(secret: str = media_engine.SECRET) -> Config:
    return Config.load(
        {
            "LIVEKIT_API_KEY": media_engine.KEY,
            "LIVEKIT_API_SECRET": secret,
            "CHIBO_SERVICE_KEY": "r" * 40,
        }
    )


async def test_audio_echo_test_succeeds_over_public_url(engine: int) -> None:
    await run_echo_test(config(), f"wss://{NAME}:{engine}")


@pytest.mark.parametrize(
    ("host", "secret", "code", "message"),
    [
        ("khong-co.example.vn", "", "no_name", "DNS"),
        ("khac.example.vn", "", "other_name", "không phải cấp cho tên khac.example.vn"),
        (
            NAME,
            "another-secret-of-enough-characters",
            "wrong_secret",
            "LIVEKIT_API_SECRET",
        ),
    ],
)
async def test_audio_echo_test_explains_dns_certificate_and_secret_failures(
    engine: int, host: str, secret: str, code: str, message: str
) -> None:
    with pytest.raises(Unreachable, match=message) as caught:
        await run_echo_test(config(secret or media_engine.SECRET), f"wss://{host}:{engine}")
    assert caught.value.code == code


async def test_audio_echo_test_reports_closed_local_port() -> None:
    with pytest.raises(Unreachable, match="nginx") as caught:
        await run_echo_test(config(), f"wss://{NAME}:{free_port()}")
    assert (caught.value.code, caught.value.only_here) == ("closed", False)


async def test_audio_echo_test_reports_blocked_udp(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr("server.ops.setup.media_check.TIMEOUT_SECONDS", 3.0)
    # The engine's media port is open at 127.0.0.1 alone.
    with (
        engine_with(tmp_path, CHIBO_MEDIA_NODE_IP="127.0.0.9") as port,
        pytest.raises(Unreachable, match="UDP") as caught,
    ):
        await run_echo_test(config(), f"ws://127.0.0.1:{port}")
    assert caught.value.code == "no_sound"


async def test_startup_reports_ready_only_when_application_is_ready(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    async def heard(_: Config) -> EchoTestResult:
        return EchoTestResult(f"wss://{NAME}")

    answers = [{"why": ["disk_full"]}, {"why": ["disk_full"]}, {"why": []}]
    monkeypatch.setattr(media_check, "probe_installation", heard)
    monkeypatch.setattr(media_check, "fetch_readiness", lambda *_: answers.pop(0))
    monkeypatch.setattr(media_check, "RETRY_SECONDS", 0)
    await media_check.retry_until_success(config())
    lines = capsys.readouterr().out.splitlines()
    assert [line.partition(":")[0] for line in lines[:2]] == ["Chưa sẵn sàng", "Sẵn sàng"]
    assert "Ổ đĩa đầy" in lines[0]


def test_check_does_not_report_ready_when_readyz_fails(monkeypatch: pytest.MonkeyPatch) -> None:
    async def heard(_: Config) -> EchoTestResult:
        return EchoTestResult(f"wss://{NAME}")

    monkeypatch.setattr(checks, "probe_installation", heard)
    assert "Sẵn sàng" in str(*checks.check_media_room(config(), {"why": []}))
    output = str(*checks.check_media_room(config(), {"why": ["certificate_other_name"]}))
    assert "Sẵn sàng" not in output
    assert "nghe lại được tiếng" in output


def test_echo_is_recognised_in_the_joined_frames_of_a_busy_engine() -> None:
    receiver, header = _EchoReceiver({b"\xf8abc", b"\xf8def"}), b"\x80\x6f" + bytes(10)
    for frames, heard in ((b"uvwxyz", False), (b"abcdef", True)):
        receiver.on_rtp(None, header + b"\xfb\x82\x03" + frames, 0)  # RFC 6716 §3.2.5
        assert receiver.heard.is_set() == heard
