"""The client's subscribing peer connection: answers offers, delivers packets, reports loss.

The feed's lag is measured in nanoseconds of monotonic clocks. The engine's may have another origin,
as in a container.
"""

import asyncio
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from livekit.protocol.models import VideoQuality
from livekit.protocol.rtc import (
    SessionDescription,
    SignalRequest,
    UpdateSubscription,
    UpdateTrackSettings,
)

from signaling.client import negotiation
from signaling.client.errors import ConnectionLost
from signaling.client.ice import Address
from signaling.client.interface import BatchSink, ClientHandler, RemoteTrack
from signaling.client.roster import Roster, source_name, track_kind
from signaling.client.transport import MediaTransport, now_ns
from signaling.shared.tasks import spawn
from signaling.wire import feed, rtcp, rtp, sdp
from signaling.wire.rtp import Unwrapper

CLOCK_RATES = {"audio": 48000, "video": 90000}
MIMES = {"audio": "audio/opus", "video": "video/vp8"}
PLI_AT_MOST_EVERY_NS = 300_000_000
BLOCKS_PER_REPORT = 31
OWN_SSRC = 1
QUALITIES = (VideoQuality.LOW, VideoQuality.MEDIUM, VideoQuality.HIGH)
MAX_DRIFT = 5000  # the two clocks drift apart by at most 1/MAX_DRIFT
FORGET_NS = 1_000_000_000  # without a batch for so long, none is waiting
NACK_AGAIN_NS = 110_000_000  # LiveKit ignores a repeat within 100 ms
NACK_GIVE_UP_NS = 1_500_000_000
MAX_MISSING = 400  # a longer hole is an interruption, not loss


class StreamReceiver:
    """Reception statistics of one SSRC. `given_up` counts the packets that are finally lost."""

    def __init__(self, ssrc: int, clock_rate: int) -> None:
        self.ssrc = ssrc
        self.given_up = 0
        self.received = 0
        self.last_arrival_ns = 0
        self._rate = clock_rate
        self._unwrap = Unwrapper(16)
        self._first = 0
        self._highest = 0
        self._missing: dict[int, _Missing] = {}
        self._jitter = 0.0
        self._timestamp = -1
        self._transit: float | None = None
        self._expected_at_report = 0
        self._received_at_report = 0
        self._report: tuple[int, int] | None = None  # middle of NTP, arrival

    def received_packet(self, sequence: int, timestamp: int, now_ns: int) -> None:
        number = self._unwrap.widen(sequence)
        self.received += 1
        self.last_arrival_ns = now_ns
        if self.received == 1:
            self._first = self._highest = number
            return
        if number <= self._highest:
            self._missing.pop(number, None)
            return
        gap = number - self._highest - 1
        if gap > MAX_MISSING:
            self.given_up += gap
        elif gap:
            for lost_number in range(self._highest + 1, number):
                self._missing[lost_number] = _Missing(now_ns, 0)
        self._highest = number
        if timestamp != self._timestamp:  # once for all packets of a picture, as browsers do
            self._timestamp = timestamp
            self._count_jitter(timestamp, now_ns)

    def sender_report(self, ntp: int, now_ns: int) -> None:
        self._report = ((ntp >> 16) & 0xFFFFFFFF, now_ns)

    @property
    def waiting(self) -> bool:
        return bool(self._missing)

    def due_nacks(self, now_ns: int) -> list[int]:
        """Returns the missing sequence numbers to NACK now, and gives up on old ones."""
        due_numbers: list[int] = []
        for number, missing in list(self._missing.items()):
            if now_ns - missing.since_ns >= NACK_GIVE_UP_NS:
                del self._missing[number]
                self.given_up += 1
            elif not missing.asked_ns or now_ns - missing.asked_ns >= NACK_AGAIN_NS:
                missing.asked_ns = now_ns
                due_numbers.append(number & 0xFFFF)
        return due_numbers

    def report_block(self, now_ns: int) -> bytes:
        """Builds the stream's RTCP receiver report block (RFC 3550 §6.4.1, A.3)."""
        expected_total = self._highest - self._first + 1 if self.received else 0
        expected_count = expected_total - self._expected_at_report
        lost_count = expected_count - (self.received - self._received_at_report)
        fraction = lost_count / expected_count if expected_count > 0 else 0.0
        self._expected_at_report = expected_total
        self._received_at_report = self.received
        last_report_ntp, at_ns = self._report or (0, now_ns)
        # Extended sequence numbers start one cycle up. Reports must not, or servers reject them.
        highest = max(0, self._highest - 0x10000)
        lost_total = expected_total - self.received
        delay = (now_ns - at_ns) / 1e9
        return rtcp.report_block(
            self.ssrc, fraction, lost_total, highest, int(self._jitter), last_report_ntp, delay
        )

    def _count_jitter(self, timestamp: int, now_ns: int) -> None:
        transit = now_ns * self._rate / 1e9 - timestamp
        if self._transit is not None:
            change = abs(transit - self._transit)
            if change < self._rate:  # a wrapped or restarted timestamp says nothing
                self._jitter += (change - self._jitter) / 16
        self._transit = transit


