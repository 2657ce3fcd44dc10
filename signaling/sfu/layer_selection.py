"""Selects the layer that one subscriber gets of each track, and sets it on the down tracks."""

from collections.abc import Callable, Set
from dataclasses import dataclass
from typing import NamedTuple

from signaling.load_shedding import ShedLevel
from signaling.sfu.allocator import OFF, LayerState, Option, allocate, rate
from signaling.sfu.compact_audio import WIDE, CompactAudio
from signaling.sfu.pacing import Pacer
from signaling.sfu.subscription import Subscription

OVERSHOOT = 1.3  # times the budget, above which a layer is stopped before the smaller one has come
PAUSE_NOTICE_DELAY = 1.0  # seconds a picture must be paused before the client is told


class _LayerRequest(NamedTuple):
    track_sid: str
    subscription: Subscription
    layer_index: int


@dataclass(slots=True)
class LayerSelection:
    """One round of layer selection, under the conditions that a `Downlink` has at that moment."""

    entries: dict[str, Subscription]  # by track sid
    pacer: Pacer
    compact: CompactAudio
    on_paused: Callable[[str, bool], None]
    unlimited: bool  # the subscriber is a recorder
    lossy: bool
    long_route: bool
    round_trip: float  # seconds
    shed_level: ShedLevel
    speaking: Set[str]  # track sids
    recent_speakers: Set[str]  # track sids; their video is shed last

    def _requested_layers(self, now: float) -> list[_LayerRequest]:
        """Sets all audio targets, stops unwanted video, and returns the remaining video tracks."""
        videos = []
        for track_sid, entry in self.entries.items():
            down = entry.down
            if not down.bound:
                continue
            has_priority = track_sid in self.recent_speakers or down.source.screen
            if down.source.kind == "audio":
                down.accept_joined(not (self.unlimited or down.send_red))
                down.send_audio(self.compact, not entry.preference.disabled)
                if down.compact is not None:
                    down.compact.voice.preferred = entry.preference.priority > 0
            elif entry.wanted == OFF:
                self._show(track_sid, entry, None, None, now)
            elif self.unlimited:
                videos.append(_LayerRequest(track_sid, entry, self.shed_level.cap(entry.wanted)))
            elif self.shed_level >= ShedLevel.SPEAKERS_ONLY and not has_priority:
                self._note_paused(track_sid, entry, True, now)
                self._show(track_sid, entry, None, None, now)
            else:
                needs_smallest = self._needs_smallest_layer(entry, has_priority, now)
                videos.append(
                    _LayerRequest(track_sid, entry, 0 if needs_smallest else entry.wanted)
                )
        return videos

    def _needs_smallest_layer(self, entry: Subscription, has_priority: bool, now: float) -> bool:
        """Whether loss, load shedding or a start on a long route rules out the larger layers."""
        tolerated_level = ShedLevel.SMALL_LISTENERS if has_priority else ShedLevel.NONE
        is_shed = self.shed_level > tolerated_level
        is_restricted = self.lossy or is_shed or self._is_starting_slowly(entry, now)
        return is_restricted and not entry.down.source.muted

    def choose_unlimited(self, now: float) -> None:
        """Gives every track the requested layer."""
        self.pacer.run(now)  # before anything newer goes out
        for track_sid, entry, wanted in self._requested_layers(now):
            if entry.short_since is not None or entry.paused:
                self._note_paused(track_sid, entry, False, now)
            self._show(track_sid, entry, Option(*entry.best(wanted, now), 0.0), None, now)
            # A camera that is just starting sends a keyframe on every layer anyway.
            takes_any_layer = wanted == entry.wanted and not (
                self.unlimited or self._is_starting_slowly(entry, now)
            )
            entry.down.standby(wanted, takes_any_layer and any(entry.down.source.alive(now)))

    def will_move_up(self, entry: Subscription, now: float) -> bool:
        source = entry.down.source
        return entry.shown is not None and not source.muted and self._is_starting_slowly(entry, now)

    def _is_starting_slowly(self, entry: Subscription, now: float) -> bool:
        """Whether the video is just starting, on a route where retransmission is slow."""
        return self.long_route and entry.starting(self.round_trip, now)

    def choose_within(self, budget: float, now: float) -> float:
        """Selects the best layers that fit into the budget.

        Returns the bitrate that the link would need for all requested layers.
        """
        demands = [
            entry.demand(wanted, track_sid in self.speaking, now)
            for track_sid, entry, wanted in self._requested_layers(now)
        ]
        audio = sum(entry.audio_rate(now) for entry in self.entries.values())
        needed_rate = audio + sum(demand.options[-1].cost for demand in demands)
        if self.compact.thin:
            # That compact audio fits must not lift the limit.
            needed_rate = max(needed_rate, WIDE)
        option_by_track = allocate(demands, budget, audio)
        for demand in demands:
            entry = self.entries[demand.track_sid]
            index = option_by_track[demand.track_sid]
            self._note_paused(demand.track_sid, entry, index is None, now)
            option = None if index is None else demand.options[index]
            self._show(demand.track_sid, entry, option, budget, now)
        return needed_rate

    def _note_paused(
        self, track_sid: str, entry: Subscription, lacks_bandwidth: bool, now: float
    ) -> None:
        if not lacks_bandwidth:
            entry.short_since = None
        elif entry.short_since is None:
            entry.short_since = now
        since = entry.short_since
        paused = since is not None and now - since >= PAUSE_NOTICE_DELAY
        if paused != entry.paused:
            entry.paused = paused
            self.on_paused(track_sid, paused)

    def _show(
        self,
        track_sid: str,
        entry: Subscription,
        option: Option | None,
        budget: float | None,
        now: float,
    ) -> None:
        down = entry.down
        if option is None and entry.preference.disabled:
            self._note_paused(track_sid, entry, False, now)
        if entry.shown is None:
            entry.shown_since = now
        entry.shown = option
        old_target = down.target
        down.pacer = self.pacer if budget is not None else None
        if budget is not None:
            down.standby(OFF)
        if option is None:
            down.set_target(None)
            return
        down.temporal.wanted = option.temporal
        layer = down.source.layers[option.layer]
        current = down.current
        at_once = (
            budget is not None
            and current is not None
            and current.index > option.layer
            and rate(LayerState(True, current.bitrate), current.index) > OVERSHOOT * budget
        )
        down.set_target(layer, at_once)
        if down.target is not None and down.target is not old_target:
            down.source.request_keyframes(now)
