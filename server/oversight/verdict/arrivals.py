"""Classifies log entries by when they reached the upper committee. Pure.

Whoever controls the cell's server can rewrite entries that nobody else has seen. An
entry therefore counts as countersigned during the session only if this committee had it
soon after its timestamp. A delay that this committee caused is not held against the cell.
"""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import groupby
from typing import NamedTuple

from server.base.times import from_text, stamp_vi
from server.http.peer_signatures import SKEW
from server.store.downtime import Downtime
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.log.session import ENDS
from voting.signing import PublicKey

LIVE_DELAY = timedelta(minutes=2)  # a session sends its entries every ten seconds
CLOSING_DELAY = timedelta(minutes=1)  # what was written before the end and sent after it
SHORT_OUTAGE = timedelta(minutes=15)  # a connection down this long, and back before the end
MAX_LISTED_SPANS = 5
KINDS = ("live", "closing", "delayed", "missed", "late", "undated", "ahead")
ZERO = timedelta(0)
NOTICEABLE = timedelta(minutes=1)  # a busy server may take nearly so long to log our answer


class Measurement(NamedTuple):
    """The committee's time minus the cell's at one log entry."""

    seq: int
    offset: timedelta


@dataclass(frozen=True, slots=True)
class ClockOffsets:
    """The committee's time minus the cell's, at each log entry where it could be measured."""

    measured: Sequence[Measurement]
    largest: timedelta  # by the countersignatures alone
    set_back: bool  # the cell's clock was set back; the amount is known once it has caught up

    def at(self, seq: int) -> timedelta:
        """Returns the larger clock offset measured around an entry, in case a clock was reset."""
        place = bisect_left(self.measured, seq, key=lambda measurement: measurement.seq)
        neighbours = self.measured[max(place - 1, 0) : place + 1]
        return max((offset for _, offset in neighbours), default=ZERO)


@dataclass(frozen=True, slots=True)
class Arrivals:
    """The log entries up to the session's end, grouped by how promptly they arrived."""

    live: Sequence[VerifiedEntry]  # during the session
    closing: Sequence[VerifiedEntry]  # right after its end, and written right before it
    delayed: Sequence[VerifiedEntry]  # by a short outage or a busy server
    missed: Sequence[VerifiedEntry]  # written while we were off, and sent as soon as we were back
    late: Sequence[VerifiedEntry]  # late enough for the cell's operator to have rewritten them
    undated: Sequence[VerifiedEntry]  # received before arrival times were stored
    ahead: Sequence[VerifiedEntry]  # arrived before their own timestamp: that clock is unreliable
    times: Mapping[int, datetime]  # when we had each entry, by our clock
    offsets: ClockOffsets
    downtimes: Sequence[Downtime]  # ours, from the opening until we knew of the end
    excused: timedelta  # delay allowed after the session's end: clock offset and our downtime

    @property
    def behind(self) -> frozenset[int]:
        return frozenset(entry.seq for entry in (*self.late, *self.ahead))

    @property
    def afterwards(self) -> frozenset[int]:
        """The numbers of the log entries that did not arrive live, but whose delay is harmless."""
        return frozenset(entry.seq for entry in (*self.closing, *self.delayed, *self.missed))


