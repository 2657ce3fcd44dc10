"""Audio and video synchronisation: maps RTP timestamps to capture times on the recorder's clock.

A publisher stamps audio and video with one clock (sender reports). The smallest offset seen between
that clock and ours, over all the publisher's tracks, places it on ours. So a delayed video path
does not shift the video against the audio, as arrival times would.

Audio's RTP time counts samples, so it *slips* behind that clock whenever a busy device loses some.
Arrival times show where, but a slower network looks the same: only a sender report confirms it.
"""

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import accumulate

from recording.journal import RATES, Unit

WINDOW_NS = 30_000_000_000  # clocks drift some 3 ms in this time
SLEW = 1000  # the applied offset changes by 1 ms a second
MAX_SLEWED_NS = 500_000_000  # a larger change is applied at once
# Browsers date audio when they encode it, so a busy device's report may be late.
AUDIO_REPORTS = 3
MAX_REPORT_ERROR_NS = 1_000_000_000
NO_TRANSIT = 1 << 80
# Of one segment. A longer slip stays a hole, which the verifier counts as unrecorded.
MIN_SLIP_NS = 30_000_000
MAX_SLIP_NS = 1_800_000_000
PAUSE_TICKS = 480  # the shortest empty Opus packet


class MinOffset:
    """The smallest recent offset between the recorder's clock and a media sender's clock.

    Media is dated with `applied`. Once `in_use`, that follows `value` slowly, because the audio and
    the video of one moment are dated seconds apart, each when its segment ends.
    """

    def __init__(self) -> None:
        self._current: int | None = None
        self._previous: int | None = None
        self._since_ns = self._slewed_ns = 0
        self.value: int | None = None
        self.applied = 0
        self.in_use = False

    def observe(self, offset_ns: int, now_ns: int) -> None:
        if now_ns - self._since_ns >= WINDOW_NS:
            self._previous = self._current
            self._current = None
            self._since_ns = now_ns
        if self._current is None or offset_ns < self._current:
            self._current = offset_ns
            self.value = offset_ns if self._previous is None else min(offset_ns, self._previous)
        change = (self.value or 0) - self.applied
        if change and self.in_use and abs(change) <= MAX_SLEWED_NS:
            max_slew_ns = max(0, now_ns - self._slewed_ns) // SLEW
            change = max(-max_slew_ns, min(change, max_slew_ns))
        self.applied += change
        self._slewed_ns = max(self._slewed_ns, now_ns)


@dataclass(slots=True)
class Transits:
    """Arrival minus RTP time of a segment's packets, in ns: the least, and that at its end."""

    least: int
    final: int


class TrackClock:
    """Maps one stream's widened RTP times to Unix nanoseconds of the recorder.

    `publisher` is shared by all tracks of one participant. An *origin* is the publisher's time of
    RTP time 0, and a *transit* is a packet's arrival minus its RTP time."""

    def __init__(self, rate: int, publisher: MinOffset) -> None:
        self._rate = rate
        self._publisher = publisher
        self._arrival = MinOffset()
        self._report: tuple[int, int] | None = None  # publisher's ns, widened RTP time
        report_limit = AUDIO_REPORTS if rate == RATES["audio"] else 1
        self._origins = deque[int](maxlen=report_limit)  # by the latest reports
        self._transits = deque[int](maxlen=report_limit)  # the least after each of them
        self._measured = False  # this track has contributed to the publisher's offset
        self._dated: tuple[int, int] | None = None  # the last audio segment's end: ticks, origin
        self.reports = 0
        self.transit = 0  # of the latest arrival

    def report(self, ntp_ns: int, ticks: int) -> None:
        origin = ntp_ns - self._span(ticks)
        if self._report is None or abs(origin - self._origins[-1]) > MAX_REPORT_ERROR_NS:
            self._origins.clear()
            self._transits.clear()
        self._origins.append(origin)
        self._transits.append(NO_TRANSIT)
        self._report = (ntp_ns, ticks)
        self.reports += 1

    def restart(self) -> None:
        """Resets the mapping from RTP time to wall time, after the stream's RTP clock stopped."""
        self._report = None
        self._arrival = MinOffset()
        self._measured = False
        self._dated = None

    def arrived(self, ticks: int, arrival_ns: int) -> None:
        self.transit = arrival_ns - self._span(ticks)
        self._arrival.observe(self.transit, arrival_ns)
        if self._report is not None:
            self._transits[-1] = min(self._transits[-1], self.transit)
            self._publisher.observe(min(self._transits) - min(self._origins), arrival_ns)
            self._measured = True

    @property
    def by_report(self) -> bool:
        """Whether times come from sender reports rather than from arrival."""
        return self._report is not None and self._publisher.value is not None

    def utc_ns(self, ticks: int) -> int:
        """Converts RTP time to Unix ns. Without a sender report, uses the fastest arrival."""
        captured = self._capture_time(ticks)
        offset = self._publisher.value
        if captured is not None and offset is not None:
            return captured + self._publisher.applied
        arrival = self._arrival.value
        return self._span(ticks) + (arrival or 0)

    def may_have_slipped(self, last: int, transits: Transits) -> bool:
        """Whether audio up to RTP time `last` arrived late, and no report has yet told why."""
        origin = self._capture_time(0)
        offset = self._publisher.value
        if self._report is None or origin is None or offset is None or self._report[1] >= last:
            return False
        return transits.final - min(transits.least, origin + offset) >= MIN_SLIP_NS

    def date(self, first: int, last: int, transits: Transits) -> tuple[int, int]:
        """Returns a segment's start in Unix ns, and the ns by which its audio slipped.

        Call once for each segment, in order.
        """
        self._publisher.in_use |= self.by_report
        origin = self._capture_time(0)
        offset = self._publisher.value
        if origin is None or offset is None or self._rate != RATES["audio"] or not self._measured:
            return self.utc_ns(first), 0
        # Whatever the report says, nothing was captured after it arrived.
        at_end = min(origin, transits.final - offset)
        at_start = min(at_end, transits.least - offset)
        if self._dated is not None and 0 < first - self._dated[0] <= self._rate:
            # That limit is loose on a congested link, where the segment before gives a better one.
            at_start = min(at_start, max(self._dated[1], at_end - transits.final + transits.least))
        self._dated = last, at_end
        slip = at_end - at_start
        start = at_start + self._span(first) + self._publisher.applied
        return start, slip if MIN_SLIP_NS <= slip <= MAX_SLIP_NS else 0

    def _span(self, ticks: int) -> int:
        return ticks * 1_000_000_000 // self._rate

    def _capture_time(self, ticks: int) -> int | None:
        if self._report is None:
            return None
        ntp_ns, reported_ticks = self._report
        return ntp_ns + self._span(ticks - reported_ticks)


def with_pauses(units: Sequence[Unit], slip_ns: int) -> list[Unit]:
    """Inserts pauses of up to `slip_ns` in all, wherever all later audio arrived later."""
    rate = RATES["audio"]
    second = 1_000_000_000
    transits = (unit.arrival_ns - unit.ticks * second // rate for unit in reversed(units))
    floors = list(accumulate(transits, min))[::-1]
    moved = []
    shift = 0
    for unit, floor in zip(units, floors, strict=True):
        late_ticks = min(floor - floors[0], slip_ns) * rate // second
        if late_ticks - shift >= 2 * PAUSE_TICKS:
            shift = round(late_ticks / PAUSE_TICKS) * PAUSE_TICKS
        moved.append(replace(unit, ticks=unit.ticks + shift))
    return moved
