"""The downlink to one subscriber: its down tracks, RTCP feedback and bandwidth budget.

It decides when layers are selected anew; `layer_selection` decides which.
"""

import secrets
from collections.abc import Callable, Set

from signaling.load_shedding import ShedLevel
from signaling.sfu import media_path, twcc
from signaling.sfu.allocator import OFF, Option, VideoPreference
from signaling.sfu.compact_audio import VOICE_RATE, CompactAudio
from signaling.sfu.congestion import BandwidthEstimator
from signaling.sfu.downtrack import DownTrack
from signaling.sfu.layer_selection import LayerSelection
from signaling.sfu.pacing import Pacer
from signaling.sfu.red import LOSSY, RedPolicy
from signaling.sfu.remb import RembEstimator
from signaling.sfu.send_history import SendHistory
from signaling.sfu.subscription import Subscription
from signaling.sfu.tracks import UpTrack
from signaling.wire import rtcp

CHOOSE_INTERVAL = 0.1  # seconds between checks of liveness and bandwidth
IDLE = 0.5  # seconds without upkeep on an unlimited link on which nothing changes
LONG_IDLE = 1.5  # the same while load is being shed, or for a stable link among many
REALLOCATE_INTERVAL = 0.5  # seconds after which measured frame rates and bitrates are used anew
REPORT_INTERVAL = 0.2  # seconds over which sender reports are batched
REPORTS = 40  # sender reports in one packet
LONG_ROUTE = 0.1  # seconds of round trip from which a first picture must not wait for a repair
MIN_BUDGET = 40_000  # bit/s, the budget of the thinnest link that is supported
SPEAKER_HOLD = 5.0  # seconds of others' speech until somebody counts as a listener again