def classify_arrivals(
    log: Sequence[VerifiedEntry],
    sent_live: Mapping[int, datetime | None],
    own_keys: Iterable[PublicKey],
    received_at: datetime,
    downtimes: Iterable[Downtime] = (),
) -> Arrivals:
    """Classifies each log entry by its arrival time.

    `sent_live` has the arrival times of entries sent live; the others came with the report.
    Countersignatures by `own_keys` in the log also prove by when we had an entry.
    """
    countersignatures = list(our_countersignatures(log, own_keys))
    times = _arrival_times(log, sent_live, countersignatures, received_at)
    offsets = measure_offsets(log, countersignatures, times)
    opening = next((entry for entry in log if entry.type == "opened"), log[0])
    end = next((entry for entry in log if entry.type in ENDS), log[-1])
    due_times = _due_times(log, opening, offsets)
    timing = _SessionTiming(
        opened_at=due_times[opening.seq],
        ended_at=due_times[end.seq],
        end_arrived_at=times[end.seq],
        tolerance=LIVE_DELAY + (ZERO if offsets.measured else SKEW),
    )
    # A database restored from a backup has forgotten these arrivals, and that we were running then.
    forgotten_arrivals = [
        signature.received_at
        for signature in countersignatures
        if (sent_live.get(signature.seq) or received_at) > signature.received_at
    ]
    outages = [
        outage
        for outage in downtimes
        if timing.overlaps(outage) and not _was_running(outage, forgotten_arrivals)
    ]
    kinds: dict[str, list[VerifiedEntry]] = {kind: [] for kind in KINDS}
    delivery_delays: dict[datetime, timedelta] = {}  # the delay of each delivery's first entry
    for entry in log[: end.seq]:
        arrived_at = times[entry.seq]
        due_at = due_times[entry.seq]
        delivery_delay = delivery_delays.setdefault(arrived_at, arrived_at - due_at)
        if entry.time - arrived_at > SHORT_OUTAGE:
            kind = "ahead"
        else:
            kind = _kind_of_delay(due_at, arrived_at, delivery_delay, timing, outages)
        if kind == "late" and entry.seq in sent_live and sent_live[entry.seq] is None:
            kind = "undated"  # it came some time before its report
        kinds[kind].append(entry)
    excused_delay = max(offsets.at(end.seq), ZERO) + _downtime_after(timing.ended_at, outages)
    return Arrivals(**kinds, times=times, offsets=offsets, downtimes=outages, excused=excused_delay)


@dataclass(frozen=True, slots=True)
class _SessionTiming:
    """When a session took place, by the committee's clock."""

    opened_at: datetime
    ended_at: datetime
    end_arrived_at: datetime  # when we had the entry that ends the session
    tolerance: timedelta  # larger if the cell's clock offset could not be measured

    def overlaps(self, outage: Downtime) -> bool:
        """Checks if an outage of ours may have delayed the session's entries."""
        period_start = min(self.opened_at, self.end_arrived_at - LIVE_DELAY)
        period_end = min(self.ended_at + self.tolerance, self.end_arrived_at + LIVE_DELAY)
        return outage.end > period_start and outage.begin < period_end


def _due_times(
    log: Sequence[VerifiedEntry], opening: VerifiedEntry, offsets: ClockOffsets
) -> dict[int, datetime]:
    """Returns when each entry could first be sent, by our clock: never before the opening."""
    return {
        entry.seq: max(entry.time, opening.time) + offsets.at(max(entry.seq, opening.seq))
        for entry in log
    }


def _was_running(outage: Downtime, arrival_times: Iterable[datetime]) -> bool:
    """Checks if an entry arrived during a supposed outage, which disproves the outage."""
    return any(outage.begin + NOTICEABLE < moment < outage.end for moment in arrival_times)


def _downtime_after(moment: datetime, outages: Iterable[Downtime]) -> timedelta:
    lengths = (outage.end - max(outage.begin, moment) for outage in outages)
    return sum((length for length in lengths if length > ZERO), ZERO)


