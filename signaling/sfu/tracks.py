"""Up tracks: receives each simulcast layer of a published track and passes it to subscribers."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple, Protocol

from signaling.sfu import media_path
from signaling.sfu.codecs import Vp8Descriptor, is_keyframe, parse_vp8
from signaling.sfu.fanout import EVERYTHING, KEYFRAMES, RATE_WINDOW
from signaling.sfu.media_path import Outlet
from signaling.sfu.nack import NackTracker
from signaling.sfu.pacing import Pacer
from signaling.sfu.red import RedStream
from signaling.wire import rtcp
from signaling.wire.rtp import AUDIO_LEVEL, Packet, unwrap

SILENT = 0.8  # seconds without a packet after which a layer counts as stopped
# Smoothing of a layer's bitrate: seconds between samples, and the weight of a rising and a falling
# one. A camera that stalls for a moment must not make its large layer seem cheap.
RATE_INTERVAL = 0.09
RISE_WEIGHT = 0.3
FALL_WEIGHT = 0.02
KEYFRAME_INTERVAL = 0.5  # seconds between keyframe requests for one layer
STALE = 30  # packets of audio, 0.6 s, behind the newest: repeating them would only add delay
MAX_JOIN_WAIT = 0.06  # seconds that held audio frames wait for the next one
RING = {"video": 512, "audio": 128}  # packets kept for retransmission: over a second of each


class Sink(Protocol):
    """A subscriber of a layer. `enter` is called once, at a packet where decoding can begin.

    From then on its `outlet` gets every packet; a sink with a `pacer` gets them by `forward`.
    """

    @property
    def outlet(self) -> Outlet: ...
    @property
    def pacer(self) -> Pacer | None: ...
    def forward(self, packet: Packet, seq: int, vp8: Vp8Descriptor | None, now: float) -> None: ...
    def skip(self, seq: int) -> None: ...
    def enter(
        self, layer: Layer, packet: Packet, seq: int, vp8: Vp8Descriptor | None, now: float
    ) -> None: ...
    def report(self, ntp: int, timestamp: int) -> None: ...
    def leave(self) -> bool: ...


class Tap(Protocol):
    """An observer that gets an incoming stream's RTP packets and sender reports in Python."""

    def receive(self, packet: Packet, now: float) -> None: ...
    def on_sender_report(self, report: rtcp.SenderReport, now: float) -> None: ...


@dataclass(frozen=True, slots=True)
class SenderClock:
    """A publisher's sender report: at NTP time `ntp` (64 bit) the media clock showed `rtp`."""

    ntp: int
    rtp: int
    arrival: float


class _PacketCounts(NamedTuple):
    expected: int = 0
    received: int = 0


