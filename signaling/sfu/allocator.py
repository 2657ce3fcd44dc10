"""Picks each track's layers from a subscriber's preferences and bandwidth. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from signaling.sfu.temporal import ALL

# The bit/s assumed for a layer that has not been measured yet, from small to large.
DEFAULT_BITRATES = (150_000, 500_000, 1_700_000)
HEADERS = 1.06  # overhead factor of RTP, SRTP, UDP and IP on a video payload
# Hysteresis: the current layer may exceed the budget a little, and a new one must fit with room to
# spare. Bitrates vary from second to second, and video that keeps changing its size is worse.
KEEP_FACTOR = 0.9
UPGRADE_FACTOR = 1.1
# A layer fits a tile if it covers this share of its area. A tile that is a few pixels larger than
# a layer does not justify the next one.
MIN_TILE_COVERAGE = 0.9
OFF = -1  # no layer


@dataclass(frozen=True, slots=True)
class LayerState:
    """One layer of a track as it comes in; `bitrate` in bit/s without headers."""

    alive: bool
    bitrate: float


@dataclass(frozen=True, slots=True)
class Option:
    """A choice of simulcast layer and highest temporal layer, which costs `cost` bit/s."""

    layer: int
    temporal: int
    cost: float


@dataclass(frozen=True, slots=True)
class Demand:
    """A request for one video track: `options` from the cheapest to the best, `current` among them.

    Demands of a higher `priority` are served first; equal ones share, larger `area` first.
    """

    track_sid: str
    options: Sequence[Option]
    current: int | None = None
    priority: tuple[int, ...] = ()
    area: int = 0


def options(
    layers: Sequence[LayerState],
    wanted: int,
    shares: Sequence[float],
    temporal: int,
    guessed: bool = False,
) -> list[Option]:
    """Lists a video's quality options, up to layer `wanted` and temporal layer `temporal`.

    `shares` are the cumulated parts of a layer's bitrate that its temporal layers need; the last of
    them means ALL, in case there are more. Shares that are only `guessed` apply to the smallest
    layer alone. A larger layer at the lowest frame rate is no option: small and smooth is better.
    If no layer up to `wanted` is alive, the next one above it is the only option; if none is alive,
    `wanted` itself.
    """
    usable_indexes = usable_layers([layer.alive for layer in layers], wanted)
    full_level = len(shares) - 1
    highest_level = min(temporal, full_level)
    # Only the smallest usable layer is offered at every frame rate.
    lowest_level_of_larger_layers = highest_level if guessed else min(1, highest_level)
    choices = []
    for index in usable_indexes:
        lowest_level = 0 if index == usable_indexes[0] else lowest_level_of_larger_layers
        for level in range(lowest_level, highest_level + 1):
            cost = rate(layers[index], index) * shares[level] * HEADERS
            choices.append(Option(index, level if level < full_level else ALL, cost))
    return choices


def usable_layers(alive: Sequence[bool], wanted: int) -> list[int]:
    """Returns the layers that can serve a request for `wanted`, small to large; never empty."""
    top_layer = min(wanted, len(alive) - 1)
    usable_indexes = [index for index in range(top_layer + 1) if alive[index]]
    if usable_indexes:
        return usable_indexes
    return [next((index for index in range(top_layer + 1, len(alive)) if alive[index]), top_layer)]


def rate(layer: LayerState, index: int) -> float:
    return layer.bitrate or DEFAULT_BITRATES[min(index, len(DEFAULT_BITRATES) - 1)]


def allocate(
    demands: Sequence[Demand], budget: float | None, audio: float = 0.0
) -> dict[str, int | None]:
    """Picks each video's option, or None to pause it, within `budget` bit/s (None: unlimited).

    `audio` bit/s are taken off first: audio is never paused. Then every video gets its cheapest
    option before any gets a better one; only videos of a higher priority get their full frame rate
    before others get anything. A video that does not fit is paused, so that it does not starve the
    others. The rest of the budget upgrades the videos of each priority in round robin.
    """
    if budget is None:
        return {demand.track_sid: len(demand.options) - 1 for demand in demands}
    spare_bitrate = budget - audio
    allocation: dict[str, int | None] = {}
    ranked_demands = sorted(demands, key=lambda d: (d.priority, d.area), reverse=True)
    groups = [
        list(group) for _, group in groupby(ranked_demands, key=lambda demand: demand.priority)
    ]
    for group in groups:
        for demand in group:
            if _required_bitrate(demand, 0) <= spare_bitrate:
                allocation[demand.track_sid] = 0
                spare_bitrate -= demand.options[0].cost
            else:
                allocation[demand.track_sid] = None
        if group is not groups[-1]:
            spare_bitrate = _upgrade(group, allocation, spare_bitrate, frame_rate_only=True)
    for group in groups:
        spare_bitrate = _upgrade(group, allocation, spare_bitrate)
    return allocation


def _upgrade(
    group: Sequence[Demand],
    allocation: dict[str, int | None],
    spare_bitrate: float,
    frame_rate_only: bool = False,
) -> float:
    """Upgrades the videos in turn, and returns the remaining budget."""
    for demand, index in _upgrade_steps(group, allocation):
        step = demand.options[index]
        previous_step = demand.options[index - 1]
        if frame_rate_only and step.layer != previous_step.layer:
            continue
        if _required_bitrate(demand, index) - previous_step.cost <= spare_bitrate:
            allocation[demand.track_sid] = index
            spare_bitrate -= step.cost - previous_step.cost
    return spare_bitrate


def _required_bitrate(demand: Demand, index: int) -> float:
    """Returns the bitrate that an option requires: less to keep it than to switch to it."""
    is_already_sent = demand.current is not None and index <= demand.current
    return demand.options[index].cost * (KEEP_FACTOR if is_already_sent else UPGRADE_FACTOR)


def _upgrade_steps(
    group: Sequence[Demand], allocation: dict[str, int | None]
) -> Iterator[tuple[Demand, int]]:
    """Yields each video's next upgrade in round robin, as long as its previous one was granted."""
    rounds = max(len(demand.options) for demand in group)
    for index in range(1, rounds):
        for demand in group:
            if index < len(demand.options) and allocation[demand.track_sid] == index - 1:
                yield demand, index


@dataclass(slots=True)
class VideoPreference:
    """A subscriber's request for a track: quality 0..2 or pixel size, and fps (0: unlimited).

    On an audio track, any limit of `frames` asks for compact audio, in which any `priority`
    prefers that voice.
    """

    disabled: bool = False
    quality: int | None = None
    width: int = 0
    height: int = 0
    priority: int = 0
    frames: int = 0

    def layer(self, layers: int, sizes: Sequence[tuple[int, int]]) -> int:
        """Returns the index of the simulcast layer that fits this preference, or OFF."""
        if self.disabled:
            return OFF
        top_layer = layers - 1
        if self.width and self.height and len(sizes) == layers:
            area = self.width * self.height
            for index, (width, height) in enumerate(sizes):
                if width * height >= MIN_TILE_COVERAGE * area:
                    return index
            return top_layer
        return top_layer if self.quality is None else min(top_layer, self.quality)