class Downlink:
    """The tracks of one subscriber. `on_paused(track_sid, paused)` reports lack of bandwidth.

    `unlimited` is for recorders: a gap in the recording is worse than a lost packet. No layer is
    selected until the transport is `ready`: its keyframe would be lost, and the next one is half a
    second away. On a long route video starts with the smallest layer, whose few first packets are
    sent twice: losing one would delay the first frame by a round trip or two.
    """

    def __init__(self, send: Callable[[bytes], None], send_rtcp: Callable[[bytes], None]) -> None:
        self._send = send
        self._send_rtcp = send_rtcp
        self._entries: dict[str, Subscription] = {}
        self._by_ssrc: dict[int, DownTrack] = {}
        self._ssrcs: set[int] = set()
        self._log = SendHistory()
        self._reader = media_path.feedback(self._log, send)
        self._estimator = BandwidthEstimator()
        self._remb = RembEstimator()  # for clients without transport-wide feedback
        self._pacer = Pacer()
        self._red_policy = RedPolicy()
        self._compact = CompactAudio()
        self._speaking: Set[str] = frozenset()
        self._last_heard_at: dict[str, float] = {}  # by the speaker's track
        self._recent_speakers: Set[str] = frozenset()  # their video is shed last
        self._shed_level = ShedLevel.NONE
        self._next_choice = self._next_report = 0.0
        self._octets = 0
        self._octets_at = 0.0
        self._send_rate = 0.0
        self.round_trip = 0.0  # seconds, the longest that is known
        self.worst_loss = 0.0  # of any track, as last reported
        self._last_counter = self._log.counter[0]
        self._needed_rate = 0.0
        self._long_route = False
        self._selection_inputs: tuple[object, ...] | None = None  # None forces a new selection
        self._selected_at = 0.0
        self._limits_frame_rate = False
        self.idle_until = 0.0  # `tick` has nothing to do before this time
        self.unlimited = False
        self.ready = False
        self.crowded = False  # the process has many connections
        self.late = False  # this process is short of CPU time
        self.on_paused: Callable[[str, bool], None] = lambda track_sid, paused: None

    def begin(self, round_trip: float, now: float) -> None:
        """Starts forwarding once the transport is up; `round_trip` is from its handshake."""
        self.ready = True
        self.round_trip = round_trip
        self._long_route = round_trip >= LONG_ROUTE and not self.unlimited
        self.choose(now)

    def add(self, source: UpTrack, sizes: tuple[tuple[int, int], ...]) -> DownTrack:
        """Prepares a track; nothing flows until `bind`. `sizes` are its layers' dimensions."""
        ssrc = self._fresh_ssrc()
        rtx_ssrc = self._fresh_ssrc() if source.kind == "video" else 0
        down = DownTrack(source, ssrc, self._send, self._log, rtx_ssrc)
        down.send_red = self._red_policy.on
        self._entries[source.sid] = entry = Subscription(down, VideoPreference(), sizes)
        entry.wanted = entry.preference.layer(len(entry.down.source.layers), entry.sizes)
        source.watch(self._invalidate)
        self._by_ssrc[ssrc] = down
        self._watch_outlets()
        return down

    def _watch_outlets(self) -> None:
        if self._reader is not None:
            self._reader.watch({ssrc: down.outlet for ssrc, down in self._by_ssrc.items()})

    def _fresh_ssrc(self) -> int:
        """Returns an SSRC never used on this transport; reuse would repeat SRTP indexes."""
        while True:
            ssrc = secrets.randbits(31) + 1
            if ssrc not in self._ssrcs:
                self._ssrcs.add(ssrc)
                return ssrc

    def get(self, track_sid: str) -> DownTrack | None:
        entry = self._entries.get(track_sid)
        return entry.down if entry is not None else None

    def remove(self, track_sid: str) -> None:
        self._last_heard_at.pop(track_sid, None)
        entry = self._entries.pop(track_sid, None)
        if entry is not None:
            self._by_ssrc.pop(entry.down.ssrc, None)
            self._watch_outlets()
            entry.down.source.ignore(self._invalidate)
            entry.down.close()
            self._note_rate_limits()

    def bind(
        self,
        track_sid: str,
        payload_type: int,
        extensions: dict[str, int],
        redundant: bool = False,
        rtx: int | None = None,
    ) -> None:
        """Starts sending with the negotiated numbers; `rtx` is the RTX payload type."""
        entry = self._entries.get(track_sid)
        if entry is not None and not entry.down.bound:
            entry.down.bind(payload_type, extensions, redundant, rtx)
            self._invalidate()
            self._next_choice = 0.0

    def set_preference(self, track_sid: str, preference: VideoPreference) -> None:
        entry = self._entries.get(track_sid)
        if entry is not None:
            entry.preference = preference
            entry.wanted = entry.preference.layer(len(entry.down.source.layers), entry.sizes)
            self._note_rate_limits()
            self._invalidate()
            self._next_choice = 0.0

    def _note_rate_limits(self) -> None:
        """Notes requested frame-rate limits; one on an audio track means low-bitrate audio."""
        limited_kinds = {e.down.source.kind for e in self._entries.values() if e.preference.frames}
        self._limits_frame_rate = "video" in limited_kinds
        self._compact.requested = "audio" in limited_kinds and not self.unlimited

    def _invalidate(self) -> None:
        """Forces a new layer selection, because one of its inputs has changed."""
        self._selection_inputs = None
        self.idle_until = 0.0

    def speaking(self, track_sids: Set[str]) -> None:
        """Sets the active speakers' tracks, which get priority when bandwidth is short."""
        if self._shed_level and track_sids != self._speaking:
            self.idle_until = 0.0
        self._speaking = track_sids

    def set_load(self, shed_level: ShedLevel, late: bool, now: float) -> None:
        """Applies load shedding. `late` says that apparent network delay may be our own lag."""
        self.late = late
        if late and shed_level:
            self._estimator.note_local_delay(now)
        if shed_level != self._shed_level:
            self._shed_level = shed_level
            self._invalidate()
            self._next_choice = 0.0

    def wanted(self, track_sid: str) -> int:
        """Returns the requested layer's index, capped by load shedding; OFF if none.

        A recorder needs its current layer until a keyframe of the smaller one has arrived.
        """
        entry = self._entries.get(track_sid)
        if entry is None:
            return OFF
        recorded_layer = entry.down.current if self.unlimited else None
        recorded_index = recorded_layer.index if recorded_layer else OFF
        return max(self._shed_level.cap(entry.wanted), recorded_index)

    def on_rtcp(self, item: rtcp.Item, now: float) -> None:
        match item:
            case rtcp.TransportFeedback():  # the most frequent case
                self._on_feedback(item.body[8:], now)
            case rtcp.Report():
                down = self._by_ssrc.get(item.ssrc)
                if down is not None:
                    down.on_report(item, now)
                    if down.source.kind == "video" and not self._estimator.trusted(now):
                        self._remb.on_loss(item.lost, self._send_rate, now)
            case rtcp.Nack():
                down = self._by_ssrc.get(item.ssrc)
                # Retransmitting video to everybody would prolong our lag; clients repeat the NACK.
                skips_video = self.late and not self.unlimited
                if down is not None and not (skips_video and down.source.kind == "video"):
                    down.playout.on_nack(item.seqs, self._estimator.round_trip, now)
                    down.update_playout(now)
                    down.on_nack(item.seqs, now)
            case rtcp.KeyframeRequest():
                down = self._by_ssrc.get(item.ssrc)
                if down is not None:
                    down.on_keyframe_request()
                    down.source.request_keyframes(now)
            case rtcp.Estimate():
                self._remb.on_estimate(item.bitrate, self._send_rate, now)
            case rtcp.SenderReport():
                pass
            case _:
                raise AssertionError(f"unknown feedback {item!r}")
        if self._estimator.limit is not None or self._remb.limit is not None:
            self.idle_until = 0.0

    def _catch_up(self) -> None:
        """Takes the feedback that native code accumulated while the link was stable."""
        if self._reader is not None and (gathered := self._reader.take()) is not None:
            self._estimator.on_summary(*gathered)

    def _go_idle(self, now: float) -> None:
        ceiling = None if self.worst_loss else self._estimator.stable_below(now)
        can_idle_long = self._shed_level or (self.crowded and ceiling is not None)
        self.idle_until = now + (LONG_IDLE if can_idle_long and not self.unlimited else IDLE)
        if self._reader is not None and ceiling is not None:
            self._reader.gather(ceiling, self._estimator.latest)

    def _on_feedback(self, body: bytes, now: float) -> None:
        self._catch_up()
        estimator = self._estimator
        if self._reader is not None and estimator.probe is None:
            summary = self._reader.read(body, estimator.latest)
            if summary is not None:
                estimator.on_summary(summary, now)
                if summary.lost > 0:
                    self._resend_lost(now)
                return
        feedback = twcc.decode(body)
        if feedback is not None:
            estimator.on_outcomes(self._log.outcomes(feedback), now)
            if None in feedback.arrivals:
                self._resend_lost(now)

    def _resend_lost(self, now: float) -> None:
        """Repairs video without waiting for NACKs, if there is bandwidth and CPU time to spare."""
        if not self.late and self._estimator.limit is None:
            for down in self._by_ssrc.values():
                if down.playout.seconds:
                    down.resend_lost(now)

    def tick(self, now: float) -> None:
        """Runs pacing, probing, sender reports and layer selection; call every 50 ms."""
        if now < self.idle_until:
            return
        self._catch_up()
        if now - self._octets_at >= 1.0:
            self._update_stats(now)
        if self._long_route:
            for entry in self._entries.values():
                entry.down.double(now)
        self._pacer.run(now)
        counter = self._log.counter[0]
        self._estimator.tick(counter - self._last_counter, now)
        self._last_counter = counter
        if self.ready and not self.unlimited:
            self._probe(now)
        if now >= self._next_report:
            self._next_report = now + REPORT_INTERVAL
            self._send_sender_reports(now)
        if now >= self._next_choice:
            self._next_choice = now + CHOOSE_INTERVAL
            self._remb.tick(now)
            self.choose(now)
            if self._selection_inputs is not None and self._pacer.rate is None:
                self._go_idle(now)

    def _update_stats(self, now: float) -> None:
        """Updates sending rate, loss and round-trip time; call each second."""
        octets = 0
        loss = 0.0
        round_trip = 0.0
        for down in self._by_ssrc.values():
            octets += down.octets
            down.standby_on_lower()
            if down.playout.seconds:
                down.update_playout(now)
            if down.loss > loss:
                loss = down.loss
            if down.round_trip > round_trip:
                round_trip = down.round_trip
        self._send_rate = max(0, octets - self._octets) * 8 / (now - self._octets_at)
        self._octets = octets
        self._octets_at = now
        self.worst_loss = loss
        self.round_trip = round_trip or self.round_trip

    def _send_sender_reports(self, now: float) -> None:
        if self._reader is not None:
            for packet in self._reader.take_reports(REPORTS, now):
                self._send_rtcp(packet)
            return
        pending = (down.take_report(now) for down in self._by_ssrc.values())
        reports = [report for report in pending if report is not None]
        for at in range(0, len(reports), REPORTS):
            self._send_rtcp(b"".join(reports[at : at + REPORTS]))

    def _probe(self, now: float) -> None:
        """Starts or continues a bandwidth probe by sending padding, if one is due."""
        estimator = self._estimator
        log = self._log
        if estimator.probe is None:
            target = estimator.probe_due(self._needed_rate, now)
            if target is None:
                return
            estimator.begin_probe(target, log.counter[0], now)
        probe = estimator.probe
        if probe is None or probe.finish(log.counter[0], now):
            return
        missing = probe.due(log.octets_since(probe.first), now)
        for down in sorted(self._by_ssrc.values(), key=lambda down: down.source.kind == "audio"):
            if missing > 0 and down.bound and (down.source.kind == "video" or down.compact):
                missing -= down.pad(missing, now)

    def budget(self, now: float) -> float | None:
        """Returns the subscriber's bandwidth budget in bit/s, or None if no limit is known."""
        if self.unlimited:
            return None
        return self._estimator.budget if self._estimator.trusted(now) else self._remb.limit

    def choose(self, now: float) -> None:
        """Selects the layer to forward for each track, if any input has changed."""
        if not self.ready:
            return
        self._choose_audio(now)
        budget = self.budget(now)
        self._pacer.rate = budget
        speaking = self._speaking if budget is not None else None
        if self._shed_level:
            self._note_speakers(now)
        shed_speakers = self._shed_level and self._recent_speakers
        inputs = (budget, self._estimator.lossy, speaking, shed_speakers)
        uses_rates = budget is not None or self._limits_frame_rate
        has_stale_rates = uses_rates and now - self._selected_at >= REALLOCATE_INTERVAL
        if inputs == self._selection_inputs and not has_stale_rates:
            return  # most of the time nothing has changed
        entries = self._entries.values()
        old_options = [entry.shown for entry in entries]
        selection = self._new_selection()
        if budget is None:
            self._needed_rate = float("inf")  # the required bitrate is not known yet
            selection.choose_unlimited(now)
        else:
            self._needed_rate = selection.choose_within(budget, now)
        # The current layers affect the next choice, and a pause is announced after a delay.
        new_options = (entry.shown for entry in entries)
        are_same = map(_is_same_layer, old_options, new_options, strict=False)
        is_stable = budget is None or all(are_same)
        is_stable = is_stable and all(e.paused or e.short_since is None for e in entries)
        # On a long route video moves up to larger layers with time.
        will_grow = self._long_route and any(
            selection.will_move_up(entry, now) for entry in entries
        )
        self._selection_inputs = inputs if is_stable and not will_grow else None
        self._selected_at = now

    def _new_selection(self) -> LayerSelection:
        return LayerSelection(
            entries=self._entries,
            pacer=self._pacer,
            compact=self._compact,
            on_paused=self.on_paused,
            unlimited=self.unlimited,
            lossy=self._estimator.lossy,
            long_route=self._long_route,
            round_trip=self.round_trip,
            shed_level=self._shed_level,
            speaking=self._speaking,
            recent_speakers=self._recent_speakers,
        )

    def _choose_audio(self, now: float) -> None:
        """Turns low-bitrate audio and audio redundancy (RED) on or off, by bandwidth and loss."""
        estimator = self._estimator
        compact = self._compact
        red = self._red_policy
        old_modes = (compact.on, red.on)
        has_feedback = estimator.trusted(now)
        loss = estimator.loss if has_feedback else self.worst_loss
        if compact.on:
            loss = max(loss, self.worst_loss)  # the estimator may see too few packets to tell
            if has_feedback and loss > LOSSY and self._send_rate < VOICE_RATE:
                estimator.assume(MIN_BUDGET, now)  # probes must show that there is room for RED
        # The limit outlasts a silence, in which there is no feedback and so no budget.
        compact.update(None if self.unlimited else estimator.limit, loss, now)
        red.update(loss, estimator.limit if compact.thin else self.budget(now), now)
        if old_modes != (compact.on, red.on):
            self._selection_inputs = None
            for entry in self._entries.values():
                entry.down.send_red = red.on

    def _note_speakers(self, now: float) -> None:
        """Updates the set of recent speakers, whose video stays on under server overload."""
        self._last_heard_at |= dict.fromkeys(self._speaking, now)
        last = max(self._last_heard_at.values(), default=now)
        self._recent_speakers = frozenset(
            sid for sid, at in self._last_heard_at.items() if last - at < SPEAKER_HOLD
        )

    def close(self) -> None:
        for track_sid in list(self._entries):
            self.remove(track_sid)


def _is_same_layer(before: Option | None, after: Option | None) -> bool:
    if before is None or after is None:
        return before is after
    return (before.layer, before.temporal) == (after.layer, after.temporal)
