"""Picks each track's layers from a subscriber's preferences and bandwidth. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from signaling.sfu.temporal import ALL

DEFAULT_BITRATES = (
    150_000,
    500_000,
    1_700_000,
)  # bit/s of a layer not measured yet, small to large
HEADERS = 1.06  # overhead factor of RTP, SRTP, UDP and IP on a video payload
# Hysteresis: the current layer may exceed the budget a little, and a new one must fit with room to
# spare. Bitrates vary from second to second, and video that keeps changing its size is worse.
KEEP_FACTOR = 0.9
UPGRADE_FACTOR = 1.1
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
    usable = usable_layers([layer.alive for layer in layers], wanted)
    last = min(temporal, len(shares) - 1)
    return [
        Option(
            index,
            level if level < len(shares) - 1 else ALL,
            rate(layers[index], index) * shares[level] * HEADERS,
        )
        for index in usable
        for level in range(0 if index == usable[0] else last if guessed else min(1, last), last + 1)
    ]


def usable_layers(alive: Sequence[bool], wanted: int) -> list[int]:
    """Returns the layers that can serve a request for `wanted`, small to large; never empty."""
    top = min(wanted, len(alive) - 1)
    usable = [index for index in range(top + 1) if alive[index]]
    if usable:
        return usable
    return [next((index for index in range(top + 1, len(alive)) if alive[index]), top)]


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
    left = budget - audio
    chosen: dict[str, int | None] = {}
    ordered = sorted(demands, key=lambda d: (d.priority, d.area), reverse=True)
    groups = [list(group) for _, group in groupby(ordered, key=lambda demand: demand.priority)]
    for group in groups:
        for demand in group:
            fits = _needed(demand, 0) <= left
            chosen[demand.track_sid] = 0 if fits else None
            left -= demand.options[0].cost if fits else 0
        if group is not groups[-1]:
            left = _upgrade(group, chosen, left, fluent=True)
    for group in groups:
        left = _upgrade(group, chosen, left)
    return chosen


def _upgrade(
    group: Sequence[Demand], chosen: dict[str, int | None], left: float, fluent: bool = False
) -> float:
    """Upgrades videos in turn and returns the budget left; `fluent` raises only frame rates."""
    for demand, index in _steps(group, chosen):
        step = demand.options[index]
        before = demand.options[index - 1]
        if fluent and step.layer != before.layer:
            continue
        if _needed(demand, index) - before.cost <= left:
            chosen[demand.track_sid] = index
            left -= step.cost - before.cost
    return left


def _needed(demand: Demand, index: int) -> float:
    """Returns the bitrate that an option requires: less to keep it than to switch to it."""
    kept = demand.current is not None and index <= demand.current
    return demand.options[index].cost * (KEEP_FACTOR if kept else UPGRADE_FACTOR)


def _steps(group: Sequence[Demand], chosen: dict[str, int | None]) -> Iterator[tuple[Demand, int]]:
    """Yields each video's next upgrade in round robin, while its previous one was chosen."""
    rounds = max(len(demand.options) for demand in group)
    for index in range(1, rounds):
        for demand in group:
            if index < len(demand.options) and chosen[demand.track_sid] == index - 1:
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
        top = layers - 1
        if self.width and self.height and len(sizes) == layers:
            area = self.width * self.height
            for index, (width, height) in enumerate(sizes):
                # 0.9: a tile a few pixels larger than a layer does not justify the next one.
                if width * height >= 0.9 * area:
                    return index
            return top
        return top if self.quality is None else min(top, self.quality)
