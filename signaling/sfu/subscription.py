"""One subscriber's subscription to one track: preference, current layer and bandwidth cost."""

from dataclasses import dataclass

from signaling.sfu.allocator import (
    OFF,
    Demand,
    LayerState,
    Option,
    VideoPreference,
    options,
    usable_layers,
)
from signaling.sfu.downtrack import DownTrack
from signaling.sfu.send_history import OVERHEAD
from signaling.sfu.temporal import ALL

AUDIO_HEADERS = (20 + OVERHEAD) * 8 * 50  # bit/s of headers at fifty packets a second
MEASURED = 1000  # packets after which it is surely known what temporal layers a stream has
SMALL_START = 0.4  # seconds, beyond a round trip, that a picture on a long route stays small
PROMPT_KEYFRAME = 0.6  # seconds within which a publisher that answers requests sends one
GUESSED_SHARES = (0.5, 0.7, 1.0)


@dataclass(slots=True)
class Subscription:
    down: DownTrack
    preference: VideoPreference
    sizes: tuple[tuple[int, int], ...]
    wanted: int = OFF  # the requested layer
    paused: bool = False  # as the client was told
    short_since: float | None = None  # since when there has been no bandwidth for it
    shown: Option | None = None
    shown_since: float = 0.0

    def best(self, wanted: int, now: float) -> tuple[int, int]:
        """Returns the best available (simulcast layer, temporal layer) for the preference."""
        source = self.down.source
        if source.muted:
            return min(wanted, len(source.layers) - 1), ALL
        layer = usable_layers(source.alive(now), wanted)[-1]
        if not self.preference.frames:
            return layer, ALL
        temporal = self.down.temporal
        level = temporal.level_for(self.preference.frames)
        return layer, level if level < len(temporal.shares) - 1 else ALL

    def starting(self, round_trip: float, now: float) -> bool:
        """Whether the video is just starting. Never with a publisher that is slow to send a
        keyframe: beginning with a small layer would mean waiting for two."""
        began = self.down.began
        if self.shown is not None and (began or now) - self.shown_since > PROMPT_KEYFRAME:
            return False
        return began is None or now - began < SMALL_START + round_trip

    def audio_rate(self, now: float) -> float:
        """Returns the bit/s that this track uses on the link if it is audio; 0 for video."""
        down = self.down
        layer = self.down.audio_layer
        if down.source.kind != "audio" or not down.bound or self.preference.disabled:
            return 0.0
        if down.source.muted or not layer.alive(now):
            return 0.0
        if down.compact is not None:
            return down.compact.rate
        # A silent microphone sends few packets, and few headers with them.
        return layer.bitrate + min(AUDIO_HEADERS, layer.bitrate)

    def demand(self, wanted: int, speaks: bool, now: float) -> Demand:
        """Returns the video's quality options and priority, for the bandwidth allocator."""
        source = self.down.source
        preference = self.preference
        layers = [LayerState(layer.alive(now), layer.steady_rate(now)) for layer in source.layers]
        if source.muted:
            return Demand(source.sid, [Option(min(wanted, len(layers) - 1), ALL, 0.0)])
        temporal = self.down.temporal
        level = temporal.level_for(preference.frames) if preference.frames else ALL
        shares = temporal.shares
        # Browsers send temporal layers with simulcast. Without this guess, video might never start
        # on a slow link.
        simulcast = source.codec == "vp8" and len(layers) > 1
        guessed = simulcast and len(shares) == 1 and self.down.packets < MEASURED
        if guessed:
            shares = GUESSED_SHARES
        choices = options(layers, wanted, shares, level, guessed)
        shown = self.shown
        current = None
        if shown is not None:
            pairs = [(option.layer, option.temporal) for option in choices]
            shown_pair = (shown.layer, shown.temporal)
            current = max((i for i, pair in enumerate(pairs) if pair <= shown_pair), default=None)
        priority = (preference.priority, int(speaks))
        area = preference.width * preference.height or (self.sizes[wanted][0] if self.sizes else 0)
        return Demand(source.sid, choices, current, priority, area)