@dataclass(slots=True)
class _Stream:
    track: RemoteTrack
    receiver: StreamReceiver
    asked_keyframe_ns: int = 0
    given_up: int = 0


class _OfferedTrack(NamedTuple):
    ssrc: int
    level_id: int  # the id of the header extension that carries the audio level


class Subscriber:
    """Receives subscribed tracks over one media transport, created with the first offer."""

    def __init__(
        self,
        host: str,
        handler: ClientHandler,
        roster: Roster,
        send: Callable[[SignalRequest], None],
        on_lost: Callable[[str], None],
    ) -> None:
        self._host = host
        self._handler = handler
        self._roster = roster
        self._send = send
        self._on_lost = on_lost
        self._transport: MediaTransport | None = None
        self._ufrag = ""
        self._version = 1
        self._quality = VideoQuality.HIGH
        self._small_sids = self._subscribed_sids = frozenset[str]()
        self._offers_by_sid: dict[str, _OfferedTrack] = {}  # by track sid
        self._streams: dict[int, _Stream] = {}
        self._feed: FeedLag | None = None  # once a batch has come
        self._early_candidates: list[Address] = []
        self._nack_timer: asyncio.TimerHandle | None = None
        self._connecting: asyncio.Task[None] | None = None

    def offer(self, message: SessionDescription) -> None:
        """Answers the server's SDP offer. Raises ConnectionLost, to rejoin, on an ICE restart."""
        description = negotiation.parse(message.sdp)
        server = description.transport()
        if self._transport is not None and server.ufrag != self._ufrag:
            raise ConnectionLost("the server restarted ICE")
        is_first_offer = self._transport is None
        transport = self._transport or self._open_transport(server, description.ice_lite)
        transport.add_candidates(negotiation.udp_addresses(description))
        self._version += 1
        answer = negotiation.answer(description, transport.local, self._version)
        self._send(
            SignalRequest(answer=SessionDescription(type="answer", sdp=answer, id=message.id))
        )
        if is_first_offer:
            self._connecting = spawn(self._connect(transport, server))
        self._offers_by_sid = _offered_tracks(description, message.mid_to_track_id)
        self.refresh()

    def trickle(self, address: Address) -> None:
        if self._transport is None:
            self._early_candidates.append(address)
        else:
            self._transport.add_candidates([address])

    def refresh(self) -> None:
        """Starts and ends streams to match the server's latest offer and the roster."""
        for ssrc, stream in list(self._streams.items()):
            offer = self._offers_by_sid.get(stream.track.sid)
            if offer is None or offer.ssrc != ssrc:
                del self._streams[ssrc]
                self._handler.on_track_ended(stream.track)
        for sid, (ssrc, level_id) in self._offers_by_sid.items():
            publication = self._roster.track(sid)
            if ssrc in self._streams or publication is None:
                continue
            kind = track_kind(publication.info)
            track = RemoteTrack(
                sid,
                kind,
                source_name(publication.info.source),
                publication.participant.identity,
                publication.participant.sid,
                MIMES[kind],
                ssrc,
                publication.info.muted,
                level_id,
            )
            self._streams[ssrc] = _Stream(track, StreamReceiver(ssrc, CLOCK_RATES[kind]))
            if kind == "video":
                self._request_quality(sid)
            self._handler.on_track(track)
            self.request_keyframe(sid)

    def take_batch(self, message: bytes, sink: BatchSink) -> None:
        """Delivers a batch of packets sent over the local WebSocket, which needs no NACKs."""
        self._feed = self._feed or FeedLag()
        sent_ns = feed.sent_ns(message)
        wait_ns = self._feed.note(sent_ns, time.monotonic_ns())
        now = now_ns()
        batch = feed.parse(message, now - wait_ns - sent_ns)
        for ssrc, packets in batch.streams.items():
            if (stream := self._streams.get(ssrc)) is not None:
                sink(stream.track, packets)
        self._on_rtcp(batch.rtcp, now)
        if self._transport is not None:
            self._transport.note_media()

    @property
    def unread(self) -> float:
        if self._feed is not None:
            return self._feed.seconds(time.monotonic_ns())
        return self._transport.unread if self._transport else 0.0

    def poll(self) -> None:
        if self._transport is not None:
            self._transport.poll()

    def subscribe(self, tracks: frozenset[str]) -> None:
        for changed_sids, wanted in (
            (self._subscribed_sids - tracks, False),
            (tracks - self._subscribed_sids, True),
        ):
            if changed_sids:
                update = UpdateSubscription(track_sids=sorted(changed_sids), subscribe=wanted)
                self._send(SignalRequest(subscription=update))
        self._subscribed_sids = tracks

    def take_layer(self, layer: int, small: frozenset[str]) -> None:
        changed_sids = set(small ^ self._small_sids)
        if QUALITIES[layer] != self._quality:
            changed_sids |= {s.track.sid for s in self._streams.values() if s.track.kind == "video"}
        self._quality = QUALITIES[layer]
        self._small_sids = small
        for sid in changed_sids & self._offers_by_sid.keys():
            self._request_quality(sid)

    def _request_quality(self, sid: str) -> None:
        quality = VideoQuality.LOW if sid in self._small_sids else self._quality
        settings = UpdateTrackSettings(track_sids=[sid], quality=quality)
        self._send(SignalRequest(track_setting=settings))

    def request_keyframe(self, track_sid: str) -> None:
        now = now_ns()
        for stream in self._streams.values():
            if stream.track.sid == track_sid and stream.track.kind == "video":
                self._send_picture_loss(stream, now)

    def report(self) -> None:
        """Sends receiver reports for all streams; call once a second."""
        if self._transport is None or self._feed is not None or not self._streams:
            return
        now = now_ns()
        blocks = [s.receiver.report_block(now) for s in self._streams.values()]
        for at in range(0, len(blocks), BLOCKS_PER_REPORT):
            packet = rtcp.receiver_report(OWN_SSRC, blocks[at : at + BLOCKS_PER_REPORT])
            self._transport.send_rtcp(packet + rtcp.source_description(OWN_SSRC, "subscriber"))

    async def close(self) -> None:
        if self._connecting:
            self._connecting.cancel()
        if self._nack_timer:
            self._nack_timer.cancel()
        for stream in self._streams.values():
            self._handler.on_track_ended(stream.track)
        self._streams.clear()
        if self._transport is not None:
            await self._transport.close()

    def _open_transport(self, server: sdp.Section, lite: bool) -> MediaTransport:
        self._ufrag = server.ufrag
        self._transport = MediaTransport(
            self._host,
            controlling=lite,
            on_rtp=self._on_rtp,
            on_rtcp=self._on_rtcp,
            on_lost=self._on_lost,
        )
        self._transport.add_candidates(self._early_candidates)
        self._transport.set_remote(server.ufrag, server.password, lite=lite)
        return self._transport

    async def _connect(self, transport: MediaTransport, server: sdp.Section) -> None:
        try:
            await transport.connect(server.fingerprints, dtls_client=True)
        except ConnectionLost as error:
            self._on_lost(str(error))
            return
        for stream in self._streams.values():
            self._send_picture_loss(stream, now_ns())

    def _on_rtp(self, data: bytes, arrival_ns: int) -> None:
        _, _, seq, timestamp, ssrc = rtp.HEAD(data)
        stream = self._streams.get(ssrc)
        if stream is None:
            return
        receiver = stream.receiver
        receiver.received_packet(seq, timestamp, arrival_ns)
        if receiver.waiting and self._nack_timer is None:
            self._send_nacks()
        self._handler.on_rtp(stream.track, data, arrival_ns)

    def _on_rtcp(self, data: bytes, arrival_ns: int) -> None:
        for message in rtcp.parse(data):
            if isinstance(message, rtcp.SenderReport):
                stream = self._streams.get(message.ssrc)
                if stream is not None:
                    stream.receiver.sender_report(message.ntp, arrival_ns)
                    self._handler.on_sender_report(
                        stream.track, message.ntp, message.rtp, arrival_ns
                    )

    def _send_nacks(self) -> None:
        self._nack_timer = None
        assert self._transport is not None
        now = now_ns()
        has_missing_packets = False
        for stream in self._streams.values():
            receiver = stream.receiver
            # Retransmissions would queue behind the unread packets and be requested repeatedly.
            due_numbers = [] if self._transport.behind else receiver.due_nacks(now)
            if due_numbers:
                self._transport.send_rtcp(rtcp.nack(OWN_SSRC, receiver.ssrc, due_numbers))
            if receiver.given_up > stream.given_up:
                stream.given_up = receiver.given_up
                self._send_picture_loss(stream, now)
            has_missing_packets = has_missing_packets or receiver.waiting
        if has_missing_packets:
            delay = NACK_AGAIN_NS / 4e9  # holes seen since the last round should not wait long
            self._nack_timer = asyncio.get_running_loop().call_later(delay, self._send_nacks)

    def _send_picture_loss(self, stream: _Stream, now: int) -> None:
        if self._transport is None or not self._transport.connected:
            return
        if stream.track.kind == "video" and now - stream.asked_keyframe_ns > PLI_AT_MOST_EVERY_NS:
            stream.asked_keyframe_ns = now
            self._transport.send_rtcp(rtcp.pli(OWN_SSRC, stream.track.ssrc))


