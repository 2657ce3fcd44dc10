"""A subscriber's preference for one video track, and the simulcast layer that serves it. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

OFF = -1  # no layer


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
