"""Python bindings of the native media path: its send queue, transports and UDP port."""

import secrets
import socket
import struct
from collections.abc import Callable, Iterator
from types import ModuleType
from typing import Any, NamedTuple
from weakref import WeakValueDictionary

from signaling.sfu import openssl, packet_errors, srtp_encrypt, stun
from signaling.wire.rtp import Packet

PacketHandler = Callable[[bytes, float], None]  # takes a decrypted packet and the current time


class KnownStream(NamedTuple):
    """An incoming RTP stream with the objects that forward it in C.

    Redundant audio (RED) goes to `red_fanout` unchanged, and to `fanout` without its redundant
    blocks. Both are `NativeFanout` objects, whose module imports this one.
    """

    ssrc: int
    payload_type: int
    fanout: Any
    red_fanout: Any = None


class NativeMedia:
    """The queue of outgoing packets; one for the process, because libsrtp works in its buffers."""

    def __init__(self, module: ModuleType) -> None:
        self.ffi: Any = module.ffi
        self.lib: Any = module.lib
        self.handle = self.ffi.gc(self.lib.media_new(), self.lib.media_free)
        if not self.handle:
            raise MemoryError
        self.transports: WeakValueDictionary[int, NativeTransport] = WeakValueDictionary()
        self.batching = False
        self.deltas = self.ffi.new("uint8_t[]", self.lib.ARRIVALS)
        self._last_transport_id = 0
        # The C functions write their results to these three.
        self._item = self.ffi.new("item_t *")
        self._transport_id = self.ffi.new("int *")
        self._data = self.ffi.new("uint8_t **")

    def use_srtp(self, protect: int, unprotect: int, unprotect_rtcp: int) -> None:
        """Gives the C code the addresses of libsrtp's functions, as pylibsrtp has loaded it."""
        pointers = (self.ffi.cast("void *", p) for p in (protect, unprotect, unprotect_rtcp))
        self.lib.media_use_srtp(self.handle, *pointers)

    @property
    def sent(self) -> int:
        """The number of datagrams sent so far."""
        return int(self.lib.media_sent(self.handle))

    def register(self, transport: NativeTransport) -> int:
        """Registers a transport, and returns the id by which the C code refers to it."""
        self._last_transport_id += 1
        self.transports[self._last_transport_id] = transport
        return self._last_transport_id

    def __enter__(self) -> None:
        """Begins a batch, whose packets are sent together when it ends."""
        self.batching = True

    def __exit__(self, *error: object) -> None:
        self.batching = False
        self.flush()

    def flush_unless_batching(self) -> None:
        """Sends what is queued, unless a batch is in progress."""
        if not self.batching:
            self.flush()

    def flush(self) -> None:
        """Sends the queued packets; those without a UDP route go to a Python callback."""
        while self.lib.media_flush(self.handle):
            pending = list(self._packets_for_python())
            self.lib.media_handed_clear(self.handle)
            for transport, data in pending:
                if transport is not None:
                    try:
                        transport.send_protected(data)
                    except Exception as error:
                        packet_errors.report(error)

    def _packets_for_python(self) -> Iterator[tuple[NativeTransport | None, bytes]]:
        """Yields the packets that C cannot send, each with its transport if that still exists."""
        index = 0
        while True:
            size = self.lib.media_handed(self.handle, index, self._transport_id, self._data)
            if size < 0:
                return
            transport = self.transports.get(self._transport_id[0])
            yield transport, bytes(self.ffi.buffer(self._data[0], size))
            index += 1

    def forward(self, fanout: Any, outlet: Any, packet: Packet, seq: int, now: float) -> None:
        """Has the C code forward a packet from Python to one subscriber, or to all if NULL."""
        extensions = b"".join(
            bytes((number, len(value))) + value
            for number, value in packet.extensions.items()
            if number and value
        )
        payload = packet.payload
        self.lib.media_forward(
            self.handle,
            fanout,
            outlet,
            seq,
            packet.marker,
            packet.timestamp,
            extensions,
            len(extensions),
            payload,
            len(payload),
            now,
        )
        self.flush_unless_batching()

    def ingest(self, transport: NativeTransport, data: bytes, now: float) -> None:
        item = self._item
        if self.lib.media_ingest(self.handle, transport.state, data, len(data), now, item):
            transport.dispatch_incoming(item, bytes(self.ffi.buffer(item.data, item.size)), now)
        self.flush_unless_batching()


