"""Bindings for summing up transport-wide feedback in C: one packet, or a whole stable period."""

from __future__ import annotations

from typing import Any

from signaling.sfu.link_stats import FeedbackSummary
from signaling.sfu.native import NativeMedia, NativeTransport, shared
from signaling.sfu.send_history import SIZE, SendHistory


class NativeFeedback:
    """Summarises in C the transport-wide feedback about the packets in `log`."""

    def __init__(self, media: NativeMedia, log: SendHistory, transport: object = None) -> None:
        self._null, self._read = media.ffi.NULL, media.lib.feedback_read
        self._log = shared(media.ffi, log)
        self._one, self._stable = media.ffi.new("summary_t *"), media.ffi.new("stable_t *")
        self._gathered = self._stable.summary
        for summary in (self._one, self._gathered):
            summary.counter, summary.times, summary.sizes = self._log
            summary.mask = SIZE - 1
        self._transport: Any = None
        self._gathers = False
        if isinstance(transport, NativeTransport):
            self._transport, transport.feedback = transport.state, self

    def read(self, body: bytes, latest: float | None) -> FeedbackSummary | None:
        """Summarises a feedback packet; ignores it (None) if malformed or after a clock jump."""
        summary = self._one
        summary.has_latest, summary.latest = latest is not None, latest or 0.0
        return _summary(summary) if self._read(summary, body, len(body)) else None

    def gather(self, ceiling: float, latest: float | None) -> None:
        """Lets C accumulate feedback without loss or delay above `ceiling`, until `take`."""
        if self._transport is not None:
            summary = self._gathered
            summary.known, summary.has_latest, summary.latest = 0, latest is not None, latest or 0.0
            self._stable.ceiling = ceiling
            self._transport.stable, self._gathers = self._stable, True

    def take(self) -> tuple[FeedbackSummary, float] | None:
        """Stops accumulating; returns the feedback's summary and when the last of it arrived."""
        if not self._gathers:
            return None
        self._transport.stable, self._gathers = self._null, False
        return _summary(self._gathered), self._stable.at


def _summary(summary: Any) -> FeedbackSummary:
    arrived = summary.arrived
    return FeedbackSummary(
        summary.known,
        summary.packets,
        summary.lost,
        summary.octets,
        summary.quickest if arrived else float("inf"),
        summary.last if arrived else None,
        summary.sent,
        summary.latest if summary.has_latest else None,
    )