def _offered_tracks(
    description: sdp.Description, mid_to_track_id: Mapping[str, str]
) -> dict[str, _OfferedTrack]:
    tracks = {}
    for section in description.sections:
        ssrc = negotiation.media_ssrc(section)
        is_sending = section.direction in ("sendrecv", "sendonly") and section.port != 0
        # LiveKit drops a section's mid from the map when its track has gone.
        sid = mid_to_track_id.get(section.mid, "" if mid_to_track_id else section.track)
        if (
            is_sending
            and ssrc is not None
            and sid
            and negotiation.received_codec(section) is not None
        ):
            tracks[sid] = _OfferedTrack(ssrc, negotiation.level_id(section))
    return tracks


class FeedLag:
    """Measures how long packet batches from the server wait unread, despite clock offset."""

    def __init__(self) -> None:
        self._offset_ns: int | None = None  # our clock minus the engine's, by the quickest batch
        self._lag_ns = self._read_ns = 0

    def note(self, sent_ns: int, now_ns: int) -> int:
        """Records that a batch was read, and returns how many nanoseconds it waited."""
        apparent_delay_ns = now_ns - sent_ns
        drift = (now_ns - self._read_ns) // MAX_DRIFT
        self._offset_ns = (
            apparent_delay_ns
            if self._offset_ns is None
            else min(apparent_delay_ns, self._offset_ns + drift)
        )
        self._lag_ns = apparent_delay_ns - self._offset_ns
        self._read_ns = now_ns
        return self._lag_ns

    def seconds(self, now_ns: int) -> float:
        return self._lag_ns / 1e9 if now_ns - self._read_ns < FORGET_NS else 0.0


@dataclass(slots=True)
class _Missing:
    since_ns: int
    asked_ns: int
