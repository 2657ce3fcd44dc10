"""The port multiplexer: all peers share one UDP and one TCP port. A STUN check identifies the peer;
later packets are routed by its address."""

import asyncio
import contextlib
import logging
import socket
import sys
from collections.abc import Callable
from typing import Any

from signaling.config import RECEIVE_BUFFER, SOCKET_BUFFER
from signaling.sfu import media_path, packet_errors, stun
from signaling.sfu.addresses import HOST_UDP
from signaling.sfu.ice import MAX_ADDRESSES, IceLite, Path
from signaling.sfu.ingress_filter import IngressFilter
from signaling.sfu.native import NativePort, address_of, sockaddr
from signaling.sfu.polling import PollScheduler

log = logging.getLogger(__name__)

BATCH = 64  # datagrams read per wake-up, so that a flood cannot starve signalling
MAX_DATAGRAM = 2048
# Under load, a port that wakes us twice within BUSY seconds is polled instead of waited on, until
# EMPTY polls in a row have found nothing.
BUSY = 0.004
EMPTY = 4
# Batches read before other work runs. With only one, upkeep and signalling would get most of an
# overloaded machine, the socket buffer would overflow, and the repairs would be more upkeep still.
MAX_BATCHES = 16
SO_RCVBUFFORCE = 33  # Linux; Python has no name for it
SO_TIMESTAMPNS = 35  # likewise


class UdpPath:
    __slots__ = ("address", "dropped", "sock")
    preference = HOST_UDP

    def __init__(self, sock: socket.socket, address: tuple[Any, ...]) -> None:
        self.sock = sock
        self.address = address
        self.dropped = 0

    def send(self, data: bytes | memoryview) -> None:
        try:
            self.sock.sendto(data, self.address)
        except OSError:  # full buffer or unreachable: the receiver's feedback deals with loss
            self.dropped += 1


