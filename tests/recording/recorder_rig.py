"""Support for recorder tests: real media engines, a fake application and ffmpeg probes."""

import contextlib
import http.server
import itertools
import json
import os
import re
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import httpx
import pytest

from tests.support import media_engine
from tests.support.media_engine import KEY, SECRET
from tests.support.ports import free_port
from tests.support.shipped import livekit_settings
from tests.support.waiting import until_blocking

ROOT = Path(__file__).parents[2]
SERVICE_KEY = "service-key-for-tests"
PATIENCE = 80.0  # seconds; a guard, not a claim


def token(identity: str, room: str = "room", *, recorder: bool = False) -> str:
    """Returns a media token with the grants that the application gives a member or recorder."""
    return media_engine.token(
        identity,
        room,
        can_publish=not recorder,
        can_publish_data=False,
        can_subscribe=True,
        hidden=recorder,
        recorder=recorder,
    )


@dataclass
class Process:
    """A server subprocess that keeps its ports when it is killed and restarted."""

    command: list[str]
    url: str
    log: Path
    environment: dict[str, str] = field(default_factory=dict)
    child: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        with self.log.open("ab") as log:
            self.child = subprocess.Popen(
                self.command,
                cwd=ROOT,
                env=os.environ | self.environment,
                stdout=log,
                stderr=log,
            )
        if self.url:
            until_blocking(self._answers, PATIENCE, f"{self.command[0]} did not start")

    def _answers(self) -> bool:
        assert self.child is not None
        assert self.child.poll() is None, self.log.read_text()
        at = urlsplit(self.url)
        try:
            if at.scheme == "redis":
                socket.create_connection((at.hostname, at.port), 1).close()
                return True
            return httpx.get(self.url.replace("ws:", "http:"), timeout=1).status_code < 500
        except httpx.HTTPError, OSError:
            return False

    def kill(self) -> None:
        assert self.child is not None
        self.child.kill()
        self.child.wait()

    def terminate(self) -> int:
        assert self.child is not None
        self.child.terminate()
        return self.child.wait(30)


@contextlib.contextmanager
def running(process: Process) -> Iterator[Process]:
    process.start()
    try:
        yield process
    finally:
        if process.child is not None and process.child.poll() is None:
            process.kill()


def redis_server(folder: Path) -> Process:
    """Returns an unstarted Redis process, which joins LiveKit nodes into a cluster."""
    port = free_port()
    command = ["redis-server", "--port", str(port), "--bind", "127.0.0.1", "--save", ""]
    return Process(command, f"redis://127.0.0.1:{port}", folder / "redis.log")


def livekit_server(folder: Path, redis: str = "", shipped: str = "hosts/livekit.yaml") -> Process:
    """Returns an unstarted LiveKit server, from LIVEKIT_SERVER or build/livekit-server.

    It has the settings of the file `shipped`, moved to loopback. Servers with the same `redis`
    form one cluster.
    """
    if "FAKETIME" in os.environ:
        pytest.skip("LiveKit ignores faketime, so it refuses every token as not valid yet")
    binary = os.environ.get("LIVEKIT_SERVER", str(ROOT / "build" / "livekit-server"))
    assert Path(binary).exists(), "set LIVEKIT_SERVER to a livekit-server binary"
    port = free_port()
    settings = livekit_settings("127.0.0.1")[shipped]
    settings |= {"port": port, "bind_addresses": ["127.0.0.1"], "keys": {KEY: SECRET}}
    settings["rtc"] |= {
        "udp_port": free_port(),
        "tcp_port": free_port(),
        "enable_loopback_candidate": True,
        "interfaces": {"includes": ["lo"]},
    }
    if stun_servers := settings["rtc"].get("stun_servers"):
        stun_servers[0] = stun_servers[0].replace(":3478", f":{free_port()}")
    settings.pop("redis", None)
    if redis:
        settings["redis"] = {"address": urlsplit(redis).netloc}
    config = folder / "livekit.yaml"
    config.write_text(json.dumps(settings))
    return Process(
        [binary, "--config", str(config)], f"ws://127.0.0.1:{port}", folder / "livekit.log"
    )


def own_engine(folder: Path) -> Process:
    port = free_port()
    # Ports of our choice, so that a killed one is found again where it was.
    environment = media_engine.settings(
        port,
        CHIBO_MEDIA_UDP_PORT=str(free_port()),
        CHIBO_MEDIA_TCP_PORT=str(free_port()),
    )
    url, log = f"ws://127.0.0.1:{port}", folder / "engine.log"
    return Process(list(media_engine.COMMAND), url, log, environment)


ENGINES = {"livekit": livekit_server, "own": own_engine}


