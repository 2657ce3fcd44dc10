"""The server's transport to one client: DTLS, SRTP and data channels over an ICE-lite agent."""

import asyncio
import secrets
from collections.abc import Callable

from aiortc import RTCDataChannel, RTCDataChannelParameters, RTCSctpCapabilities, RTCSctpTransport

from signaling.dtls import Handshake, Srtp, srtp_functions
from signaling.sfu import media_path
from signaling.sfu.ice import Path
from signaling.sfu.mux import Mux, UdpPath
from signaling.sfu.native import NativeMedia, NativeTransport, sockaddr
from signaling.shared.tasks import spawn
from signaling.wire.sdp import SCTP_PORT

CONNECT_TIMEOUT = 30.0  # seconds for ICE and DTLS together
MAX_PACKET = 1500
MAX_BUFFERED = 4 << 20  # bytes queued in one data channel before messages are dropped
LOSSY_BUFFERED = 64 << 10


def _native() -> NativeMedia | None:
    """Returns the native media path, if any, linked to pylibsrtp's SRTP functions."""
    media = media_path.media()
    if media is not None:
        media.use_srtp(*srtp_functions())
    return media


class Peer:
    """One transport to one client. Callbacks run on the event loop and must not block.

    `on_rtp` and `on_rtcp` get decrypted packets, `on_message` (channel label, bytes);
    `on_connected` and `on_closed` are called at most once each. On the native path `on_rtp` gets
    only what `native` leaves to Python, and `send_rtp` is the transport of native outlets.
    """

    def __init__(self, mux: Mux) -> None:
        self._mux = mux
        self.ice = mux.new_agent()
        self._handshake = Handshake(self.ice.records)
        self._handshake.on_end = self._fail
        self._handshake.on_keys = self.begin
        self._sctp: RTCSctpTransport | None = None
        self._channels: dict[str, RTCDataChannel] = {}
        self._wanted_channels: tuple[str, ...] = ()
        self._srtp: Srtp | None = None
        self._task: asyncio.Task[None] | None = None
        self._data_task: asyncio.Task[None] | None = None
        self.only_gcm = False  # the client is known to support AES-GCM
        self.connected = False
        self.secured = False  # the DTLS handshake is complete too: data channels can open
        self.closed = False
        self.on_rtp: Callable[[bytes, float], None] = lambda data, now: None
        self.on_rtcp: Callable[[bytes, float], None] = lambda data, now: None
        self.on_message: Callable[[str, bytes], None] = lambda label, data: None
        self.on_connected: Callable[[], None] = lambda: None
        self.on_closed: Callable[[], None] = lambda: None
        self.ssrc = secrets.randbits(32)
        self._sent_bytes = self._rejected = 0
        self.send_rtp: Callable[[bytes], None] = self._send_rtp
        self.native: NativeTransport | None = None
        media = _native()
        if media is not None:
            self.native = self.ice.native = NativeTransport(media, self._send_rtp, self._send_raw)
            self.native.on_rtp = lambda data, now: self.on_rtp(data, now)
            self.native.on_rtcp = lambda data, now: self.on_rtcp(data, now)
            self.send_rtp = self.native
            self.ice.on_path = self._on_path

    @property
    def sent_bytes(self) -> int:
        return self._sent_bytes + (self.native.state.sent_bytes if self.native else 0)

    @property
    def rejected(self) -> int:
        """The number of incoming packets rejected as forged or replayed."""
        return self._rejected + (self.native.state.rejected if self.native else 0)

    @property
    def fingerprint(self) -> tuple[str, str]:
        return self._handshake.fingerprint

    @property
    def round_trip(self) -> float:
        """The round-trip time in seconds, measured in the DTLS handshake; 0 until then."""
        return self.ice.records.round_trip

    @property
    def started(self) -> bool:
        return self._task is not None

    def restart_ice(self) -> None:
        self.ice.restart()
        self._mux.listen(self.ice)

    def start(
        self, fingerprints: list[tuple[str, str]], client: bool, channels: tuple[str, ...] = ()
    ) -> None:
        """Begins DTLS as soon as ICE knows an address; `client` says that we send first.

        `channels` are data channels that we open, on a client's separate receiving connection.
        """
        if self._task is None:
            self._wanted_channels = channels
            self._task = spawn(self._connect(fingerprints, client))

    async def _connect(self, fingerprints: list[tuple[str, str]], client: bool) -> None:
        try:
            async with asyncio.timeout(CONNECT_TIMEOUT):
                await self.ice.reachable.wait()
                srtp = await self._handshake.connect(fingerprints, client, self.only_gcm)
        except TimeoutError, ConnectionError, ValueError:
            self._fail()
            return
        self.begin(srtp)
        self.secured = True
        if self._sctp is not None:
            self._data_task = spawn(self._start_data())

    def begin(self, srtp: Srtp) -> None:
        """Starts media with these SRTP keys. A second call, after DTLS False Start, is ignored."""
        if self.connected or self.closed:
            return
        self._srtp = srtp
        self.ice.on_media = self._on_media
        if self.native is not None:
            self.native.open(*srtp.addresses, srtp.gcm)
            self.ice.on_media = self.native.ingest
        self.connected = True
        self.on_connected()

    def _on_path(self, path: Path | None) -> None:
        if self.native is not None:
            if isinstance(path, UdpPath):
                self.native.route(path.sock.fileno(), sockaddr(path.address))
            else:
                self.native.route(-1, b"")

    def _fail(self) -> None:
        self.connected = False
        if self.native is not None:
            self.native.close()
        if self.closed:
            return
        self.closed = True
        if self._sctp is not None:  # else its timers go on sending into a closed transport
            self._data_task = spawn(self._sctp.stop())
        self.on_closed()

    def enable_data(self) -> None:
        """Sets up SCTP for data channels; call when the SDP has an application section."""
        if self._sctp is None:
            self._sctp = RTCSctpTransport(self._handshake.transport)
            self._sctp.on("datachannel", self._on_channel)
            if self.secured:
                self._data_task = spawn(self._start_data())

    async def _start_data(self) -> None:
        sctp = self._sctp
        if sctp is None:
            return
        try:
            await sctp.start(RTCSctpCapabilities(maxMessageSize=65536), SCTP_PORT)
        except ConnectionError:
            return
        for label in self._wanted_channels:
            lossy = label == "_lossy"
            self._on_channel(
                RTCDataChannel(
                    sctp,
                    RTCDataChannelParameters(
                        label=label, ordered=not lossy, maxRetransmits=0 if lossy else None
                    ),
                )
            )

    def _on_channel(self, channel: RTCDataChannel) -> None:
        label = channel.label
        if len(self._channels) >= 16:
            return
        self._channels[label] = channel
        channel.on("message", lambda data: self._on_channel_message(label, data))

    def _on_channel_message(self, label: str, data: bytes | str) -> None:
        if isinstance(data, bytes):
            self.on_message(label, data)

    def send_message(self, label: str, data: bytes) -> bool:
        """Queues a message on a data channel. Returns False if it is closed or too far behind."""
        channel = self._channels.get(label)
        if channel is None or channel.readyState != "open" or not self.connected:
            return False
        limit = LOSSY_BUFFERED if label == "_lossy" else MAX_BUFFERED
        if channel.bufferedAmount + len(data) > limit:
            return False
        channel.send(data)
        return True

    def _on_media(self, data: bytes, now: float) -> None:
        if len(data) < 12 or len(data) > MAX_PACKET or self._srtp is None:
            return
        is_rtcp = 64 <= data[1] & 0x7F < 96  # RFC 5761 §4
        packet = self._srtp.unprotect(data, is_rtcp)
        if packet is None:
            self._rejected += 1
            return
        (self.on_rtcp if is_rtcp else self.on_rtp)(packet, now)

    def _send_raw(self, data: bytes) -> None:
        """Sends an already encrypted packet over the current ICE path."""
        if self.ice.path is not None:
            self.ice.path.send(data)

    def _send_rtp(self, packet: bytes) -> None:
        path = self.ice.path
        srtp = self._srtp
        if not self.connected or path is None or srtp is None or len(packet) > MAX_PACKET:
            return
        ciphertext = srtp.protect(packet)
        if ciphertext is not None:
            self._sent_bytes += len(ciphertext)
            path.send(ciphertext)

    def send_rtcp(self, packet: bytes) -> None:
        path = self.ice.path
        srtp = self._srtp
        if not self.connected or path is None or srtp is None or len(packet) > MAX_PACKET:
            return
        protected = srtp.protect_control(packet)
        if protected is not None:
            path.send(protected)

    async def close(self) -> None:
        """Closes DTLS and frees everything. Safe to call twice."""
        self.closed = True
        self.connected = False
        self.ice.on_media = None
        if self.native is not None:
            self.native.close()
        if self._data_task is not None:
            self._data_task.cancel()
        if self._sctp is not None:
            await self._sctp.stop()
        await self._handshake.stop()
        if self._task is not None:
            self._task.cancel()
        self.ice.close()
