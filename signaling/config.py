"""Settings of the media engine: read once from the environment, checked as a whole."""

import os
import sys
from collections.abc import Mapping
from dataclasses import dataclass, field

from signaling.errors import LocalError
from signaling.shared.settings import SettingsReader

VIDEO_CODECS = ("vp8", "h264", "vp9", "av1")
MAX_WORKERS = 64
MAX_PORT = 65535
# Sizes in bytes of the kernel buffer for packets that arrive while the process is busy. The first
# is the minimum. The second is enough for a dozen sessions that all vote at the same time.
SOCKET_BUFFER = 4 << 20
RECEIVE_BUFFER = 32 << 20
SUPPORTS_WORKERS = sys.platform == "linux"  # elsewhere the kernel does not end orphans
MIN_SECRET = 32  # bytes: an HS256 key shorter than its hash is weaker than the hash

_UNREADABLE = "{name}: cannot read {file} ({reason})".format
_NOT_A_NUMBER = "{name} is not a number: {value!r}".format
_NOT_A_PORT = "{name} is not a port number: {value!r}".format


@dataclass(frozen=True, slots=True)
class MediaConfig:
    """The engine's settings. Ports may be 0 (any free one), durations are seconds.

    `node_ips` are the addresses put into ICE candidates; empty means `host` (`sfu.addresses`).
    `auto_create` makes rooms at the first join, as LiveKit does by default.
    `workers` processes share the rooms; each has the media ports `udp_port` and `tcp_port` plus
    its index. `metrics_token` opens `/metrics`; without one it is closed.
    `listen_fds` are signalling sockets that the parent process has opened.
    """

    api_key: str
    api_secret: str = field(repr=False)
    host: str = "127.0.0.1"
    port: int = 7880
    udp_port: int = 7882
    tcp_port: int = 7881
    node_ips: tuple[str, ...] = ()
    tls_cert: str = ""
    tls_key: str = ""
    turn_urls: tuple[str, ...] = ()
    turn_secret: str = field(default="", repr=False)
    metrics_token: str = field(default="", repr=False)
    video_codecs: tuple[str, ...] = ("vp8",)
    auto_create: bool = True
    allow_encrypted_tracks: bool = False
    empty_timeout: int = 300
    departure_timeout: int = 20
    resume_grace: float = 15.0
    max_participants: int = 0
    workers: int = 1
    listen_fds: tuple[int, ...] = ()

    def __post_init__(self) -> None:
        problems = [*self._setting_problems(), *self._port_problems()]
        if problems:
            raise LocalError("; ".join(problems))

    def _setting_problems(self) -> list[str]:
        problems = []
        if not self.api_key:
            problems.append("LIVEKIT_API_KEY is empty")
        if len(self.api_secret) < MIN_SECRET:
            problems.append(f"LIVEKIT_API_SECRET must have at least {MIN_SECRET} characters")
        if bool(self.tls_cert) != bool(self.tls_key):
            problems.append("CHIBO_MEDIA_TLS_CERT and CHIBO_MEDIA_TLS_KEY go together")
        if bool(self.turn_urls) != bool(self.turn_secret):
            problems.append("CHIBO_MEDIA_TURN_URLS and CHIBO_MEDIA_TURN_SECRET go together")
        if invalid_urls := [
            url for url in self.turn_urls if not url.startswith(("turn:", "turns:"))
        ]:
            problems.append(f"CHIBO_MEDIA_TURN_URLS: not turn: or turns: {', '.join(invalid_urls)}")
        if unknown_codecs := set(self.video_codecs) - set(VIDEO_CODECS):
            problems.append(f"CHIBO_MEDIA_CODECS: unknown {', '.join(sorted(unknown_codecs))}")
        if not 1 <= self.workers <= MAX_WORKERS:
            problems.append(f"CHIBO_MEDIA_WORKERS must be from 1 to {MAX_WORKERS}")
        if self.workers > 1 and not SUPPORTS_WORKERS:
            problems.append("CHIBO_MEDIA_WORKERS: more than one needs Linux")
        return problems

    def _port_problems(self) -> list[str]:
        """Checks that the ports of all workers are valid; each worker adds its index."""
        problems = []
        for name, port, last_port in (
            ("port", self.port, self.port),
            ("udp", self.udp_port, self.udp_port + self.workers - 1),
            ("tcp", self.tcp_port, self.tcp_port + self.workers - 1),
        ):
            if not 0 <= port <= last_port <= MAX_PORT:
                problems.append(f"{name} port {port} is out of range")
        return problems

    @classmethod
    def from_env(cls, env: Mapping[str, str]) -> MediaConfig:
        """Reads LIVEKIT_API_* and CHIBO_MEDIA_*; raises LocalError naming every problem."""
        reader = SettingsReader(env, unreadable=_UNREADABLE)
        try:
            config = cls._from_reader(reader)
        except LocalError as error:
            raise LocalError("; ".join([*reader.problems, str(error)])) from None
        if reader.problems:
            raise LocalError("; ".join(reader.problems))
        return config

    @classmethod
    def _from_reader(cls, reader: SettingsReader) -> MediaConfig:
        return cls(
            api_key=reader.text("LIVEKIT_API_KEY"),
            api_secret=reader.secret("LIVEKIT_API_SECRET"),
            host=reader.text("CHIBO_MEDIA_HOST", "127.0.0.1"),
            port=reader.number("CHIBO_MEDIA_PORT", 7880, _NOT_A_PORT),
            udp_port=reader.number("CHIBO_MEDIA_UDP_PORT", 7882, _NOT_A_PORT),
            tcp_port=reader.number("CHIBO_MEDIA_TCP_PORT", 7881, _NOT_A_PORT),
            node_ips=reader.items("CHIBO_MEDIA_NODE_IP"),
            tls_cert=reader.text("CHIBO_MEDIA_TLS_CERT"),
            tls_key=reader.text("CHIBO_MEDIA_TLS_KEY"),
            turn_urls=reader.items("CHIBO_MEDIA_TURN_URLS"),
            turn_secret=reader.secret("CHIBO_MEDIA_TURN_SECRET"),
            metrics_token=reader.secret("CHIBO_METRICS_TOKEN"),
            video_codecs=tuple(name.lower() for name in reader.items("CHIBO_MEDIA_CODECS", "vp8")),
            workers=reader.number("CHIBO_MEDIA_WORKERS", default_workers(), _NOT_A_NUMBER),
            listen_fds=reader.numbers("CHIBO_MEDIA_FDS", _NOT_A_NUMBER),
        )


def default_workers() -> int:
    """Returns the default number of workers: one for each usable CPU, or one outside Linux."""
    return min(len(os.sched_getaffinity(0)), MAX_WORKERS) if SUPPORTS_WORKERS else 1