def _kind_of_delay(
    due_at: datetime,
    arrived_at: datetime,
    delivery_delay: timedelta,
    timing: _SessionTiming,
    outages: Sequence[Downtime],
) -> str:
    """Returns the name of the field of `Arrivals` in which an entry belongs.

    `delivery_delay` is the delay of the first entry that arrived together with this one.
    """
    delay = arrived_at - due_at
    # What came together with the end did not come during the session, whatever the clocks say.
    came_in_session = arrived_at < timing.end_arrived_at and arrived_at <= timing.ended_at
    if came_in_session and delay <= LIVE_DELAY:
        return "live"
    for outage in outages:
        came_right_after = ZERO <= arrived_at - outage.end <= LIVE_DELAY
        if came_right_after and outage.begin - timing.tolerance <= due_at:
            return "missed"
    if came_in_session:
        return "delayed" if delay <= SHORT_OUTAGE else "late"
    if max(arrived_at, timing.ended_at) - due_at <= CLOSING_DELAY:
        return "closing"
    return "delayed" if delivery_delay <= LIVE_DELAY else "late"


@dataclass(frozen=True, slots=True)
class LoggedCountersignature:
    entry: VerifiedEntry
    seq: int  # of the head that we signed
    received_at: datetime


def _arrival_times(
    log: Sequence[VerifiedEntry],
    sent_live: Mapping[int, datetime | None],
    countersignatures: Iterable[LoggedCountersignature],
    received_at: datetime,
) -> dict[int, datetime]:
    """Returns for each log entry the earliest time by which the committee provably had it."""
    signatures = sorted(countersignatures, key=lambda signature: signature.seq)
    signed_seqs = [signature.seq for signature in signatures]
    # Having a later entry implies having the earlier ones, so each signature's time is lowered
    # to the earliest time of the signatures after it.
    proven_times = [signature.received_at for signature in signatures]
    for index in reversed(range(len(proven_times) - 1)):
        proven_times[index] = min(proven_times[index], proven_times[index + 1])
    times = {}
    for entry in log:
        candidates = [sent_live.get(entry.seq) or received_at, received_at]
        index = bisect_left(signed_seqs, entry.seq)  # the first signature that covers the entry
        if index < len(proven_times):
            candidates.append(proven_times[index])
        times[entry.seq] = min(candidates)
    return times


def check_arrival_times(groups: Arrivals) -> Iterable[Finding]:
    total = sum(len(getattr(groups, kind)) for kind in KINDS)
    if groups.live:
        times = [groups.times[entry.seq] for entry in groups.live]
        yield finding(
            "committee_arrivals.live",
            count=len(groups.live),
            lines=total,
            first=stamp_vi(min(times)),
            last=stamp_vi(max(times)),
        )
    if groups.closing:
        arrival_stamp = _last_arrival(groups, groups.closing)
        yield finding("committee_arrivals.closing", count=len(groups.closing), at=arrival_stamp)
    for outage in groups.downtimes[:MAX_LISTED_SPANS]:
        yield finding(
            "committee_arrivals.off", begin=stamp_vi(outage.begin), end=stamp_vi(outage.end)
        )
    if groups.missed:
        arrival_stamp = _last_arrival(groups, groups.missed)
        yield finding(
            "committee_arrivals.missed", count=len(groups.missed), lines=total, at=arrival_stamp
        )
    yield from _clock_findings(groups.offsets)
    if groups.delayed:
        arrival_stamp = _last_arrival(groups, groups.delayed)
        yield finding("committee_arrivals.delayed", count=len(groups.delayed), at=arrival_stamp)
    yield from _late_findings(groups.late, groups.times)
    if groups.ahead:
        lead = max(entry.time - groups.times[entry.seq] for entry in groups.ahead)
        minutes = round(lead / timedelta(minutes=1))
        yield finding(
            "committee_arrivals.ahead",
            groups.ahead[0].seq,
            count=len(groups.ahead),
            minutes=minutes,
        )
    if groups.undated:
        yield finding("committee_arrivals.undated", count=len(groups.undated), lines=total)


def _clock_findings(offsets: ClockOffsets) -> Iterator[Finding]:
    if abs(offsets.largest) > NOTICEABLE:
        minutes = round(abs(offsets.largest) / timedelta(minutes=1))
        key = "committee_arrivals.slow" if offsets.largest > ZERO else "committee_arrivals.fast"
        yield finding(key, minutes=minutes)
    elif offsets.set_back:
        yield finding("committee_arrivals.set_back")


