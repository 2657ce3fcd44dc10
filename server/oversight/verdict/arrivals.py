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
NONE = timedelta(0)
NOTICEABLE = timedelta(minutes=1)  # a busy server may take nearly so long to log our answer


@dataclass(frozen=True, slots=True)
class ClockOffsets:
    """The committee's time minus the cell's, at each log entry where it could be measured."""

    measured: Sequence[tuple[int, timedelta]]
    largest: timedelta  # by the countersignatures alone
    set_back: bool  # the cell's clock was set back; the amount is known once it has caught up

    def at(self, seq: int) -> timedelta:
        """Returns the larger clock offset measured around an entry, in case a clock was reset."""
        place = bisect_left(self.measured, seq, key=lambda pair: pair[0])
        near = self.measured[max(place - 1, 0) : place + 1]
        return max((offset for _, offset in near), default=NONE)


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
    signed = list(our_countersignatures(log, own_keys))
    times = _times(log, sent_live, signed, received_at)
    offsets = measure_offsets(log, signed, times)
    opened = next((entry for entry in log if entry.type == "opened"), log[0])
    end = next((entry for entry in log if entry.type in ENDS), log[-1])
    # By our clock. Nothing is sent before the opening.
    due = {e.seq: max(e.time, opened.time) + offsets.at(max(e.seq, opened.seq)) for e in log}
    ended = due[end.seq]
    end_known = times[end.seq]
    unsure = LIVE_DELAY + (NONE if offsets.measured else SKEW)
    # A database restored from a backup has forgotten these, and that we were running then.
    forgotten = [
        sig.received_at
        for sig in signed
        if (sent_live.get(sig.seq) or received_at) > sig.received_at
    ]
    off = [
        outage
        for outage in downtimes
        if outage.end > min(due[opened.seq], end_known - LIVE_DELAY)
        and outage.begin < min(ended + unsure, end_known + LIVE_DELAY)
        and not any(outage.begin + NOTICEABLE < at < outage.end for at in forgotten)
    ]
    kinds: dict[str, list[VerifiedEntry]] = {kind: [] for kind in KINDS}
    longest: dict[datetime, timedelta] = {}  # the delay of each delivery's first entry
    for entry in log[: end.seq]:
        at = times[entry.seq]
        written = due[entry.seq]
        delay = at - written
        longest.setdefault(at, delay)
        # What came together with the end did not come during the session, whatever the clocks say.
        during = at < end_known and at <= ended
        if entry.time - at > SHORT_OUTAGE:
            kind = "ahead"
        elif during and delay <= LIVE_DELAY:
            kind = "live"
        elif any(
            gap.begin - unsure <= written and NONE <= at - gap.end <= LIVE_DELAY for gap in off
        ):
            kind = "missed"
        elif during:
            kind = "delayed" if delay <= SHORT_OUTAGE else "late"
        elif max(at, ended) - written <= CLOSING_DELAY:
            kind = "closing"
        else:
            kind = "delayed" if longest[at] <= LIVE_DELAY else "late"
        if kind == "late" and entry.seq in sent_live and sent_live[entry.seq] is None:
            kind = "undated"  # it came some time before its report
        kinds[kind].append(entry)
    down = sum((max(gap.end - max(gap.begin, ended), NONE) for gap in off), NONE)
    excused = max(offsets.at(end.seq), NONE) + down
    return Arrivals(**kinds, times=times, offsets=offsets, downtimes=off, excused=excused)


@dataclass(frozen=True, slots=True)
class LoggedCountersignature:
    entry: VerifiedEntry
    seq: int  # of the head that we signed
    received_at: datetime


def _times(
    log: Sequence[VerifiedEntry],
    sent_live: Mapping[int, datetime | None],
    countersignatures: Iterable[LoggedCountersignature],
    received_at: datetime,
) -> dict[int, datetime]:
    """Returns for each log entry the earliest time by which the committee provably had it."""
    signed = sorted((signature.seq, signature.received_at) for signature in countersignatures)
    for n in range(len(signed) - 2, -1, -1):  # having a later entry implies having this one
        signed[n] = (signed[n][0], min(signed[n][1], signed[n + 1][1]))
    ends = [seq for seq, _ in signed]
    times = {}
    for entry in log:
        place = bisect_left(ends, entry.seq)
        known = [sent_live.get(entry.seq) or received_at, received_at]
        times[entry.seq] = min(known + [at for _, at in signed[place : place + 1]])
    return times


