"""The uplink from one publisher: demultiplexes packets to layers, sends NACK, PLI and reports."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field

from signaling.sfu.nack import MAX_TRIES
from signaling.sfu.native import KnownStream, NativeTransport
from signaling.sfu.polling import next_aligned
from signaling.sfu.tracks import KEYFRAME_INTERVAL, SILENT, STALE, Layer, UpTrack
from signaling.sfu.twcc import Arrivals
from signaling.wire import rtcp, rtp

REPORT_INTERVAL = 1.0  # seconds between receiver reports
FEEDBACK_INTERVAL = 0.1  # seconds between reports of arrivals, as browsers send them
CROWDED_FEEDBACK_INTERVAL = 0.2  # browsers accept up to 0.25
OVERRUN_KEYFRAME_INTERVAL = 4.0  # seconds between keyframe requests while our socket overflows
UNUSED_INTERVAL = 10.0  # seconds without upkeep for a client that publishes nothing
OVERLOADED = 0.4  # loss of a sender's video from which repeated repairs would displace their sound
MAX_REPORT_BLOCKS = 31  # an RTCP header counts its report blocks in five bits
MAX_SSRCS = 256  # per client; the largest page sends a dozen


@dataclass(slots=True)
class Source:
    """An SDP media section in which the client sends a track, with its payload types and SSRCs."""

    mid: str
    track: UpTrack
    payload_type: int
    rtx_payload_type: int | None
    ssrcs: list[int] = field(default_factory=list)
    repairs: dict[int, int] = field(default_factory=dict)


class Uplink:
    """Demultiplexes and repairs the media of one transport.

    With `native` the packets that come in order are handled there; `on_rtp` gets the others.
    """

    def __init__(
        self,
        ssrc: int,
        send_rtcp: Callable[[bytes], None],
        native: NativeTransport | None = None,
    ) -> None:
        self._ssrc = ssrc
        self._send = send_rtcp
        self._native = native
        self._sources: dict[str, Source] = {}
        self._by_ssrc: dict[int, tuple[Layer, Source]] = {}
        self._extension_ids: dict[str, int] = {}
        self._twcc_id = 0
        self._level_id = 0
        self._arrivals = Arrivals()
        self._last_ssrc = 0
        self._next_feedback = self._next_report = 0.0
        self.idle_until = 0.0  # `tick` has nothing to do before this time
        self.crowded = False  # the process has many connections
        self.join_samples = 0  # Opus samples per packet to subscribers; 0 turns joining off
        self.overrun = False  # our socket buffer overflows: NACKs would only cause more loss

    def configure(self, sources: Iterable[Source], extensions: dict[str, int]) -> None:
        """Applies a negotiation's sources and extensions, keeping the SSRCs of remaining tracks."""
        self._sources = {source.mid: source for source in sources}
        self.idle_until = 0.0
        self._extension_ids = extensions
        self._twcc_id = extensions.get(rtp.TRANSPORT_CC, 0)
        self._level_id = extensions.get(rtp.AUDIO_LEVEL, 0)
        tracks = {id(source.track): source for source in self._sources.values()}
        self._by_ssrc = {
            ssrc: (layer, tracks[id(layer.track)])
            for ssrc, (layer, _) in self._by_ssrc.items()
            if id(layer.track) in tracks
        }
        for source in self._sources.values():
            source.track.extension_ids = extensions
            source.track.request_keyframes = self.request_keyframes
            if len(source.track.layers) == 1:
                self._assign_ssrcs(source)
        self._register_native_streams()

    def _register_native_streams(self) -> None:
        """Tells native code which streams it may handle."""
        if self._native is not None:
            streams = [
                KnownStream(ssrc, red.payload_type, layer.fanout, red.whole.fanout)
                if (red := source.track.red)
                else KnownStream(ssrc, source.payload_type, layer.fanout)
                for ssrc, (layer, source) in self._by_ssrc.items()
                if layer.ssrc == ssrc
            ]
            self._native.expect(streams, self._twcc_id, self._level_id)

    def _collect_feedback(self, now: float) -> list[bytes]:
        """Collects native code's audio levels and arrivals; returns the TWCC feedback to send."""
        if self._native is None:
            return self._arrivals.feedback()
        self._last_ssrc = self._native.state.last_ssrc
        for source in self._sources.values():
            if source.track.kind == "audio":
                for level in source.track.layers[0].fanout.take_levels():
                    if source.track.on_level is not None:
                        source.track.on_level(level, now)
        first = self._arrivals.following
        if first is not None and (run := self._native.take_run(first)) is not None:
            return [self._arrivals.run(*run)]
        for number, at in self._native.take_arrivals():
            self._arrivals.add(number, at)
        return self._arrivals.feedback()

    def _assign_ssrcs(self, source: Source) -> None:
        """Maps the SDP's SSRCs to a track's only layer. Firefox's simulcast SSRCs are unused."""
        layer = source.track.layers[0]
        for ssrc in source.ssrcs:
            if ssrc not in self._by_ssrc:
                self._by_ssrc[ssrc] = (layer, source)
                if ssrc not in source.repairs and layer.ssrc is None:
                    layer.reset(ssrc)

    @property
    def tracks(self) -> list[UpTrack]:
        return [source.track for source in self._sources.values()]

    def on_rtp(self, data: bytes, now: float) -> None:
        packet = rtp.parse(data)
        if packet is None:
            return
        self.idle_until = 0.0  # this packet may reveal a loss
        extensions = packet.extensions
        if self._twcc_id and (number := extensions.get(self._twcc_id)) and len(number) == 2:
            queue_delay = self._native.waited if self._native is not None else 0.0
            self._arrivals.add(number[0] << 8 | number[1], now - queue_delay)
            self._last_ssrc = packet.ssrc
            if self._native is not None:
                self._native.state.last_ssrc = packet.ssrc
        route = self._by_ssrc.get(packet.ssrc) or self._learn_ssrc(packet)
        if route is None:
            return
        layer, source = route
        if source.track.closed:
            return
        red = source.track.red
        is_red = red is not None and packet.payload_type == red.payload_type
        if packet.payload_type != source.payload_type and not is_red:
            if packet.payload_type != source.rtx_payload_type or layer.ssrc is None:
                return
            original = rtp.unwrap_rtx(packet, layer.ssrc, source.payload_type)
            if original is None:
                return
            packet = original
        elif packet.ssrc != layer.ssrc:
            layer.reset(packet.ssrc)
            self._register_native_streams()
        track = source.track
        if (
            self._level_id
            and track.on_level is not None
            and not track.muted
            and (level := extensions.get(self._level_id))
        ):
            track.on_level(level[0] & 0x7F, now)
        if red is not None:
            red.receive(packet, now)
        else:
            layer.receive(packet, now)

    def _learn_ssrc(self, packet: rtp.Packet) -> tuple[Layer, Source] | None:
        """Finds the layer of an unknown SSRC by its header extensions, else by payload type."""
        source = self._sources.get(self._extension_text(packet, rtp.MID))
        if source is None:
            if rtp.MID in self._extension_ids:
                return None
            candidates = [
                other
                for other in self._sources.values()
                if packet.payload_type in (other.payload_type, other.rtx_payload_type)
                or (other.track.red and packet.payload_type == other.track.red.payload_type)
            ]
            if len(candidates) != 1:
                return None
            source = candidates[0]
        is_rtx = packet.payload_type == source.rtx_payload_type
        rid = self._extension_text(packet, rtp.REPAIRED_RID if is_rtx else rtp.RID)
        layers = source.track.layers
        layer = layers[0] if len(layers) == 1 else source.track.layer(rid)
        if layer is None or len(self._by_ssrc) >= MAX_SSRCS:
            return None
        self._by_ssrc[packet.ssrc] = (layer, source)
        return layer, source

    def _extension_text(self, packet: rtp.Packet, uri: str) -> str:
        value = packet.extensions.get(self._extension_ids.get(uri, 0), b"")
        return value.decode("ascii", "replace")

    def on_sender_report(self, report: rtcp.SenderReport, now: float) -> None:
        route = self._by_ssrc.get(report.ssrc)
        if route is None:
            return
        layer, _ = route
        if layer.ssrc == report.ssrc:
            layer.on_sender_report(report, now)
            red = layer.track.red
            if red is not None:
                red.whole.on_sender_report(report, now)

    def request_keyframes(self, now: float) -> None:
        """Asks for the keyframes that somebody waits for and that are due."""
        interval = OVERRUN_KEYFRAME_INTERVAL if self.overrun else KEYFRAME_INTERVAL
        for source in self._sources.values():
            for layer in source.track.layers:
                if layer.ssrc is not None and layer.keyframe_due(now, interval):
                    self._send(rtcp.pli(self._ssrc, layer.ssrc))

    def tick_if_steady(self, now: float) -> bool:
        """Sends feedback if nothing else is due, and returns whether `tick` can be skipped."""
        if now < self.idle_until:
            return True
        is_only_feedback_due = self.idle_until and now < self._next_report
        if not (is_only_feedback_due and self._native and self._native.is_steady(SILENT, now)):
            return False
        self._send_feedback(now)
        self.idle_until = self._next_feedback
        return True

    def tick(self, now: float, round_trip: float) -> None:
        """Sends due feedback, NACKs, keyframe requests and reports; call every 50 ms."""
        if now < self.idle_until:
            return
        if now >= self._next_feedback:
            self._send_feedback(now)
            for source in self._sources.values():
                source.track.update(now)
        if not self._sources:
            self.idle_until = now + UNUSED_INTERVAL
            return
        self.idle_until = self._next_feedback
        for source in self._sources.values():
            for layer in source.track.layers:
                if self.overrun:
                    layer.missing.give_up()
                elif layer.ssrc is not None and len(layer.missing):
                    self.idle_until = 0.0
                    self._send_due_nacks(layer, layer.ssrc, now, round_trip)
        self.request_keyframes(now)
        if now >= self._next_report:
            self._next_report = next_aligned(now, REPORT_INTERVAL)
            self._send_receiver_reports(now)

    def _send_due_nacks(self, layer: Layer, ssrc: int, now: float, round_trip: float) -> None:
        """Requests a layer's missing packets, except audio that is too old to be played."""
        track = layer.track
        is_overloaded = track.kind == "video" and (track.muted or track.loss > OVERLOADED)
        seqs = layer.missing.due(now, round_trip, 1 if is_overloaded else MAX_TRIES)
        if track.kind == "audio":
            oldest_seq = layer.fanout.state.highest - STALE
            seqs = [seq for seq in seqs if seq >= oldest_seq]
        if seqs:
            wire_seqs = [seq & 0xFFFF for seq in seqs]
            self._send(rtcp.nack(self._ssrc, ssrc, wire_seqs))

    def _send_feedback(self, now: float) -> None:
        interval = CROWDED_FEEDBACK_INTERVAL if self.crowded else FEEDBACK_INTERVAL
        self._next_feedback = next_aligned(now, interval)
        for body in self._collect_feedback(now):
            self._send(rtcp.transport_feedback(self._ssrc, self._last_ssrc, body))
        for source in self._sources.values():
            if source.track.codec == "opus":
                source.track.layers[0].join_frames(self.join_samples, now)

    def _send_receiver_reports(self, now: float) -> None:
        blocks = []
        for source in self._sources.values():
            for layer in source.track.layers:
                # Keep the smoothed rate current, for when a subscriber runs short of bandwidth.
                layer.steady_rate(now)
                if (block := layer.report_block(now)) is not None:
                    blocks.append(block)
        # A report without blocks still tells a silent sender that the engine is there.
        least_count = 1 if self._sources else 0
        for start in range(0, max(least_count, len(blocks)), MAX_REPORT_BLOCKS):
            self._send(rtcp.receiver_report(self._ssrc, blocks[start : start + MAX_REPORT_BLOCKS]))
