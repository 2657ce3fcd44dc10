"""One call: negotiates its media, runs its media process, and relays the application's orders."""

import asyncio
import errno
import random
import socket
import time
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Protocol

import structlog
from websockets.asyncio.client import ClientConnection
from websockets.exceptions import WebSocketException

from server.base import gateway_protocol as protocol
from server.base.confined import runner
from server.base.gateway_protocol import HangUp, Hearing, Key
from server.base.model import Model
from server.base.settings.gateway import PORTS_PER_CALL
from server.base.sizes import MB
from server.config import Config
from server.gateway import app_socket
from server.gateway.media import messages
from server.gateway.media.messages import KeyframeWanted, Negotiated, Setup
from server.gateway.media.negotiation import Negotiation
from signaling.shared.files import is_dir
from signaling.shared.tasks import first_result, spawn

LIMITS = runner.Limits(seconds=24 * 3600, memory=3072 * MB)
RETRY_INTERVAL = 1.0  # seconds between two attempts to reach the application
STALLS_AFTER = 10.0  # seconds without a report of the media process
HANGS_AFTER = 90.0  # seconds without a report of the media process
FAREWELL = 30.0  # seconds that the last prompts may take
SAME_KEYS_WITHIN = 5.0  # seconds between a key's RTP event and its SIP INFO
MAX_UNSENT = 64  # reports
RECEIVE_BUFFER = MB  # a keyframe arrives between two polls
log = structlog.get_logger()


class Dialog(Protocol):
    """The SIP side of a call."""

    def hang_up(self) -> None: ...
    def request_keyframe(self) -> None: ...