class NativeTransport:
    """One client's transport: calling it sends one packet made by Python.

    `send_protected` sends the packets that the C code has encrypted but cannot send itself.
    `on_rtp` and `on_rtcp` receive decrypted packets. The transport neither receives nor sends
    until `open` is called, except that an `unencrypted` one, as tests use, is open at once.
    """

    def __init__(
        self,
        media: NativeMedia,
        send: Callable[[bytes], None],
        send_protected: Callable[[bytes], None],
        unencrypted: bool = False,
    ) -> None:
        self.media = media
        self.send = send
        self.send_protected = send_protected
        self.state = media.ffi.new("transport_t *")
        self.state.id = media.register(self)
        self.state.plain = self.state.open = int(unencrypted)
        self.state.socket = -1
        self.on_rtp: PacketHandler = lambda data, now: None
        self.on_rtcp: PacketHandler = lambda data, now: None
        self.waited = 0.0  # seconds that the packet given to `on_rtp` lay in the kernel
        self.feedback: object = None  # what `state.stable` points into
        self._cipher: object = None  # what `state.cipher` points into
        self._feed: Any = None  # what `state.feed` points into
        self._consent: Any = None  # what `state.consent` points to
        self._streams: Any = None
        self._expected: list[KnownStream] = []  # what `_streams` points into

    def __call__(self, packet: bytes) -> None:
        self.send(packet)

    def ingest(self, data: bytes, now: float) -> None:
        """Processes a media packet that did not arrive on the UDP port, e.g. over TCP."""
        self.media.ingest(self, data, now)

    def open(self, tx: int, rx: int, gcm: bytes = b"") -> None:
        """Starts SRTP with the addresses of libsrtp sessions, which the caller keeps alive."""
        if gcm:
            self._cipher = srtp_encrypt.prepare(self.media.ffi, self.state.cipher, gcm)
        cast = self.media.ffi.cast
        self.state.tx = cast("void *", tx)
        self.state.rx = cast("void *", rx)
        self.state.open = 1

    def open_feed(self, room: int) -> None:
        """Begins to collect a recorder's packets for `take_feed`, up to `room` bytes."""
        allocate_uncleared = self.media.ffi.new_allocator(should_clear_after_alloc=False)
        self.state.feed = self._feed = allocate_uncleared("uint8_t[]", room)
        self.state.feed_room = room
        self.state.open = self.state.records = 1

    def take_feed(self) -> bytes:
        size = self.state.feed_size
        self.state.feed_size = 0
        return bytes(self.media.ffi.buffer(self._feed, size))

    def close(self) -> None:
        self.state.open = 0
        self.state.tx = self.state.rx = self.media.ffi.NULL

    def route(self, fd: int, address: bytes) -> None:
        """Sets the UDP socket and destination; with an empty address, Python does the sending."""
        self.media.ffi.memmove(self.state.address, address, len(address))
        self.state.socket = fd
        self.state.address_size = len(address)

    def answer_repeats(
        self, check: stun.Request, response: bytes, password: str, now: float
    ) -> None:
        """Lets the C code answer repeats of this check on the current route, until `take_check`."""
        sha1 = openssl.functions(self.media.ffi, "sha1_t")
        if sha1 is None or len(check.raw) > self.media.lib.MAX_CHECK:
            return
        consent = self.media.ffi.new("consent_t *")
        consent.sha1 = sha1
        consent.password = password.encode()
        consent.heard = now
        consent.request = check.raw
        consent.request_size = len(check.raw)
        consent.response = response
        consent.response_size = len(response)
        consent.integrity_at = check.integrity_at
        self.state.consent = self._consent = consent

    @property
    def last_check(self) -> float | None:
        """When the last repeated check arrived; None unless the C code answers them."""
        return None if self._consent is None else self._consent.heard

    def take_check(self) -> tuple[stun.Request, float] | None:
        """Leaves all further checks to Python; returns the last one and when it arrived."""
        consent = self._consent
        self._consent = None
        self.state.consent = self.media.ffi.NULL
        if consent is None:
            return None
        check = stun.parse(self.media.ffi.buffer(consent.request, consent.request_size)[:])
        return None if check is None else (check, consent.heard)

    def dispatch_incoming(self, item: Any, data: bytes, now: float) -> None:
        """Passes a packet that the C code left to Python on to `on_rtcp` or `on_rtp`."""
        if item.kind == self.media.lib.RTCP:
            self.on_rtcp(data, now)
        else:
            self.waited = item.waited
            self.on_rtp(data, now)

    def expect(self, streams: list[KnownStream], transport_cc_id: int, audio_level_id: int) -> None:
        """Registers the incoming streams that the C code may forward without Python.

        The two ids are those of the RTP header extensions that carry the transport-wide sequence
        number and the audio level.
        """
        self._expected = streams
        self.state.stream_count = 0
        self._streams = self.media.ffi.new("stream_t[]", len(streams) or 1)
        for index, (ssrc, payload_type, fanout, red_fanout) in enumerate(streams):
            stream = self._streams[index]
            stream.ssrc = ssrc
            stream.payload_type = payload_type
            stream.fanout = fanout.state
            if red_fanout is not None:
                stream.whole = red_fanout.state
        self.state.streams = self._streams
        self.state.stream_count = len(streams)
        self.state.transport_cc = transport_cc_id & 0xFF
        self.state.level = audio_level_id & 0xFF

    def is_steady(self, pause_seconds: float, now: float) -> bool:
        """Whether no stream has started, paused for `pause_seconds`, or is needed by Python."""
        return bool(self.media.lib.streams_steady(self.state, pause_seconds, now))

    def take_run(self, first: int) -> tuple[int, bytes] | None:
        """Takes the packet arrival times noted in C, as (reference time, deltas).

        Returns None unless their sequence numbers are consecutive from `first`.
        """
        deltas = self.media.deltas
        count = self.state.arrival_count
        reference = self.media.lib.arrivals_run(self.state, first & 0xFFFF, deltas)
        return None if reference < 0 else (reference, self.media.ffi.buffer(deltas, count)[:])

    def take_arrivals(self) -> Iterator[tuple[int, float]]:
        """Takes the (transport-wide number, arrival time) pairs that the C code has recorded."""
        state = self.state
        unpack = self.media.ffi.unpack
        count = state.arrival_count
        numbers = unpack(state.arrival_numbers, count)
        times = unpack(state.arrival_times, count)
        state.arrival_count = 0
        return zip(numbers, times, strict=True)