def _last_arrival(arrivals: Arrivals, entries: Iterable[VerifiedEntry]) -> str:
    return stamp_vi(max(arrivals.times[entry.seq] for entry in entries))


def _late_findings(
    entries: Sequence[VerifiedEntry], times: Mapping[int, datetime]
) -> Iterable[Finding]:
    """Yields one finding for each run of late log entries that arrived together."""
    runs: list[list[VerifiedEntry]] = []
    for entry in entries:
        previous_seq = runs[-1][-1].seq if runs else None
        if previous_seq == entry.seq - 1 and times[entry.seq - 1] == times[entry.seq]:
            runs[-1].append(entry)
        else:
            runs.append([entry])
    for run in runs[:MAX_LISTED_SPANS]:
        first, last = run[0], run[-1]
        yield finding(
            "committee_arrivals.late",
            first.seq,
            first=first.seq,
            last=last.seq,
            at=stamp_vi(times[first.seq]),
            end=stamp_vi(last.time),
        )
    if len(runs) > MAX_LISTED_SPANS:
        count = sum(map(len, runs[MAX_LISTED_SPANS:]))
        yield finding("committee_arrivals.more_late", count=count)


def our_countersignatures(
    log: Sequence[VerifiedEntry], ours: Iterable[PublicKey]
) -> Iterator[LoggedCountersignature]:
    keys = {key.key_id: key for key in ours}
    for entry in log:
        if entry.type != "head-witnessed" or entry.data is None:
            continue
        data = entry.data
        statement = {"purpose": "countersignature", "session": entry.session}
        statement |= {name: data[name] for name in ("seq", "head", "received_at")}
        key = keys.get(data["key_id"])
        of_this_log = 0 < data["seq"] < entry.seq and log[data["seq"] - 1].hash == data["head"]
        if of_this_log and key is not None and key.verify(statement, data["signature"]):
            yield LoggedCountersignature(entry, data["seq"], from_text(data["received_at"]))


def measure_offsets(
    log: Sequence[VerifiedEntry],
    countersignatures: Iterable[LoggedCountersignature],
    arrival_times: Mapping[int, datetime],
) -> ClockOffsets:
    """Measures the cell's clock offset from the two times of each logged countersignature.

    Arrival times alone could not tell a slow clock from a delay.
    """
    signed_offsets = _within_skew(
        Measurement(signature.entry.seq, signature.received_at - signature.entry.time)
        for signature in countersignatures
    )
    standstill_offsets = _within_skew(_standstill_offsets(log, arrival_times))
    # A slightly negative offset may only mean that a busy cell was slow to log our answer.
    measurements = [
        Measurement(seq, ZERO if -NOTICEABLE < offset < ZERO else offset)
        for seq, offset in sorted(signed_offsets + standstill_offsets)
    ]
    largest_offset = max((offset for _, offset in signed_offsets), key=abs, default=ZERO)
    return ClockOffsets(measurements, largest_offset, set_back=len(standstill_offsets) > 1)


def _within_skew(measurements: Iterable[Measurement]) -> list[Measurement]:
    return [measurement for measurement in measurements if abs(measurement.offset) <= SKEW]


def _standstill_offsets(
    log: Sequence[VerifiedEntry], arrival_times: Mapping[int, datetime]
) -> Iterator[Measurement]:
    """Yields clock offsets for entries with a repeated time, as after a clock is set back.

    No countersignature is logged meanwhile, so the entries' own arrival is the measurement.
    It includes whatever delayed them.
    """
    for _, same_time in groupby(log, lambda entry: entry.time):
        first, *others = same_time
        for entry in others:
            if arrival_times[entry.seq] > arrival_times[first.seq]:
                yield Measurement(entry.seq, arrival_times[entry.seq] - entry.time)
