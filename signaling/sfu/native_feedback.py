"""A subscriber's transport-wide feedback as C sums it up: one packet, or all of a calm while."""

from __future__ import annotations

from typing import Any

from signaling.sfu.gauge import Summary
from signaling.sfu.native import NativeMedia, NativeTransport, shared
from signaling.sfu.sent import SIZE, SentLog


class NativeFeedback:
    """Reads feedback about what `log` says was sent; it comes over `transport`, if that is ours."""

    def __init__(self, media: NativeMedia, log: SentLog, transport: object = None) -> None:
        self._null, self._read = media.ffi.NULL, media.lib.told_read
        self._log = shared(media.ffi, log)
        self._one, self._calm = media.ffi.new("told_t *"), media.ffi.new("calm_t *")
        self._gathered = self._calm.told
        for told in (self._one, self._gathered):
            told.counter, told.times, told.sizes = self._log
            told.mask = SIZE - 1
        self._transport: Any = None
        self._gathers = False
        if isinstance(transport, NativeTransport):
            self._transport, transport.feedback = transport.state, self

    def read(self, body: bytes, latest: float | None) -> Summary | None:
        """As `SentLog.outcomes` and `summarize` do it; None, and nothing done, if the body is
        malformed or the receiver's clock has jumped."""
        told = self._one
        told.has_latest, told.latest = latest is not None, latest or 0.0
        return _summary(told) if self._read(told, body, len(body)) else None

    def gather(self, ceiling: float, latest: float | None) -> None:
        """Until `take`, feedback stays in C that tells of no loss and no delay above `ceiling`."""
        if self._transport is not None:
            told = self._gathered
            told.known, told.has_latest, told.latest = 0, latest is not None, latest or 0.0
            self._calm.ceiling = ceiling
            self._transport.calm, self._gathers = self._calm, True

    def take(self) -> tuple[Summary, float] | None:
        """All that was gathered, and when the last of it came."""
        if not self._gathers:
            return None
        self._transport.calm, self._gathers = self._null, False
        return _summary(self._gathered), self._calm.at


def _summary(told: Any) -> Summary:
    arrived = told.arrived
    return Summary(
        told.known,
        told.packets,
        told.lost,
        told.octets,
        told.quickest if arrived else float("inf"),
        told.last if arrived else None,
        told.sent,
        told.latest if told.has_latest else None,
    )
