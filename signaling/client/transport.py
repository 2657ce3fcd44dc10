"""The client's media transport: ICE, DTLS and SRTP over one UDP socket."""

import asyncio
import contextlib
import logging
import socket
import time
from collections.abc import Callable, Iterable, Sequence

from aiortc import RTCSctpTransport

from signaling.client.errors import ConnectionLost
from signaling.client.ice import Address, IceAgent
from signaling.dtls import Handshake, RecordChannel, Srtp
from signaling.wire.sdp import SCTP_PORT, Transport

log = logging.getLogger(__name__)

RECEIVE_BUFFER = 4 << 20  # a burst of keyframes from a whole room
DATAGRAMS_PER_WAKE = 64
# A busy socket is polled instead of waited on: each wake-up costs as much as half a packet, and a
# recording needs no lower latency. All sockets of a process are polled in the same wake-up. The
# interval is no multiple of a frame's length, so that some packets of each stream are read just as
# they arrive: the recorder timestamps a track by its fastest packet.
POLL_INTERVAL = 0.037  # seconds
# A poll that is this late shows an overloaded machine; the next one reads a larger batch.
OVERLOAD_DELAY = 0.008
LONG_POLL_INTERVAL = 3 * POLL_INTERVAL
TIMER_MARGIN = 0.001  # seconds by which a timer may come before its time
CONNECT_WITHIN = 10.0
NEVER = float("inf")
MIN_DATAGRAM_SIZE = 13  # bytes; shorter datagrams are ignored
# The protocols that share the socket are told apart by a datagram's first byte (RFC 7983).
STUN_FIRST_BYTES = frozenset(range(4))
DTLS_FIRST_BYTES = frozenset(range(20, 64))
SRTP_FIRST_BYTES = frozenset(range(128, 192))
RTCP_PACKET_TYPES = frozenset(range(192, 224))  # in the second byte (RFC 5761 §4)

PacketSink = Callable[[bytes, int], None]

# Unlike the monotonic clock, the boot-time clock goes on while a laptop sleeps.
_STEADY_CLOCK = getattr(time, "CLOCK_BOOTTIME", time.CLOCK_MONOTONIC)
_WALL_START = time.time_ns() - time.clock_gettime_ns(_STEADY_CLOCK)


def now_ns() -> int:
    """Returns Unix nanoseconds from a clock that is set at process start and never steps."""
    return _WALL_START + time.clock_gettime_ns(_STEADY_CLOCK)