class Application:
    """A fake application server that gives the recorder jobs and stores its reports."""

    def __init__(self) -> None:
        self.jobs: list[dict[str, Any]] = []
        self.elsewhere: list[str] = []
        self.checkpoints: list[dict[str, Any]] = []
        self.finished: list[dict[str, Any]] = []
        self.signed: list[tuple[bytes, str, str]] = []
        self.refuse = False
        self.polls = 0
        self.keys_seen: set[str] = set()
        outer = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                outer.polls += 1
                outer.keys_seen.add(self.headers["Authorization"])
                self._answer(200, {"jobs": outer.jobs, "elsewhere": outer.elsewhere})

            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"]))
                if outer.refuse:
                    self._answer(503, {})
                    return
                outer.signed.append((body, self.headers["X-Signature"], self.headers["X-Key-Id"]))
                kind = self.path.rsplit("/", 1)[1]
                getattr(outer, kind).append(json.loads(body))
                self._answer(200, {})

            def _answer(self, status: int, value: dict[str, Any]) -> None:
                data = json.dumps(value).encode()
                self.send_response(status)
                self.send_header("Content-Length", str(len(data)))
                self.end_headers()
                self.wfile.write(data)

            def log_message(self, format: str, *args: object) -> None:
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server.server_address[1]}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def add(self, session_id: str, engine: Process, nonce: str = "") -> None:
        self.jobs.append(
            {
                "session_id": session_id,
                "room": "room",
                "livekit_url": engine.url,
                "token": token("recorder", recorder=True),
                "confirm_seconds": 5,
                "started_at": None,
                "checkpoint_nonce": nonce,
            }
        )

    def close(self) -> None:
        self.server.shutdown()
        self.server.server_close()

    def ask(self, nonce: str) -> dict[str, Any]:
        """Requests a checkpoint from the recorder, as opening a vote does, and returns it."""
        self.jobs[0]["checkpoint_nonce"] = nonce
        until_blocking(
            lambda: self._answer_to(nonce) is not None, PATIENCE, "no checkpoint when asked"
        )
        answer = self._answer_to(nonce)
        assert answer is not None
        return answer

    def wait_for_fresh(self, tracks: int, gaps: int = 0) -> dict[str, Any]:
        """Requests checkpoints until the recorder reports that many fresh tracks and gaps."""
        deadline = time.monotonic() + PATIENCE
        for number in itertools.count():
            answer = self.ask(f"fresh-{len(self.checkpoints)}-{number}")
            seen = {gap["id"] for checkpoint in self.checkpoints for gap in checkpoint["gaps"]}
            if sum(track["fresh"] for track in answer["tracks"]) == tracks and len(seen) == gaps:
                return answer
            assert time.monotonic() < deadline, f"no fresh evidence: {answer}"
        raise AssertionError

    def _answer_to(self, nonce: str) -> dict[str, Any] | None:
        return next((c for c in self.checkpoints if c["checkpoint_nonce"] == nonce), None)


@contextlib.contextmanager
def application() -> Iterator[Application]:
    served = Application()
    try:
        yield served
    finally:
        served.close()


def recorder(folder: Path, app_url: str) -> Process:
    code = (
        "import os; from recording.config import RecorderConfig; "
        "from recording.service import run; run(RecorderConfig.from_env(os.environ))"
    )
    environment = {
        "CHIBO_APP_URL": app_url,
        "CHIBO_SERVICE_KEY": SERVICE_KEY,
        "CHIBO_RECORDER_KEY_FILE": str(folder / "keys" / "recorder.pem"),
        "CHIBO_RECORDING_DIR": str(folder / "recordings"),
    }
    return Process([sys.executable, "-c", code], "", folder / "recorder.log", environment)


def duration(path: Path) -> float:
    """Returns a media file's duration in seconds, according to ffprobe."""
    out = subprocess.run(
        ["ffprobe", "-v", "error", "-show_entries", "format=duration", "-of", "csv=p=0", path],
        check=True,
        capture_output=True,
        text=True,
    )
    assert out.stderr == ""
    return float(out.stdout)


def assert_decodes_fully(path: Path) -> None:
    command = ["ffmpeg", "-v", "warning", "-xerror", "-i", str(path), "-f", "null"]
    command += ["-fps_mode", "passthrough", "-enc_time_base:v", "1:1000", "-"]
    out = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (out.returncode, out.stderr) == (0, ""), f"{path.name}: {out.stderr}"


def flashes(path: Path) -> list[float]:
    """Returns the times in seconds at which the video turns from dark to bright."""
    command = ["ffmpeg", "-v", "info", "-i", str(path), "-vf"]
    command += ["signalstats,metadata=print:key=lavfi.signalstats.YAVG", "-fps_mode"]
    command += ["passthrough", "-enc_time_base:v", "1:1000", "-f", "null", "-"]
    text = subprocess.run(command, capture_output=True, text=True, check=True).stderr
    pairs = re.findall(r"pts_time:([\d.]+).*?YAVG=([\d.]+)", text, re.DOTALL)
    return _onsets([(float(at), float(bright) > 128) for at, bright in pairs])


def _samples(path: Path) -> memoryview[int]:
    """Decodes a file to 8 kHz audio samples, concatenated as browsers play them."""
    command = ["ffmpeg", "-v", "error", "-i", str(path), "-ac", "1", "-ar", "8000"]
    command += ["-f", "s16le", "-"]
    return memoryview(subprocess.run(command, capture_output=True, check=True).stdout).cast("h")


def sound(path: Path) -> float:
    """Returns the seconds of decoded audio in a file, regardless of its stated duration."""
    return len(_samples(path)) / 8000


def beeps(path: Path) -> list[float]:
    """Returns the times in seconds at which a beep begins in the audio."""
    samples = _samples(path)
    window = 40  # 5 ms
    loud = [
        (at / 8000, max(map(abs, samples[at : at + window])) > 2000)
        for at in range(0, len(samples) - window, window)
    ]
    return _onsets(loud)


def _onsets(states: list[tuple[float, bool]]) -> list[float]:
    return [at for (_, before), (at, now) in itertools.pairwise(states) if now and not before]
