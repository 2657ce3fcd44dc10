"""Selects the media path of this process: native code where it was built, else Python."""

import os
from collections.abc import Callable, Iterator, Mapping
from functools import cache
from typing import Any, Protocol

from signaling import native
from signaling.native import SETTING
from signaling.sfu.codecs import Vp8Descriptor
from signaling.sfu.fanout import PythonFanout, PythonOutlet
from signaling.sfu.link_stats import FeedbackSummary
from signaling.sfu.native import NativeMedia, NativeTransport
from signaling.sfu.native_fanout import NativeFanout, NativeOutlet, shared
from signaling.sfu.send_history import SIZE, SendHistory
from signaling.wire.rtp import Packet


class Fanout(Protocol):
    """Forwards one incoming stream to its subscribers; its statistics are in `state`."""

    @property
    def state(self) -> Any: ...
    def add(self, outlet: Any) -> None: ...
    def remove(self, outlet: Any) -> None: ...
    def restart(self) -> None: ...
    def forward(self, packet: Packet, seq: int, vp8: Vp8Descriptor | None, now: float) -> None: ...
    def skip(self, seq: int) -> None: ...
    def release(self, now: float) -> None: ...
    def take_levels(self) -> list[int]: ...


class TemporalSelector(Protocol):
    """Selects which VP8 temporal layers are forwarded; the interface of `Temporal`."""

    wanted: int

    @property
    def shares(self) -> tuple[float, ...]: ...
    def level_for(self, frames: float) -> int: ...


class Outlet(Protocol):
    """Sends one stream to one subscriber; its counters are attributes of `state`."""

    @property
    def state(self) -> Any: ...
    @property
    def temporal(self) -> TemporalSelector: ...
    def configure(
        self,
        payload_type: int,
        passed: list[tuple[int, int]],
        abs_send_time: int,
        transport_cc: int,
    ) -> None: ...
    def enable_rtx(self, ssrc: int, payload_type: int, first: int) -> None: ...
    def enter(
        self,
        fanout: Any,
        packet: Packet,
        seq: int,
        time_offset: int,
        vp8: Vp8Descriptor | None,
    ) -> None: ...
    def forget(self) -> None: ...
    def forward(self, packet: Packet, seq: int, vp8: Vp8Descriptor | None, now: float) -> None: ...
    def skip(self, seq: int) -> None: ...
    def pad(self, now: float) -> bool: ...
    def number(self, wire: int) -> int | None: ...
    def kept(self, wire: int) -> int: ...
    def resend(self, wire: int, now: float) -> int | None: ...


def media() -> NativeMedia | None:
    """Returns the native media path, or None if it is not built or is switched off."""
    return None if os.environ.get(SETTING, "1") == "0" else _native()


@cache
def _native() -> NativeMedia | None:
    module = native.load()
    return NativeMedia(module) if module is not None else None


def fanout(codec: str, clock_rate: int, size: int) -> Fanout:
    native_media = media()
    if native_media is None:
        return PythonFanout(codec, clock_rate, size)
    return NativeFanout(native_media, codec, clock_rate, size)


def outlet(ssrc: int, size: int, send: Callable[[bytes], None], log: SendHistory) -> Outlet:
    native_media = media()
    if native_media is None:
        return PythonOutlet(ssrc, size, send, log)
    return NativeOutlet(native_media, ssrc, size, send, log)


class NativeFeedback:
    """Handles in C a subscriber's reports, and its feedback about the packets in `log`."""

    def __init__(self, media: NativeMedia, log: SendHistory, transport: object = None) -> None:
        self._media = media
        self._watched: object = None  # what `_stable` points into
        self._null = media.ffi.NULL
        self._read = media.lib.feedback_read
        self._log = shared(media.ffi, log)
        self._one = media.ffi.new("summary_t *")
        self._stable = media.ffi.new("stable_t *")
        self._gathered = self._stable.summary
        for summary in (self._one, self._gathered):
            summary.counter, summary.times, summary.sizes = self._log
            summary.mask = SIZE - 1
        self._transport: Any = None
        self._gathers = False
        if isinstance(transport, NativeTransport):
            self._transport = transport.state
            transport.feedback = self

    def watch(self, outlets: Mapping[int, Outlet]) -> None:
        """Sets the subscriber's outlets, by SSRC."""
        allocate = self._media.ffi.new
        stable = self._stable
        pointers = allocate("outlet_t *[]", [outlet.state for outlet in outlets.values()])
        ssrcs = allocate("uint32_t[]", list(outlets))
        stable.outlets = pointers
        stable.ssrcs = ssrcs
        stable.outlet_count = len(outlets)
        self._watched = outlets, pointers, ssrcs

    def take_reports(self, per_packet: int, now: float) -> Iterator[bytes]:
        """Yields the outlets' pending sender reports as compound packets."""
        ffi = self._media.ffi
        lib = self._media.lib
        buffer = ffi.new("uint8_t[]", per_packet * lib.SR_SIZE)
        while size := lib.reports_write(self._stable, buffer, len(buffer), now):
            yield ffi.buffer(buffer, size)[:]

    def read(self, body: bytes, latest: float | None) -> FeedbackSummary | None:
        """Summarises a feedback packet; ignores it (None) if malformed or after a clock jump."""
        summary = self._one
        summary.has_latest = latest is not None
        summary.latest = latest or 0.0
        return _summary(summary) if self._read(summary, body, len(body)) else None

    def gather(self, ceiling: float, latest: float | None) -> None:
        """Lets the C code sum up transport feedback until `take`, while the link is stable.

        Stable means no loss, and no delay above `ceiling`.
        """
        if self._transport is not None:
            summary = self._gathered
            summary.known = 0
            summary.has_latest = latest is not None
            summary.latest = latest or 0.0
            self._stable.ceiling = ceiling
            self._transport.stable = self._stable
            self._gathers = True

    def take(self) -> tuple[FeedbackSummary, float] | None:
        """Stops accumulating; returns the feedback's summary and when the last of it arrived."""
        if not self._gathers:
            return None
        self._transport.stable = self._null
        self._gathers = False
        return _summary(self._gathered), self._stable.at


def feedback(log: SendHistory, transport: object = None) -> NativeFeedback | None:
    """Returns the native reader of transport feedback for `log`; None on the Python path."""
    native_media = media()
    return None if native_media is None else NativeFeedback(native_media, log, transport)


def _summary(summary: Any) -> FeedbackSummary:
    has_arrivals = summary.arrived
    return FeedbackSummary(
        summary.known,
        summary.packets,
        summary.lost,
        summary.octets,
        summary.quickest if has_arrivals else float("inf"),
        summary.last if has_arrivals else None,
        summary.sent,
        summary.latest if summary.has_latest else None,
    )