def check_arrival_times(groups: Arrivals) -> Iterable[Finding]:
    total = sum(len(getattr(groups, kind)) for kind in KINDS)
    if groups.live:
        times = [groups.times[entry.seq] for entry in groups.live]
        params = {"first": stamp_vi(min(times)), "last": stamp_vi(max(times))}
        yield finding("committee_arrivals.live", count=len(groups.live), lines=total, **params)
    if groups.closing:
        at = _last_arrival(groups, groups.closing)
        yield finding("committee_arrivals.closing", count=len(groups.closing), at=at)
    for outage in groups.downtimes[:MAX_LISTED_SPANS]:
        span = {"begin": stamp_vi(outage.begin), "end": stamp_vi(outage.end)}
        yield finding("committee_arrivals.off", **span)
    if groups.missed:
        at = _last_arrival(groups, groups.missed)
        yield finding("committee_arrivals.missed", count=len(groups.missed), lines=total, at=at)
    if abs(offset := groups.offsets.largest) > NOTICEABLE:
        minutes = round(abs(offset) / timedelta(minutes=1))
        key = "committee_arrivals.slow" if offset > NONE else "committee_arrivals.fast"
        yield finding(key, minutes=minutes)
    elif groups.offsets.set_back:
        yield finding("committee_arrivals.set_back")
    if groups.delayed:
        at = _last_arrival(groups, groups.delayed)
        yield finding("committee_arrivals.delayed", count=len(groups.delayed), at=at)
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


def _last_arrival(arrivals: Arrivals, entries: Iterable[VerifiedEntry]) -> str:
    return stamp_vi(max(arrivals.times[entry.seq] for entry in entries))


def _late_findings(
    entries: Sequence[VerifiedEntry], times: Mapping[int, datetime]
) -> Iterable[Finding]:
    """Yields one finding for each run of late log entries that arrived together."""
    runs = [
        [entry for _, entry in run]
        for _, run in groupby(
            enumerate(entries), lambda pair: (pair[1].seq - pair[0], times[pair[1].seq])
        )
    ]
    for run in runs[:MAX_LISTED_SPANS]:
        first, last = run[0], run[-1]
        params = {"first": first.seq, "last": last.seq, "at": stamp_vi(times[first.seq])}
        yield finding("committee_arrivals.late", first.seq, **params, end=stamp_vi(last.time))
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
    signed: Iterable[LoggedCountersignature],
    arrived: Mapping[int, datetime],
) -> ClockOffsets:
    """Measures the cell's clock offset from the two times of each logged countersignature.

    Arrival times alone could not tell a slow clock from a delay.
    """
    offsets = [(sig.entry.seq, sig.received_at - sig.entry.time) for sig in signed]
    still = [pair for pair in _while_time_stood_still(log, arrived) if abs(pair[1]) <= SKEW]
    possible = sorted(pair for pair in (*offsets, *still) if abs(pair[1]) <= SKEW)
    measured = [(seq, NONE if -NOTICEABLE < by < NONE else by) for seq, by in possible]
    largest = max((by for _, by in offsets if abs(by) <= SKEW), key=abs, default=NONE)
    return ClockOffsets(measured, largest, set_back=len(still) > 1)


def _while_time_stood_still(
    log: Sequence[VerifiedEntry], arrived: Mapping[int, datetime]
) -> Iterator[tuple[int, timedelta]]:
    """Yields clock offsets for entries with a repeated time, as after a clock is set back.

    No countersignature is logged meanwhile, so the entries' own arrival is the measurement.
    It includes whatever delayed them.
    """
    for _, same_time in groupby(log, lambda entry: entry.time):
        first, *others = same_time
        for entry in others:
            if arrived[entry.seq] > arrived[first.seq]:
                yield entry.seq, arrived[entry.seq] - entry.time
