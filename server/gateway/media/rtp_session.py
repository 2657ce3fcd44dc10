"""RTP and RTCP with the caller for one kind of media, over two UDP sockets."""

import secrets
import socket
import time
from base64 import b64decode
from contextlib import suppress

from server.gateway.media.messages import Stream
from signaling.client.subscriber import StreamReceiver
from signaling.client.transport import now_ns
from signaling.dtls import MAX_PACKET, Srtp, SrtpSession, keyed_session
from signaling.wire import rtcp, rtp

PACKETS_PER_READ = 200  # a flood must not hold up the other direction
HISTORY = 256  # packets kept for retransmission
MIN_PACKET = 8  # bytes in the shortest RTCP packet
RTP_VERSION = 2  # in the top two bits of the first byte
RTCP_PAYLOAD_TYPES = range(64, 96)  # what an RTCP packet appears to have if parsed as RTP


class RtpSession:
    """Sends and receives once `configure` has been given a stream. The owner polls it."""

    def __init__(self, media: socket.socket, control: socket.socket) -> None:
        self._sockets = media, control
        for each in self._sockets:
            each.setblocking(False)
        self.stream: Stream | None = None
        self.heard_at = time.monotonic()
        # The address of the caller's latest packet. The key is True for RTCP and False for RTP.
        self._sources: dict[bool, tuple[str, int]] = {}
        self._srtp: Srtp | None = None
        # A key keeps its context for the whole call: a new one would reset the rollover counter.
        self._contexts: dict[tuple[str, str, bool], SrtpSession] = {}
        self._receiver: StreamReceiver | None = None
        self._start_new_source()

    def _start_new_source(self) -> None:
        self._ssrc = secrets.randbits(31) | 1
        self._origin = secrets.randbits(31)
        self._sequence = secrets.randbits(15)
        self._packets = self._octets = self._keyframe_requests = 0
        self._history: dict[int, bytes] = {}

    def configure(self, stream: Stream | None) -> None:
        if stream == self.stream:
            return
        self.stream = stream
        self._srtp = None
        self.heard_at = time.monotonic()
        self._sources.clear()
        if stream and (keys := stream.keys):
            # After a new negotiation, some callers reset SRTP's rollover counter and others
            # keep it. All of them count from zero for a new source.
            if self._packets > self._sequence:  # the sequence number has rolled over
                self._start_new_source()
            receiving_context = self._context(keys.suite, keys.theirs, sending=False)
            self._srtp = Srtp(receiving_context, self._context(keys.suite, keys.ours, sending=True))

    def receive(self) -> list[tuple[str, rtp.Packet]]:
        """Returns the waiting packets, each with its codec's name, or "" if that is unknown."""
        packets = []
        now = now_ns()
        for data in self._read_packets(control=False):
            if (
                self.stream
                and (packet := rtp.parse(data))
                and packet.payload_type not in RTCP_PAYLOAD_TYPES
            ):
                if self._receiver is None or self._receiver.ssrc != packet.ssrc:
                    self._receiver = StreamReceiver(packet.ssrc, self.stream.codec.clock)
                self._receiver.received_packet(packet.seq, packet.timestamp, now)
                packets.append((self.stream.received.get(packet.payload_type, ""), packet))
        if self.stream and self._receiver and self._receiver.waiting:
            missing_sequences = self._receiver.due_nacks(now)[:HISTORY]
            if missing_sequences and "nack" in self.stream.codec.feedback:
                self._send_feedback(rtcp.nack(self._ssrc, self._receiver.ssrc, missing_sequences))
        return packets

    def receive_control(self) -> list[rtcp.Item]:
        """Returns the waiting RTCP messages, after answering requests for lost packets."""
        items = [item for data in self._read_packets(control=True) for item in rtcp.parse(data)]
        for item in items:
            if isinstance(item, rtcp.SenderReport) and self._receiver:
                self._receiver.sender_report(item.ntp, now_ns())
            elif isinstance(item, rtcp.Nack):
                for sequence in self._history.keys() & item.seqs:
                    self._send(self._history[sequence], control=False)
        return items

    def send(self, payload: bytes, at: float, marker: bool = False) -> None:
        """Sends media of the monotonic time `at`, unless the caller has put us on hold."""
        if not self.stream or not self.stream.listens:
            return
        self._sequence = (self._sequence + 1) & 0xFFFF
        marker_and_type = marker << 7 | self.stream.codec.payload_type
        data = (
            rtp.HEADER.pack(
                0x80, marker_and_type, self._sequence, self._rtp_timestamp(at), self._ssrc
            )
            + payload
        )
        if self._srtp:
            data = bytes(self._srtp.protect(data) or b"")
        self._packets += 1
        self._octets += len(payload)
        if self.stream.codec.feedback:
            self._history[self._sequence] = data
            self._history.pop((self._sequence - HISTORY) & 0xFFFF, None)
        self._send(data, control=False)

    def report(self) -> None:
        """Sends the reports that let the caller measure loss and align sound with video."""
        if not self.stream:
            return
        now = now_ns()
        stamp = self._rtp_timestamp(time.monotonic())
        blocks = [self._receiver.report_block(now)] if self._receiver else []
        ntp = rtcp.ntp_from_ns(now)
        sender_report = rtcp.sender_report(self._ssrc, ntp, stamp, self._packets, self._octets)
        self._send_control(sender_report + rtcp.receiver_report(self._ssrc, blocks))

    def request_keyframe(self) -> bool:
        """Asks for a keyframe by RTCP. Returns False if the caller did not negotiate that."""
        if not self.stream or not self._receiver:
            return False
        if "ccm fir" in self.stream.codec.feedback:
            self._keyframe_requests += 1
            self._send_feedback(rtcp.fir(self._ssrc, self._receiver.ssrc, self._keyframe_requests))
        elif "nack pli" in self.stream.codec.feedback:
            self._send_feedback(rtcp.pli(self._ssrc, self._receiver.ssrc))
        else:
            return False
        return True

    def _context(self, suite: str, key: str, sending: bool) -> SrtpSession:
        if (suite, key, sending) not in self._contexts:
            self._contexts[suite, key, sending] = keyed_session(suite, b64decode(key), sending)
        return self._contexts[suite, key, sending]

    def _rtp_timestamp(self, at: float) -> int:
        assert self.stream
        return (self._origin + round(at * self.stream.codec.clock)) & 0xFFFFFFFF

    def _read_packets(self, control: bool) -> list[bytes]:
        packets = []
        for _ in range(PACKETS_PER_READ):
            try:
                data, source = self._sockets[control].recvfrom(MAX_PACKET)
            except OSError:
                break
            if len(data) < MIN_PACKET or data[0] >> 6 != RTP_VERSION:
                continue
            if packet := self._authenticate(data, source[:2], control):
                self._sources[control] = source[:2]
                self.heard_at = time.monotonic()
                packets.append(packet)
        return packets

    def _authenticate(self, data: bytes, source: tuple[str, int], control: bool) -> bytes | None:
        """Returns the plain packet, or None if it does not come from the caller.

        SRTP may come from any address, for example through NAT. Plain RTP must come from the
        negotiated host. A telephone exchange sends many calls from one host, so the port must
        also be the negotiated one or the one that this call has used so far.
        """
        if self._srtp:
            return self._srtp.unprotect(data, control)
        if not self.stream or source[0] != self.stream.host:
            return None
        allowed_sources = self._negotiated_address(control), self._sources.get(control, source)
        return data if source in allowed_sources else None

    def _negotiated_address(self, control: bool) -> tuple[str, int]:
        assert self.stream
        return self.stream.host, self.stream.control_port if control else self.stream.port

    def _send_feedback(self, feedback: bytes) -> None:
        self._send_control(rtcp.receiver_report(self._ssrc, []), feedback)

    def _send_control(self, reports: bytes, feedback: bytes = b"") -> None:
        data = reports + rtcp.source_description(self._ssrc, "chibo") + feedback
        if self._srtp:
            data = bytes(self._srtp.protect_control(data) or b"")
        self._send(data, control=True)

    def _send(self, data: bytes, control: bool) -> None:
        # We reply to the source of packets only if SRTP has authenticated them.
        authenticated_source = self._sources.get(control) if self._srtp else None
        address = authenticated_source or self._negotiated_address(control)
        if address[0] not in ("0.0.0.0", "::"):
            with suppress(OSError):  # a full buffer is packet loss
                self._sockets[control].sendto(data, address)