class Call:
    """A telephone's call, or with `system_id` a room system's. `secure`: it came over TLS.

    Raises OSError if no ports are free. The owner must call `close`.
    """

    def __init__(
        self,
        config: Config,
        prompts: Path,
        dialog: Dialog,
        call_id: str,
        system_id: str | None,
        *,
        secure: bool,
    ) -> None:
        if not system_id and not is_dir(prompts):
            raise OSError(errno.ENOENT, "no telephone prompts")
        self._config = config
        self._prompts = prompts
        self._dialog = dialog
        self._id = call_id
        path = protocol.ROOM_SYSTEM_PATH if system_id else protocol.TELEPHONE_PATH
        self._path = path.format(call_id=call_id, system_id=system_id)
        kinds = ("audio", "video") if system_id else ("audio",)
        self._sockets = _bind(config.gateway.host, config.gateway.rtp_ports, 2 * len(kinds))
        pairs = zip(self._sockets[::2], self._sockets[1::2], strict=True)
        self._pairs = dict(zip(kinds, pairs, strict=True))
        self._negotiation = Negotiation(
            config.gateway.public_ip,
            {kind: media.getsockname()[1] for kind, (media, _) in self._pairs.items()},
            offers_srtp=secure,
            requires_srtp=bool(system_id),
        )
        self._process: asyncio.subprocess.Process | None = None
        self._task: asyncio.Task[None] | None = None
        self._closed = asyncio.Event()
        self._reports = asyncio.Queue[protocol.CallReport](MAX_UNSENT)
        self._hearing = Hearing(hearing=False)
        self._ordered_at = 0.0  # when the application last sent anything
        self._key_by_sip = False  # of the last key
        self._key_at = 0.0  # of the last key

    def offer(self, *, refresh: bool = False) -> str:
        return self._negotiation.offer(refresh=refresh)

    def answer(self, offer: str) -> str:
        """Raises Unsupported, after which the call goes on unchanged."""
        answer = self._negotiation.answer(offer)
        self._send_streams()
        return answer

    def accept(self, answer: str) -> None:
        """Takes the answer to `offer`. Raises Unsupported."""
        self._negotiation.accept(answer)
        self._send_streams()

    def start(self) -> None:
        if not self._task and not self._closed.is_set():
            self._task = spawn(self._run())

    def press(self, key: str) -> None:
        """Takes a key that came by SIP INFO."""
        with suppress(ValueError):  # the keys A to D
            self._report_key(Key(key=key), by_sip=True)

    def send_keyframe(self) -> None:
        self._order(KeyframeWanted())

    async def close(self) -> None:
        self._closed.set()
        if self._task:
            await asyncio.wait([self._task])
        for each in self._sockets:
            each.close()

    async def _run(self) -> None:
        job = runner.Job(
            ["server.gateway.media.process"],
            LIMITS,
            readable=[self._prompts],
            sockets=[each.fileno() for each in self._sockets],
        )
        setup = Setup(
            engine_url=self._config.livekit_internal_url,
            prompts=str(self._prompts),
            sockets={kind: (a.fileno(), b.fileno()) for kind, (a, b) in self._pairs.items()},
        )
        try:
            async with runner.running(job) as self._process:
                self._order(setup)
                self._send_streams()
                await first_result(
                    self._read_reports(), self._stay_connected(), self._closed.wait()
                )
        finally:
            self._process = None
            if not self._closed.is_set():
                self._dialog.hang_up()

    async def _read_reports(self) -> None:
        """Returns when the media process has ended, or hangs."""
        assert self._process and self._process.stdout  # noqa: PT018
        reported_at = time.monotonic()
        while time.monotonic() - reported_at < HANGS_AFTER:
            try:
                line = await asyncio.wait_for(self._process.stdout.readline(), STALLS_AFTER)
            except TimeoutError:  # on an overloaded machine it may yet recover
                self._report_hearing(Hearing(hearing=False))
                continue
            if not line:
                return
            reported_at = time.monotonic()
            match report := messages.REPORT.validate_json(line):
                case KeyframeWanted():
                    self._dialog.request_keyframe()
                case Hearing():
                    self._report_hearing(report)
                case messages.JoinFailed():
                    log.warning("call_without_engine", call=self._id, reason=report.reason)
                case Key():
                    self._report_key(report, by_sip=False)
                case _:
                    self._report(report)
        log.warning("call_ended", call=self._id, reason="its media process does not answer")

    async def _stay_connected(self) -> None:
        """Returns if the application stays away, or has ended the call."""
        self._ordered_at = time.monotonic()
        while time.monotonic() - self._ordered_at < protocol.RECONNECT_WITHIN:
            with suppress(OSError, WebSocketException):
                async with app_socket.connect(self._config, self._path) as app:
                    ended = await self._relay(app)
                if ended:
                    await asyncio.sleep(FAREWELL)
                    return
            await asyncio.sleep(RETRY_INTERVAL)
            # Keys from meanwhile might answer another question than the one that the caller heard.
            self._reports = asyncio.Queue(MAX_UNSENT)
            self._report(self._hearing)
        log.warning("call_ended", call=self._id, reason="the application does not answer")

    async def _relay(self, app: ClientConnection) -> bool:
        """Relays until the connection ends. Returns whether the application ended the call."""
        sender = spawn(self._send_reports(app), handled=(WebSocketException,))
        try:
            async for text in app:
                self._ordered_at = time.monotonic()
                self._order(order := protocol.CALL_ORDER.validate_json(text))
                if isinstance(order, HangUp):
                    return True
        except asyncio.CancelledError:
            with suppress(WebSocketException):
                await app.send(HangUp().model_dump_json())
                await app.close()
            raise
        finally:
            sender.cancel()
        return False

    async def _send_reports(self, app: ClientConnection) -> None:
        while True:
            await app.send((await self._reports.get()).model_dump_json())

    def _report_hearing(self, hearing: Hearing) -> None:
        if hearing != self._hearing:
            self._hearing = hearing
            self._report(hearing)

    def _report_key(self, key: Key, *, by_sip: bool) -> None:
        """Some exchanges send each key both by RTP and by SIP. Only the first way counts."""
        now = time.monotonic()
        if by_sip == self._key_by_sip or now - self._key_at > SAME_KEYS_WITHIN:
            self._key_by_sip = by_sip
            self._key_at = now
            self._report(key)

    def _report(self, report: protocol.CallReport) -> None:
        with suppress(asyncio.QueueFull):
            self._reports.put_nowait(report)

    def _send_streams(self) -> None:
        if self._negotiation.streams:
            self._order(Negotiated(streams=self._negotiation.streams))

    def _order(self, order: Model) -> None:
        if self._process and self._process.stdin and not self._process.stdin.is_closing():
            self._process.stdin.write(messages.as_line(order))


def _bind(host: str, ports: range, count: int) -> list[socket.socket]:
    """Binds consecutive UDP ports.

    They are chosen at random, because a call that has just ended may still be sending to its own.
    """
    firsts = ports[::PORTS_PER_CALL][: len(ports) // PORTS_PER_CALL]
    for first in random.sample(firsts, len(firsts)):
        with suppress(OSError), ExitStack() as on_failure:
            bound = []
            for port in range(first, first + count):
                bound.append(on_failure.enter_context(socket.socket(type=socket.SOCK_DGRAM)))
                bound[-1].setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, RECEIVE_BUFFER)
                bound[-1].bind((host, port))
            on_failure.pop_all()
            return bound
    raise OSError(errno.EADDRINUSE, "no free RTP ports")
