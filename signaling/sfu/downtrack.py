"""A down track: one subscriber's copy of a track, rewritten to hide simulcast layer switches."""

from collections.abc import Callable

from signaling.sfu import media_path
from signaling.sfu.allocator import OFF
from signaling.sfu.codecs import Vp8Descriptor
from signaling.sfu.compact_audio import CompactAudio, CompactStream
from signaling.sfu.fanout import HEAD, PADDING, Reports
from signaling.sfu.pacing import Pacer
from signaling.sfu.playout import PlayoutDelay
from signaling.sfu.retransmission import (
    DUPLICATE_AFTER,
    KEYFRAME_AFTER,
    MAX_RESENDS,
    RetransmissionLimiter,
)
from signaling.sfu.send_history import OVERHEAD, SendHistory
from signaling.sfu.tracks import RING, STALE, Layer, SenderClock, UpTrack
from signaling.wire import rtcp, rtp
from signaling.wire.rtp import Packet

SOUND_INTERVAL = 0.02  # seconds of audio in a packet
# Age in packets, plus one round trip, up to which audio is retransmitted. Older audio would be
# played before all that follows, which would then be late for seconds.
MAX_AUDIO_AGE = 10
MAX_COMPACT_AGE = 5  # the same for the longer packets of compact audio, round trip included
# A stream's first sequence number is in the lower half of the range. An SRTP receiver assumes that
# the numbers have not wrapped before its first packet (RFC 3711 §3.3.1). If all the packets before
# an early wrap were lost, it could not decrypt any of the later ones.
MAX_FIRST = 0x7FFF
DUPLICATE_WINDOW = 0.15  # seconds from the first packet on: the first keyframe and its successors
RECENT = 128  # packets back from the newest that are resent without a NACK
SKIPPED_AFTER = 0.1  # seconds past the playout delay by which a later frame has been played
FORWARDED_EXTENSIONS = (rtp.AUDIO_LEVEL, rtp.ABS_CAPTURE_TIME, rtp.DEPENDENCY)