class NativePort:
    """Reads one UDP socket in C, and routes packets to transports by their address."""

    def __init__(self, media: NativeMedia) -> None:
        self.media = media
        self._lib = media.lib
        self._ffi = media.ffi
        self._handle = media.ffi.gc(media.lib.port_new(secrets.randbits(64)), media.lib.port_free)
        if not self._handle:
            raise MemoryError
        self._transports: dict[bytes, NativeTransport] = {}  # what the table points to
        self._items = media.ffi.new("item_t[]", media.lib.BATCH)
        self._count = media.ffi.new("int *")

    def listen(self, addresses: dict[bytes, NativeTransport]) -> None:
        """Replaces all known addresses."""
        self._lib.port_clear(self._handle)
        self._transports = {}
        for address, transport in addresses.items():
            self.add(address, transport)

    def add(self, address: bytes, transport: NativeTransport) -> None:
        if self._lib.port_listen(self._handle, address, len(address), transport.state):
            self._transports[address] = transport

    def waited(self) -> float:
        """Returns the seconds that the last datagram read had spent in the socket; 0 if unknown."""
        return float(self._lib.media_waited(self.media.handle))

    def receive(self, fd: int, now: float, datagram: Callable[[bytes, bytes], None]) -> int:
        """Reads a batch and returns its size; non-media goes to `datagram(data, address)`."""
        media = self.media
        items = self._items
        count = self._lib.media_receive(media.handle, self._handle, fd, now, items, self._count)
        for index in range(count):
            item = items[index]
            data = self._ffi.buffer(item.data, item.size)[:]
            try:
                if item.kind == self._lib.DATAGRAM:
                    datagram(data, self._ffi.buffer(item.address, item.address_size)[:])
                elif (transport := media.transports.get(item.transport)) is not None:
                    transport.dispatch_incoming(item, data, now)
            except Exception as error:
                packet_errors.report(error)
        media.flush_unless_batching()
        return int(self._count[0])


def sockaddr(address: tuple[Any, ...]) -> bytes:
    """Packs a Python socket address as a C sockaddr_in (8 bytes) or sockaddr_in6 (28)."""
    host, port = address[:2]
    if len(address) == 2:
        packed = socket.inet_pton(socket.AF_INET, host)
        return struct.pack("=H", socket.AF_INET) + struct.pack("!H", port) + packed
    flow, scope = address[2:]
    packed = socket.inet_pton(socket.AF_INET6, host.partition("%")[0])
    return (
        struct.pack("=H", socket.AF_INET6)
        + struct.pack("!HI", port, flow)
        + packed
        + struct.pack("=I", scope)
    )


def address_of(data: bytes) -> tuple[Any, ...]:
    """Unpacks a C sockaddr into a Python socket address."""
    (port,) = struct.unpack_from("!H", data, 2)
    if len(data) == 8:
        return socket.inet_ntop(socket.AF_INET, data[4:]), port
    (flow,) = struct.unpack_from("!I", data, 4)
    (scope,) = struct.unpack_from("=I", data, 24)
    return socket.inet_ntop(socket.AF_INET6, data[8:24]), port, flow, scope