class MediaTransport:
    """An encrypted media connection that passes packets to `on_rtp` and `on_rtcp`.

    `on_lost` is called once, with the reason, when an established connection breaks.
    """

    def __init__(
        self,
        host: str,
        *,
        controlling: bool,
        on_rtp: PacketSink,
        on_rtcp: PacketSink,
        on_lost: Callable[[str], None],
    ) -> None:
        self._loop = asyncio.get_running_loop()
        self._on_rtp = on_rtp
        self._on_rtcp = on_rtcp
        self._on_lost = on_lost
        family = socket.AF_INET6 if ":" in host else socket.AF_INET
        self._socket = socket.socket(family, socket.SOCK_DGRAM)
        self._socket.setblocking(False)
        self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, RECEIVE_BUFFER)
        self._socket.bind(("::" if family == socket.AF_INET6 else "0.0.0.0", 0))
        self._loop.add_reader(self._socket, self._on_readable)
        self._ice = IceAgent(controlling=controlling, now=self._loop.time())
        self._records = RecordChannel(self._send)
        self._handshake = Handshake(self._records)
        self._handshake.on_end = lambda: self._report_loss("the server ended the media connection")
        # Its data channels are unused, but LiveKit reads no RTCP until they are connected, and
        # so would send no lost packet again.
        self._sctp = RTCSctpTransport(self._handshake.transport)
        self._srtp: Srtp | None = None
        self._path_selected = asyncio.Event()
        self._timer: asyncio.TimerHandle | None = None
        self._connected = False
        self._closed = False
        self._owner_polls = False
        self._has_new_media = False
        self._poll_due_at = NEVER
        self._poll_delay = 0.0  # seconds by which the last poll ended after it was due
        self.behind = False  # the socket has unread packets
        self._buffer = bytearray(2048)
        self._view = memoryview(self._buffer)
        port = self._socket.getsockname()[1]
        self.local = Transport(
            self._ice.ufrag,
            self._ice.password,
            self._handshake.fingerprint,
            (f"1 1 udp 2130706431 {host} {port} typ host",),
        )

    def set_remote(self, ufrag: str, password: str, *, lite: bool) -> None:
        if lite:
            self._ice.controlling = True
        self._ice.set_remote(ufrag, password)
        self._tick()

    def add_candidates(self, addresses: Iterable[Address]) -> None:
        for address in addresses:
            self._ice.add_candidate(address)
        self._tick()

    async def connect(self, fingerprints: Sequence[tuple[str, str]], *, dtls_client: bool) -> None:
        """Waits for ICE, then does the DTLS handshake. Raises ConnectionLost if either fails."""
        try:
            async with asyncio.timeout(CONNECT_WITHIN):
                await self._path_selected.wait()
                self._srtp = await self._handshake.connect(fingerprints, dtls_client)
                await self._sctp.start(None, SCTP_PORT)
        except TimeoutError:
            ice_ok = self._path_selected.is_set()
            reason = "no DTLS answer from the server" if ice_ok else "no media path to the server"
            raise ConnectionLost(reason) from None
        except ConnectionError as error:
            raise ConnectionLost(str(error)) from None
        self._connected = True

    @property
    def connected(self) -> bool:
        return self._connected and not self._closed

    @property
    def unread(self) -> float:
        """The seconds by which reading the socket lags behind its schedule."""
        return max(self._poll_delay, self._loop.time() - self._poll_due_at)

    def poll(self) -> None:
        """Reads the waiting packets. An owner that calls this once must go on calling it."""
        if self.connected:
            if not self._owner_polls:
                self._owner_polls = True
                self._loop.remove_reader(self._socket)
            self._read_datagrams()

    def note_media(self) -> None:
        """Notes that media arrived over the WebSocket, which shows that the server is alive."""
        self._has_new_media = True

    def send_rtp(self, packet: bytes) -> None:
        if self.connected and self._srtp is not None:
            self._send(self._srtp.protect(packet))

    def send_rtcp(self, packet: bytes) -> None:
        if self.connected and self._srtp is not None:
            self._send(self._srtp.protect_control(packet))

    async def close(self) -> None:
        if self._closed:
            return
        with contextlib.suppress(Exception):  # a dead peer must not keep the socket open
            await self._sctp.stop()
        with contextlib.suppress(Exception):
            await self._handshake.stop()
        self._closed = True
        self._records.close()
        if self._timer:
            self._timer.cancel()
        self._loop.remove_reader(self._socket)
        self._socket.close()

    def _report_loss(self, reason: str) -> None:
        if self.connected:
            self._connected = False
            self._on_lost(reason)

    def _tick(self) -> None:
        if self._closed:
            return
        if self._timer:
            self._timer.cancel()
        now = self._loop.time()
        if self._has_new_media:
            self._has_new_media = False
            self._ice.heard(now)
        for data, address in self._ice.poll(now):
            self._send_to(data, address)
        if self._connected and not self._ice.alive(now):
            self._report_loss("the server stopped answering")
        self._timer = self._loop.call_later(0.5 if self._ice.selected else 0.05, self._tick)

    def _send(self, data: bytes | memoryview | None) -> None:
        if data is not None and self._ice.selected is not None:
            self._send_to(data, self._ice.selected)

    def _send_to(self, data: bytes | memoryview, address: Address) -> None:
        # A full buffer or an unreachable candidate is loss, which the protocols above expect.
        with contextlib.suppress(OSError):
            self._socket.sendto(data, address)

    def _on_readable(self) -> None:
        """Reads from a socket that was idle, and switches to polling it once connected."""
        if self._connected:
            self._loop.remove_reader(self._socket)
            self._poll_due_at = self._loop.time()
            self._poll()
        else:
            self._read_datagrams()

    def _poll(self) -> None:
        count = 0
        try:
            count = 0 if self._closed else self._read_datagrams()
        finally:  # whatever goes wrong with one packet, the next ones are read
            self.behind = count == DATAGRAMS_PER_WAKE
            if not self._closed and not self._owner_polls:
                if self.behind:
                    self._loop.call_soon(self._poll)
                elif count:
                    self._schedule_poll()
                else:
                    self._poll_due_at = NEVER
                    self._poll_delay = 0.0
                    self._loop.add_reader(self._socket, self._on_readable)

    def _schedule_poll(self) -> None:
        now = self._loop.time()
        self._poll_delay = now - self._poll_due_at
        pause = LONG_POLL_INTERVAL if self._poll_delay > OVERLOAD_DELAY else POLL_INTERVAL
        self._poll_due_at = now + pause - now % pause + TIMER_MARGIN
        self._loop.call_at(self._poll_due_at, self._poll)

    def _read_datagrams(self) -> int:
        """Handles up to DATAGRAMS_PER_WAKE waiting datagrams, and returns their number."""
        for count in range(DATAGRAMS_PER_WAKE):
            if self._closed:  # a sink may have ended the connection
                return count
            try:
                size, address = self._socket.recvfrom_into(self._buffer)
            except OSError:
                return count
            if size < MIN_DATAGRAM_SIZE:
                continue
            first_byte = self._buffer[0]
            if first_byte in SRTP_FIRST_BYTES:
                # Each packet is timed separately, because the process may stall between two.
                self._on_srtp(size, now_ns())
            elif first_byte in DTLS_FIRST_BYTES:
                self._records.push(bytes(self._view[:size]))
            elif first_byte in STUN_FIRST_BYTES:
                self._on_stun(bytes(self._view[:size]), address[:2])
        return DATAGRAMS_PER_WAKE

    def _on_srtp(self, size: int, arrival: int) -> None:
        if self._srtp is None:
            return
        is_rtcp = self._buffer[1] in RTCP_PACKET_TYPES
        packet = self._srtp.unprotect(self._view[:size], is_rtcp)
        if packet is None:
            log.debug("a packet failed authentication or was repeated")
        elif is_rtcp:
            self._on_rtcp(packet, arrival)
        else:
            self._has_new_media = True
            self._on_rtp(packet, arrival)

    def _on_stun(self, data: bytes, address: Address) -> None:
        for reply, destination in self._ice.receive(data, address, self._loop.time()):
            self._send_to(reply, destination)
        if self._ice.selected is not None and not self._path_selected.is_set():
            self._path_selected.set()
            self._tick()