class DownTrack:
    """Forwards one UpTrack to one subscriber.

    `set_target` chooses the layer; the switch happens at its next keyframe. The packets then pass
    through `outlet`, which may be native code and whose `temporal` drops frames. While bandwidth is
    limited there is a `pacer`, which queues the video.
    """

    def __init__(
        self,
        source: UpTrack,
        ssrc: int,
        send: Callable[[bytes], None],
        log: SendHistory,
        rtx_ssrc: int = 0,
    ) -> None:
        self.source = source
        self.ssrc = ssrc
        self.rtx_ssrc = rtx_ssrc
        self.payload_type = 0
        self.current: Layer | None = None
        self.target: Layer | None = None
        self._standby_layers: list[Layer] = []
        self._last_awaited_layer: Layer | None = None
        self._keyframe_overdue = False  # the target layer's keyframe is a second or more late
        self._wanted_index = OFF
        self._any_layer = False
        self.compact: CompactStream | None = None
        self.resent = 0
        self.bound = False
        self.began: float | None = None  # when the first picture or audio went out
        self._uses_rtx = False
        self._next_seq_to_double = 0
        self.outlet = media_path.outlet(ssrc, RING[source.kind], send, log)
        self.temporal = self.outlet.temporal
        self._state = self.outlet.state
        self._pacer: Pacer | None = None
        self._limiter = RetransmissionLimiter(RING[source.kind])
        self.playout = PlayoutDelay()
        self._playout_id = 0
        self._copies: dict[int, int] = {}  # the transport-wide number of each packet's last RTX
        self._waiting: set[int] = set()  # numbers whose retransmission waits for the pacer
        self._log = log
        self._transport_cc = self._send_time = 0
        self._extension_id_pairs: list[tuple[int, int]] = []
        self._red_payload_type = 0  # 0 unless the subscriber negotiated RED
        self.send_red = False
        self._clock: SenderClock | None = None
        self._source_ssrc: int | None = None
        self.reports: Reports = self._state.reports

    @property
    def loss(self) -> float:
        return self.reports.loss

    @property
    def round_trip(self) -> float:
        return self.reports.round_trip

    @property
    def packets(self) -> int:
        """The number of media packets sent, not counting retransmissions."""
        return int(self._state.packets)

    @property
    def octets(self) -> int:
        return int(self._state.octets)

    @property
    def pacer(self) -> Pacer | None:
        return self._pacer

    @pacer.setter
    def pacer(self, pacer: Pacer | None) -> None:
        if pacer is not self._pacer:
            self._pacer = pacer
            if self.current is not None:
                self.current.reroute(self)

    def bind(
        self,
        payload_type: int,
        extensions: dict[str, int],
        redundant: bool = False,
        rtx: int | None = None,
    ) -> None:
        """Applies what the subscriber negotiated: payload types and header extension numbers.

        `redundant`: it accepts RED (`sfu.red`) besides plain audio, and gets it while `send_red` is
        set. With an `rtx` payload type, retransmissions go out under `rtx_ssrc`. Numbers that RTP
        has no room for leave the track unbound.
        """
        if not 0 <= payload_type < 128:
            return
        red = self.source.red
        if redundant and red is not None:
            self._red_payload_type = payload_type
            payload_type = red.inner
        self.payload_type = payload_type
        publisher_ids = self.source.extension_ids
        subscriber_ids = {uri: number for uri, number in extensions.items() if 0 < number < 256}
        self._extension_id_pairs = [
            (subscriber_ids[uri], publisher_ids[uri])
            for uri in FORWARDED_EXTENSIONS
            if uri in subscriber_ids and 0 < publisher_ids.get(uri, 0) < 256
        ]
        # With transport-cc receivers make no use of the send time.
        self._transport_cc = subscriber_ids.get(rtp.TRANSPORT_CC, 0)
        self._send_time = 0 if self._transport_cc else subscriber_ids.get(rtp.ABS_SEND_TIME, 0)
        self._configure(payload_type)
        if rtx is not None and 0 <= rtx < 128 and self.rtx_ssrc:
            self.outlet.enable_rtx(self.rtx_ssrc, rtx, self.rtx_ssrc & MAX_FIRST)
            self._uses_rtx = True
            # Without RTX a packet must be resent byte for byte, so its header cannot change.
            self._playout_id = subscriber_ids.get(rtp.PLAYOUT_DELAY, 0)
        self.bound = True

    def _configure(self, payload_type: int) -> None:
        self.payload_type = payload_type
        self.outlet.configure(
            payload_type, self._extension_id_pairs, self._send_time, self._transport_cc
        )

    @property
    def audio_layer(self) -> Layer:
        """The variant of an audio track for this subscriber: low-bitrate, redundant or plain."""
        if self.compact is not None:
            return self.compact.layer
        red = self.source.red
        uses_red = self._red_payload_type and self.send_red and red is not None
        return red.whole if uses_red and red is not None else self.source.layers[0]

    def send_audio(self, link: CompactAudio, wanted: bool) -> None:
        """Sends an audio track in the form that suits the link, or stops it."""
        uses_compact = wanted and link.on and self.source.codec == "opus"
        uses_red = bool(self._red_payload_type and self.send_red)
        if self.compact is not None and not (uses_compact and self.compact.redundant == uses_red):
            self.compact.close()
            self.compact = None
        if uses_compact and self.compact is None:
            self.compact = CompactStream(self.source, link, uses_red)
        # The old form would deliver the frames of the first compact packet a second time.
        self.set_target(self.audio_layer if wanted else None, at_once=uses_compact)

    def accept_joined(self, joins: bool) -> None:
        """Sets whether plain Opus comes in longer packets while the engine sheds load."""
        if joins != self._state.joins:
            self.source.layers[0].release()
            self._state.joins = int(joins)

    def set_target(self, layer: Layer | None, at_once: bool = False) -> None:
        """Switches to `layer` at its next keyframe; None stops forwarding immediately.

        `at_once` stops the current layer without waiting, because the link cannot carry it.
        """
        if at_once and layer is not self.current:
            self._stop()
        if layer is self.target:
            return
        if self.target is not None and self.target is not self.current:
            self.target.detach(self)
        self.target = layer
        self._keyframe_overdue = False
        if layer is None:
            self.standby(OFF)
            self._stop()
        elif layer is not self.current:
            if layer in self._standby_layers:
                self._standby_layers.remove(layer)
                layer.detach(self)
            layer.attach(self)

    def standby(self, wanted: int, any_layer: bool = False) -> None:
        """Watches higher video layers, up to `wanted`, to switch at their first keyframe.

        A layer that the publisher is just starting would otherwise be waited for twice. Not every
        publisher answers keyframe requests. With `any_layer`, video starts on whichever layer has a
        keyframe first, and takes each step towards the target.
        """
        self._wanted_index = wanted
        self._any_layer = any_layer
        self._update_standby()

    def standby_on_lower(self) -> None:
        """Accepts intermediate layers once the target's keyframe is overdue; call each second."""
        awaited_layer = self.target if self.target is not self.current else None
        if awaited_layer is not None and awaited_layer is self._last_awaited_layer:
            self._keyframe_overdue = True
            self._update_standby()
        self._last_awaited_layer = awaited_layer

    def _update_standby(self) -> None:
        target = self.target
        current = self.current
        layers = self.source.layers
        if target is None or len(layers) == 1:
            self._set_standby([])
            return
        next_index = current.index + 1 if current is not None else 0
        lower_layers = (
            layers[next_index : target.index] if self._any_layer or self._keyframe_overdue else []
        )
        top_index = len(layers) if self._any_layer and current is None else self._wanted_index
        self._set_standby([*lower_layers, *layers[target.index + 1 : top_index + 1]])

    def _set_standby(self, layers: list[Layer]) -> None:
        """Sets the layers, other than the current one, whose next keyframe causes a switch."""
        layers = [layer for layer in layers if layer is not self.current]
        for layer in self._standby_layers:
            if layer not in layers:
                layer.detach(self)
        for layer in layers:
            if layer not in self._standby_layers:
                layer.standby(self)
        self._standby_layers = layers

    def _switched_to(self, layer: Layer) -> None:
        """Updates the target and standby layers after a switch to `layer`."""
        if layer in self._standby_layers:
            self._standby_layers.remove(layer)
        target = self.target
        if target is not None and target.index < layer.index <= self._wanted_index:
            target.detach(self)
            self.target = layer
        self._update_standby()

    def _stop(self) -> None:
        self._forget_waiting()
        self.outlet.forget()  # retransmissions are useless now
        if self.current is not None:
            self.current.detach(self)
            self._clock = self.current.clock
            self.current = None

    def _forget_waiting(self) -> None:
        self._waiting.clear()
        if self.pacer is not None:
            self.pacer.forget(self)

    def leave(self) -> bool:
        """Stops forwarding an interrupted layer; returns whether that layer is still wanted."""
        layer = self.current
        if layer is not None:
            self._clock = layer.clock
            self.current = None
        return layer is self.target

    def enter(
        self, layer: Layer, packet: Packet, seq: int, vp8: Vp8Descriptor | None, now: float
    ) -> None:
        self._forget_waiting()
        clock = self.current.clock if self.current is not None else self._clock
        if self.current is not None and self.current is not layer:
            self.current.detach(self)
        state = self._state
        offset = state.time_offset
        if state.last_seq < 0:
            first = packet.seq & MAX_FIRST
            state.last_seq = first - 1
            self.began = now
            self._next_seq_to_double = first
        elif layer.ssrc != self._source_ssrc:
            offset = self._map_time(layer, clock, packet.timestamp, now)
        if self._red_payload_type:
            self._switch_red(layer)
        self.current = layer
        self._switched_to(layer)
        self._source_ssrc = layer.ssrc
        self.outlet.enter(layer.fanout, packet, seq, offset, vp8)

    def _switch_red(self, layer: Layer) -> None:
        """Switches between RED and plain audio, which have different payload types."""
        red = self.source.red
        if red is not None:
            uses_red = self.compact.redundant if self.compact else layer is red.whole
            payload_type = self._red_payload_type if uses_red else red.inner
            if payload_type != self.payload_type:
                self.outlet.forget()  # a number is never sent again under another type
                self._configure(payload_type)

    def _map_time(self, layer: Layer, clock: SenderClock | None, timestamp: int, now: float) -> int:
        """Returns the offset (mod 2^32) that keeps RTP time continuous across a layer switch.

        Sender reports of both layers give it exactly; without them, elapsed time does.
        """
        rate = self.source.clock_rate
        state = self._state
        elapsed_ticks = max(1, int((now - state.last_sent) * rate))
        new_timestamp: int = state.last_time + elapsed_ticks
        if clock is not None and layer.clock is not None:
            ticks_since_report = rtp.unwrap(timestamp, layer.clock.rtp, 32) - layer.clock.rtp
            ntp = layer.clock.ntp + (ticks_since_report << 32) // rate
            exact_timestamp = clock.rtp + ((ntp - clock.ntp) * rate >> 32) + state.time_offset
            step_ticks = (
                rtp.unwrap(exact_timestamp & 0xFFFFFFFF, state.last_time, 32) - state.last_time
            )
            if 0 < step_ticks < elapsed_ticks + rate:
                new_timestamp = state.last_time + step_ticks
        return new_timestamp - timestamp & 0xFFFFFFFF

    def forward(self, packet: Packet, seq: int, vp8: Vp8Descriptor | None, now: float) -> None:
        """Forwards one packet through the pacer. Unpaced tracks are served by the fanout."""
        size = len(packet.payload) - (vp8.size if vp8 is not None else 0)
        self._pace(size, lambda at: self.outlet.forward(packet, seq, vp8, at), now)

    def skip(self, seq: int) -> None:
        self._pace(0, lambda at: self.outlet.skip(seq), self._state.last_sent)

    def _pace(self, size: int, send: Callable[[float], None], now: float) -> None:
        if self._pacer is None:
            send(now)
        else:
            self._pacer.push(self, size, send, now)

    def pad(self, octets: int, now: float) -> int:
        """Sends up to `octets` bytes of padding between two frames, as a bandwidth probe.

        Returns the bytes sent with all headers; zero in the middle of a frame or before the first.
        """
        sent = 0
        if self.source.kind == "audio":
            self._state.mid_frame = 0  # its marker bit does not end a frame
        while self._transport_cc and sent < octets and self.outlet.pad(now):
            sent += PADDING + HEAD + OVERHEAD
        return sent

    def report(self, ntp: int, timestamp: int) -> None:
        """Queues the publisher's sender report, translated to this stream's timestamps."""
        self.reports.pending = 1
        self.reports.ntp = ntp
        self.reports.rtp = timestamp + self._state.time_offset & 0xFFFFFFFF

    def take_report(self, now: float) -> bytes | None:
        """Returns the sender report to forward, if a new one has come from the publisher."""
        reports = self.reports
        pending = reports.pending
        reports.pending = 0
        if not pending or not self.packets:
            return None
        reports.sent_ids = (*reports.sent_ids, reports.ntp >> 16 & 0xFFFFFFFF)[1:]
        reports.sent_at = (*reports.sent_at, now)[1:]
        return rtcp.sender_report(self.ssrc, reports.ntp, reports.rtp, self.packets, self.octets)

    def on_report(self, report: rtcp.Report, now: float) -> None:
        reports = self.reports
        reports.loss = report.lost
        for sent_id, sent in zip(reports.sent_ids, reports.sent_at, strict=True):
            if sent and sent_id == report.last_report:
                reports.round_trip = max(0.0, now - sent - report.delay)

    def on_nack(self, seqs: tuple[int, ...], now: float) -> None:
        is_audio = self.source.kind == "audio"
        newest_seq = self._state.last_seq
        max_audio_age = self._max_audio_age()
        needs_keyframe = len(seqs) > MAX_RESENDS
        for seq in seqs:
            if is_audio and newest_seq - seq & 0xFFFF > max_audio_age:
                continue
            size = self.outlet.kept(seq)
            request_count = self._limiter.ask(seq, now, self.round_trip) if size >= 0 else 0
            if request_count and seq not in self._waiting:
                self._queue_resend(seq, size, request_count, now)
            needs_keyframe = needs_keyframe or request_count == KEYFRAME_AFTER
        if needs_keyframe and not is_audio:
            self.on_keyframe_request()
            self.source.request_keyframes(now)

    def _max_audio_age(self) -> int:
        """Returns the age, in packets, up to which lost audio is worth retransmitting."""
        if self.compact is not None:
            return MAX_COMPACT_AGE
        max_age = min(STALE, MAX_AUDIO_AGE + round(self.round_trip / SOUND_INTERVAL))
        if self._state.joins and (samples := self.source.layers[0].fanout.state.join_samples):
            # Joined packets are longer, so fewer of them cover the same time.
            return round(max_age * SOUND_INTERVAL * self.source.clock_rate / int(samples))
        return max_age

    def _queue_resend(self, seq: int, size: int, request_count: int, now: float) -> None:
        self._waiting.add(seq)
        # A limited link has no room for two copies.
        copy_count = 2 if request_count >= DUPLICATE_AFTER and self._pacer is None else 1
        for _ in range(copy_count):
            self._pace(size, lambda send_time: self._resend(seq, send_time), now)

    def update_playout(self, now: float) -> None:
        """Writes the playout delay into later packets. Clients keep the last one they received."""
        if self.playout.seconds:
            self.playout.expire(now)
            self._state.playout_id = self._playout_id
            self._state.playout_delay = self.playout.extension

    def resend_lost(self, now: float) -> None:
        """Resends what transport-wide feedback reports as lost, if it can still be played.

        Browsers stop repeating a NACK once a later frame is decodable, so that one lost NACK or
        retransmission would cost several frames.
        """
        if not (self._playout_id and self._transport_cc):
            return
        log = self._log
        newest_seq = self._state.last_seq
        oldest_playable_at = now - self.playout.seconds - SKIPPED_AFTER
        for age in range(RECENT):
            seq = newest_seq - age & 0xFFFF
            number = self.outlet.number(seq)
            if number is None:
                continue
            if log.sent_at(number) < oldest_playable_at:
                return
            is_lost = log.lost(number) and log.lost(self._copies.get(seq, number))
            if is_lost and self._limiter.ask(seq, now, self.round_trip, counted=False):
                self._resend(seq, now)

    def _resend(self, seq: int, now: float) -> None:
        self._waiting.discard(seq)
        number = self.outlet.resend(seq, now)
        if number is not None:
            self.resent += 1
            if number < 0:
                self._copies[seq] = self._log.counter[0] - 1
                if len(self._copies) > RECENT:
                    del self._copies[next(iter(self._copies))]
            elif self._transport_cc:
                self._log.repeated(number)

    def double(self, now: float) -> None:
        """Sends the first packets of a video once more, without waiting for a NACK."""
        if self.source.kind != "video" or self.began is None or now - self.began > DUPLICATE_WINDOW:
            return
        # A limited link has no room for copies. Without RTX a copy would appear in the client's
        # feedback as a reordered packet.
        if self._pacer is not None or not self._uses_rtx:
            return
        following = self._state.last_seq + 1
        for number in range(self._next_seq_to_double, following):
            self._limiter.sent_early(number & 0xFFFF, now)
            self._resend(number & 0xFFFF, now)
        self._next_seq_to_double = following

    def on_keyframe_request(self) -> None:
        """Marks the current layer as needing a keyframe, at the subscriber's request."""
        layer = self.current
        if layer is not None:
            layer.needs_keyframe = True

    def close(self) -> None:
        self._set_standby([])
        if self.target is not None:
            self.target.detach(self)
        if self.current is not None:
            self.current.detach(self)
        if self.compact is not None:
            self.compact.close()
        self.current = self.target = self.compact = None