class Layer:
    """One incoming RTP stream: a simulcast layer, or the whole track.

    Its statistics are in `fanout.state`, because native code updates them too.
    """

    def __init__(self, track: UpTrack, rid: str, index: int) -> None:
        self.track = track
        self.rid = rid
        self.index = index
        self.ssrc: int | None = None
        self.fanout = media_path.fanout(track.codec, track.clock_rate, RING[track.kind])
        self.missing = NackTracker()
        self._state = self.fanout.state
        self._sinks: list[Sink] = []
        self._paced_sinks: list[Sink] = []
        self._taps: list[Tap] = []
        self._waiting_sinks: list[Sink] = []
        self._standby_sinks: list[Sink] = []
        self._needs_keyframe = False
        self._counts_at_report = _PacketCounts()
        self._last_request: float | None = None
        self._steady_rate = 0.0
        self._rate_at = float("-inf")

    @property
    def clock(self) -> SenderClock | None:
        state = self._state
        if state.clock_at < 0:
            return None
        return SenderClock(state.clock_ntp, state.clock_rtp, state.clock_at)

    @property
    def last_packet(self) -> float | None:
        arrival_time: float = self._state.last_packet
        return arrival_time if arrival_time >= 0 else None

    @property
    def bitrate(self) -> float:
        rate: float = self._state.bitrate
        return rate

    @property
    def newest(self) -> tuple[int, int] | None:
        """The highest sequence number, and the last timestamp that was not of padding."""
        state = self._state
        return (state.highest, state.timestamp) if state.started else None

    def steady_rate(self, now: float) -> float:
        """Returns the smoothed bitrate, which does not depend on how often this is called."""
        elapsed_time = now - self._rate_at
        if elapsed_time >= RATE_INTERVAL:
            self._rate_at = now
            old_rate = self._steady_rate
            new_rate = self.bitrate
            # The new rate counts once for each tenth of a second since the last call.
            sample_count = max(1, round(min(elapsed_time, 10.0) / 0.1))
            sample_weight = RISE_WEIGHT if new_rate > old_rate else FALL_WEIGHT
            old_weight = (1 - sample_weight) ** sample_count
            self._steady_rate = (
                new_rate + old_weight * (old_rate - new_rate) if old_rate and new_rate else new_rate
            )
        return self._steady_rate

    @property
    def needs_keyframe(self) -> bool:
        """Whether a subscriber that already receives this layer has requested a keyframe."""
        return self._needs_keyframe

    @needs_keyframe.setter
    def needs_keyframe(self, needed: bool) -> None:
        self._needs_keyframe = needed
        self._update_intercept()

    def _update_intercept(self) -> None:
        """Tells native code which packets to pass to Python: none, keyframes or all."""
        awaits_keyframe = bool(self._waiting_sinks or self._standby_sinks) or self._needs_keyframe
        if self._paced_sinks or self._taps:
            self._state.intercept = EVERYTHING
        elif awaits_keyframe:
            self._state.intercept = KEYFRAMES if self.track.codec == "vp8" else EVERYTHING
        else:
            self._state.intercept = 0

    def reroute(self, sink: Sink) -> None:
        """Switches a subscriber between direct forwarding and its rate-limiting pacer."""
        if sink in self._sinks:
            self._remove(sink)
            if sink.pacer is None:
                self.fanout.add(sink.outlet)
            self._update_paced_sinks()

    def _remove(self, sink: Sink) -> None:
        self.release()
        self.fanout.remove(sink.outlet)

    def release(self) -> None:
        """Sends the audio frames that wait to be joined with later ones."""
        self.fanout.release(self._state.last_packet)

    def join_frames(self, samples: int, now: float) -> None:
        """Sets the length of joined Opus packets, 0 for none. Call often: if the stream has
        stopped, this sends its last frames."""
        state = self._state
        if samples != state.join_samples or now - state.last_packet > MAX_JOIN_WAIT:
            self.fanout.release(now)
            state.join_samples = samples

    def _update_paced_sinks(self) -> None:
        self._paced_sinks = [sink for sink in self._sinks if sink.pacer is not None]
        self._state.paced = len(self._paced_sinks)
        self._update_intercept()

    def alive(self, now: float) -> bool:
        arrival_time: float = self._state.last_packet
        return arrival_time >= 0 and now - arrival_time < SILENT

    def reset(self, ssrc: int) -> None:
        """Sets the layer's SSRC and, if the sender restarted, resets its numbers and clock."""
        is_first_ssrc = self.ssrc is None
        self.ssrc = self._state.ssrc = ssrc
        if is_first_ssrc:
            return
        self.release()
        self._state.started = 0
        self._state.packets = 0
        self.fanout.restart()
        self._state.clock_at = -1.0
        self.missing = NackTracker()
        self._counts_at_report = _PacketCounts()
        self.interrupt()

    def interrupt(self) -> None:
        """Makes subscribers wait for the next keyframe, unless they are switching layers."""
        for sink in self._sinks:
            self._remove(sink)
        self._waiting_sinks += [sink for sink in self._sinks if sink.leave()]
        self._sinks = []
        self._update_paced_sinks()

    def mute(self, muted: bool) -> None:
        self.release()
        self._state.muted = int(muted)

    def receive(self, packet: Packet, now: float) -> None:
        """Takes one packet of this stream, in whatever order the network delivered it."""
        state = self._state
        if not state.started:
            state.started = 1
            # Fixed while packets are cached, so that they are resent byte for byte.
            state.level_id = self.track.extension_ids.get(AUDIO_LEVEL, 0) & 0xFF
            state.highest = state.first = (1 << 16) + packet.seq
            state.timestamp = packet.timestamp
            seq = state.first
        else:
            seq = unwrap(packet.seq, state.highest)
            self.missing.highest = state.highest
        if not self.missing.received(seq):
            return
        if seq > state.highest:
            state.highest = seq
            if packet.payload:
                state.timestamp = packet.timestamp
        self._measure(packet, now)
        track = self.track
        payload = packet.payload
        if track.muted:
            return
        if not payload:
            self.fanout.release(now)
            self.fanout.skip(seq)
            for sink in self._paced_sinks:
                sink.skip(seq)
            return
        vp8 = None
        if track.codec == "vp8":
            vp8 = parse_vp8(payload)
            if vp8 is None:
                return
        awaits_keyframe = self._waiting_sinks or self._standby_sinks or self._needs_keyframe
        if awaits_keyframe and is_keyframe(track.codec, payload):
            self._admit_waiting_sinks(packet, seq, vp8, now)
        self.fanout.forward(packet, seq, vp8, now)
        for sink in self._paced_sinks:
            sink.forward(packet, seq, vp8, now)
        for tap in self._taps:
            tap.receive(packet, now)

    def _admit_waiting_sinks(
        self, keyframe: Packet, seq: int, vp8: Vp8Descriptor | None, now: float
    ) -> None:
        """Starts forwarding to the subscribers that were waiting for a keyframe."""
        self._needs_keyframe = False
        new_sinks = self._waiting_sinks + self._standby_sinks
        self._waiting_sinks = []
        self._standby_sinks = []
        for sink in new_sinks:
            self._sinks.append(sink)
            sink.enter(self, keyframe, seq, vp8, now)
            self.reroute(sink)
        self._update_intercept()

    def recover(self, packet: Packet, now: float) -> None:
        """Receives a packet recovered from redundancy; receiver reports still count it as lost."""
        packet_count = self._state.packets
        self.receive(packet, now)
        self._state.packets = packet_count

    def _measure(self, packet: Packet, now: float) -> None:
        state = self._state
        state.last_packet = now
        state.packets += 1
        state.octets += len(packet.payload)
        transit = now * state.clock_rate - packet.timestamp
        if state.packets > 1:
            difference = abs(transit - state.transit)
            if difference < state.clock_rate:  # else the timestamp wrapped
                state.jitter += (difference - state.jitter) / 16  # RFC 3550 §6.4.1
        state.transit = transit
        if state.window < 0:
            state.window = now
        elif now - state.window >= RATE_WINDOW:
            state.bitrate = state.octets * 8 / (now - state.window)
            state.octets = 0
            state.window = now

    def on_sender_report(self, report: rtcp.SenderReport, now: float) -> None:
        state = self._state
        state.clock_ntp = report.ntp
        state.clock_rtp = report.rtp
        state.clock_at = now
        for sink in self._sinks:
            sink.report(report.ntp, report.rtp)
        for tap in self._taps:
            tap.on_sender_report(report, now)

    def report_block(self, now: float) -> bytes | None:
        """Builds this stream's RTCP report block; None if no packet came since the last one.

        A block thus tells the sender that the stream arrives (RFC 3550, §6.4).
        """
        state = self._state
        if self.ssrc is None or not state.started:
            return None
        expected_total = state.highest - state.first + 1
        old_expected_total, old_packet_total = self._counts_at_report
        expected_count = expected_total - old_expected_total
        lost_count = max(0, expected_count - (state.packets - old_packet_total))
        self._counts_at_report = _PacketCounts(expected_total, state.packets)
        self.track.loss = lost_count / expected_count if expected_count > 0 else 0.0
        if state.packets == old_packet_total:
            return None
        last_report_ntp = 0
        delay = 0.0
        if state.clock_at >= 0:
            last_report_ntp = state.clock_ntp >> 16 & 0xFFFFFFFF
            delay = now - state.clock_at
        return rtcp.report_block(
            self.ssrc,
            self.track.loss,
            expected_total - state.packets,
            state.highest - (1 << 16),
            int(state.jitter),
            last_report_ntp,
            delay,
        )

    def keyframe_due(self, now: float, interval: float = KEYFRAME_INTERVAL) -> bool:
        """Whether to send a keyframe request now: somebody waits and the last one is old enough.

        Asked again until a keyframe has come, so that a lost request costs half a second at most.
        """
        if self.track.kind != "video" or self.track.muted:
            return False
        if not self._waiting_sinks and not self._needs_keyframe:
            return False
        if self._last_request is not None and now - self._last_request < interval:
            return False
        self._last_request = now
        return True

    def tap(self, tap: Tap) -> None:
        self._taps.append(tap)
        self._update_intercept()

    def untap(self, tap: Tap) -> None:
        self._taps.remove(tap)
        self._update_intercept()

    def attach(self, sink: Sink) -> None:
        self._waiting_sinks.append(sink)
        self._update_intercept()

    def standby(self, sink: Sink) -> None:
        """Adds a subscriber at the next keyframe, without requesting one."""
        self._standby_sinks.append(sink)
        self._update_intercept()

    def detach(self, sink: Sink) -> None:
        for sinks in (self._waiting_sinks, self._standby_sinks):
            if sink in sinks:
                sinks.remove(sink)
                self._update_intercept()
        if sink in self._sinks:
            self._remove(sink)
            self._sinks = [other for other in self._sinks if other is not sink]
            self._update_paced_sinks()

    def close(self) -> None:
        """Detaches all subscribers; native code leaves further packets to Python."""
        for sink in self._sinks:
            self._remove(sink)
        self._sinks = []
        self._waiting_sinks = []
        self._standby_sinks = []
        self._update_paced_sinks()
        self._state.started = 0
        self.fanout.restart()