class Mux:
    """Routes datagrams to peers. Only authenticated checks create or move an address."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock
        self._by_ufrag: dict[str, IceLite] = {}
        self._by_address: dict[object, IceLite] = {}
        self._sock: socket.socket | None = None
        self._woken = float("-inf")
        self._empty = 0
        self.polling = PollScheduler()
        self._batching = False
        self._received = 0  # datagrams
        self.caught_up = 0.0  # what arrived before this time has been read
        self._overflowed = False  # in this backlog: a full buffer limits the age of its datagrams
        self._due = 0.0  # when the current poll was due
        self._full = False  # the last read filled a whole batch
        self._filter = IngressFilter()
        self._admitted: frozenset[str] | None = None
        media = media_path.media()
        self._native = NativePort(media) if media is not None else None

    def bind(self, host: str, port: int, admitted: frozenset[str] | None = None) -> int:
        """Opens the UDP socket and starts reading. Returns the port. Raises OSError.

        If given, only the `admitted` addresses may become a peer's; others get no answer.
        """
        family = socket.AF_INET6 if ":" in host else socket.AF_INET
        sock = socket.socket(family, socket.SOCK_DGRAM)
        sock.setblocking(False)
        if family == socket.AF_INET6:
            sock.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
        for option in (socket.SO_RCVBUF, socket.SO_SNDBUF):
            sock.setsockopt(socket.SOL_SOCKET, option, SOCKET_BUFFER)
        if sys.platform == "linux":
            sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, RECEIVE_BUFFER)  # up to rmem_max
            with contextlib.suppress(PermissionError):
                sock.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, RECEIVE_BUFFER)
        if self._native is not None:
            sock.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMPNS, 1)
        try:
            sock.bind((host, port))
        except OSError:
            sock.close()
            raise
        self._sock = sock
        self._admitted = admitted
        native = self._native
        log.info("media is forwarded by %s", "Python" if native is None else "native code")
        asyncio.get_running_loop().add_reader(sock, self._wake)
        return int(sock.getsockname()[1])

    def _wake(self) -> None:
        """Reads from an idle port, or switches to polling if packets come in quick succession."""
        sock = self._sock
        now = self._clock()
        if sock is None:
            return
        before = self._woken
        self._woken = now
        if now - before > BUSY or not self._batching:
            self._read(sock)
        else:
            asyncio.get_running_loop().remove_reader(sock)
            self._empty = 0
            self._due = now
            self._poll()

    def _poll(self) -> None:
        """Reads what arrived since the last poll, and schedules the next one."""
        sock = self._sock
        count = 1
        if sock is None:
            return
        try:
            count = self._read(sock)
        finally:
            self._empty = 0 if count else self._empty + 1
            self._wait(count)

    def _wait(self, count: int) -> None:
        loop = asyncio.get_running_loop()
        if self._sock is None:
            return
        if count == BATCH:
            loop.call_soon(self._poll)
        elif self._empty < EMPTY and self._batching:
            now = self._clock()
            pause = self.polling.next_delay(now - self._due, now)
            self._due = now + pause
            loop.call_later(pause, self._poll)
        else:
            loop.add_reader(self._sock, self._wake)

    def new_agent(self) -> IceLite:
        self.polling.expect_handshake(self._clock())
        agent = IceLite(self._forget)
        self.listen(agent)
        return agent

    def listen(self, agent: IceLite) -> None:
        """Makes the agent's current credentials known; to be called again after a restart."""
        self._by_ufrag = {u: a for u, a in self._by_ufrag.items() if a is not agent}
        for ufrag in agent.credentials:
            self._by_ufrag[ufrag] = agent

    def _forget(self, agent: IceLite) -> None:
        for ufrag in agent.credentials:
            self._by_ufrag.pop(ufrag, None)
        for address in agent.addresses:
            self._by_address.pop(address, None)
        self._sync_native()

    def _sync_native(self) -> None:
        """Rebuilds native code's address table after an address was removed."""
        if self._native is not None:
            self._native.listen(
                {
                    sockaddr(address): agent.native
                    for address, agent in self._by_address.items()
                    if isinstance(address, tuple) and agent.native is not None
                }
            )

    def adapt_polling(self, lag: float, many_rooms: bool, now: float) -> None:
        """Decides whether and how often to poll, from the process's lag and packet rate."""
        self.polling.set_lag(lag, many_rooms)
        # Only native code knows when a datagram came: senders would take a pause for jitter.
        if self._native is not None:
            self.polling.update_rate(self._native.media.sent + self._received, now)
        self._batching = self._native is None or self.polling.should_batch

    def behind(self, now: float) -> float:
        """Returns the age of the unread datagrams or, failing that, the duration of the backlog."""
        return now - self.caught_up if self._full else 0.0

    def _read(self, sock: socket.socket) -> int:
        """Reads and forwards batches of UDP datagrams; returns the size of the last batch."""
        if self._native is None:
            return self._drain(sock, self._clock())
        with self._native.media:
            for _ in range(MAX_BATCHES):
                if (count := self._drain(sock, self._clock())) < BATCH:
                    break
        return count

    def _drain(self, sock: socket.socket, now: float) -> int:
        """Reads at most one batch of datagrams and returns their number."""
        if self._native is None:
            count = self._drain_python(sock, now)
        else:
            count = self._native.receive(
                sock.fileno(),
                now,
                lambda data, address: self._on_datagram(sock, data, address_of(address), now),
            )
        if not self._full:
            self.caught_up = now
            self._overflowed = False
        elif self._native and not self._overflowed and (waited := self._native.waited()):
            self.caught_up = max(self.caught_up, now - waited)
        self._received += count
        self._full = count == BATCH
        if self._full or self._filter.active:
            self._filter.update(sock)
            self._overflowed |= self._filter.active
        return count

    def _drain_python(self, sock: socket.socket, now: float) -> int:
        by_address = self._by_address
        for count in range(BATCH):
            try:
                data, address = sock.recvfrom(MAX_DATAGRAM)
            except BlockingIOError, InterruptedError:
                return count
            except OSError:  # an ICMP error of an earlier send surfaces here
                continue
            if not data:
                continue
            agent = by_address.get(address)
            try:
                if agent is None or not 127 < data[0] < 192:
                    self._on_datagram(sock, data, address, now)
                elif agent.on_media is not None:
                    agent.on_media(data, now)
            except Exception as error:
                packet_errors.report(error)
        return BATCH

    def _on_datagram(
        self, sock: socket.socket, data: bytes, address: tuple[Any, ...], now: float
    ) -> None:
        """Handles a non-media datagram: STUN from anybody, DTLS only from known addresses."""
        if data[0] < 4:
            self.on_check(data, address, now, UdpPath(sock, address), address[0], address[1])
        elif 19 < data[0] < 64 and (agent := self._by_address.get(address)) is not None:
            agent.on_record(data)

    def on_check(
        self, data: bytes, key: object, now: float, path: Path, host: str, port: int
    ) -> IceLite | None:
        """Answers a STUN check over `path`; returns the agent it belongs to, if authentic."""
        if self._admitted is not None and host not in self._admitted:
            return None
        request = stun.parse(data)
        agent = self._by_ufrag.get(request.local_ufrag) if request else None
        if request is None or agent is None:
            return None
        password = agent.credentials[request.local_ufrag]
        if not request.is_signed_by(password):
            return None
        owner = self._by_address.get(key)
        if owner is not agent:
            if owner is not None:
                owner.lose(key)
            self._by_address[key] = agent
        agent.checked(key, path, request, now)
        if owner is not agent:
            if len(agent.addresses) > MAX_ADDRESSES:
                self._by_address.pop(old := agent.spare(), None)
                agent.lose(old)
                self._sync_native()
            elif self._native is not None and agent.native is not None and isinstance(key, tuple):
                self._native.add(sockaddr(key), agent.native)
        response = stun.success(request, host, port, password)
        path.send(response)
        agent.answered(key, request, response, now)
        return agent

    def drop(self, key: object) -> None:
        """Forgets one address, when its TCP connection has closed."""
        agent = self._by_address.pop(key, None)
        if agent is not None:
            agent.lose(key)
        self._sync_native()

    def close(self) -> None:
        if self._sock is not None:
            asyncio.get_running_loop().remove_reader(self._sock)
            self._sock.close()
            self._sock = None
        for agent in set(self._by_ufrag.values()):
            agent.close()