class UpTrack:
    """One published track. `layers` run from the smallest picture to the largest."""

    def __init__(
        self, sid: str, kind: str, codec: str, fmtp: str, clock_rate: int, rids: list[str]
    ) -> None:
        self.sid = sid
        self.kind = kind
        self.codec = codec
        self.fmtp = fmtp
        self.clock_rate = clock_rate
        self.screen = False  # a screen share: as important as a speaker's camera
        self.closed = False
        self.loss = 0.0
        self._muted = False
        self.extension_ids: dict[str, int] = {}
        self.layers = [Layer(self, rid, index) for index, rid in enumerate(rids or [""])]
        self.red: RedStream[Layer] | None = None
        self.on_level: Callable[[int, float], None] | None = None
        self._alive: tuple[bool, ...] = ()
        self._watchers: list[Callable[[], None]] = []
        self.cname = ""
        self.request_keyframes: Callable[[float], None] = lambda now: None

    def take_red(self, payload_type: int, inner: int) -> None:
        """Enables redundant audio from the publisher: see `RedStream`."""
        if self.red is None:
            red_layer = Layer(self, "", 0)
            red_layer.mute(self._muted)
            self.red = RedStream(payload_type, inner, self.layers[0], red_layer)

    @property
    def _streams(self) -> list[Layer]:
        return [*self.layers, self.red.whole] if self.red is not None else self.layers

    @property
    def muted(self) -> bool:
        return self._muted

    @muted.setter
    def muted(self, muted: bool) -> None:
        self._muted = muted
        for layer in self._streams:
            layer.mute(muted)
        self._notify()

    def watch(self, changed: Callable[[], None]) -> None:
        """Registers a callback for when a layer starts or stops, or the mute state changes."""
        self._watchers.append(changed)

    def ignore(self, changed: Callable[[], None]) -> None:
        self._watchers.remove(changed)

    def _notify(self) -> None:
        for changed in self._watchers:
            changed()

    def update(self, now: float) -> None:
        """Notifies watchers when layers start or stop. Call ten times a second."""
        alive = self.alive(now)
        if alive != self._alive:
            self._alive = alive
            for layer, is_alive in zip(self.layers, alive, strict=True):
                layer.fanout.state.alive = is_alive
            self._notify()

    def alive(self, now: float) -> tuple[bool, ...]:
        """Returns for each layer whether its packets are currently arriving."""
        return tuple([layer.alive(now) for layer in self.layers])

    def layer(self, rid: str) -> Layer | None:
        for layer in self.layers:
            if layer.rid == rid:
                return layer
        return None

    def set_muted(self, muted: bool, now: float) -> None:
        """Mutes or unmutes the track; after unmuting, video resumes at a keyframe."""
        if muted == self.muted:
            return
        self.muted = muted
        if not muted:
            for layer in self._streams:
                layer.interrupt()
            self.request_keyframes(now)

    def close(self) -> None:
        self.closed = True
        for layer in self._streams:
            layer.close()
