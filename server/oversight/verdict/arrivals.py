"""Classifies log entries by when they reached the upper committee. Pure.

Whoever controls the cell's server can rewrite entries that nobody else has seen. An
entry therefore counts as witnessed during the session only if this committee had it
soon after its timestamp.
"""

from bisect import bisect_left
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import groupby

from server.base.texts import say
from server.base.times import from_text, stamp_vi
from server.http.peer_signatures import SKEW  # a clock that is further off sends us nothing
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding
from server.verify.session import ENDS
from voting.signing import PublicKey

LIVE_DELAY = timedelta(
    minutes=2
)  # a session sends its entries every ten seconds; clocks differ a little
CLOSING_DELAY = timedelta(minutes=1)  # what was written before the end and sent after it
SHORT_OUTAGE = timedelta(minutes=15)  # a connection down this long, and back before the end
NONE = timedelta(0)
MAX_LISTED_SPANS = 5  # named one by one


@dataclass(frozen=True, slots=True)
class Arrivals:
    """The log entries up to the session's end, grouped by how promptly they arrived."""

    live: Sequence[VerifiedEntry]  # during the session
    closing: Sequence[VerifiedEntry]  # right after its end, and written right before it
    delayed: Sequence[VerifiedEntry]  # by a short outage, and still before the end
    late: Sequence[VerifiedEntry]  # when whoever has the cell's server could have written them anew
    undated: Sequence[VerifiedEntry]  # from before the times were written down
    ahead: Sequence[VerifiedEntry]  # arrived before their own timestamp: that clock is unreliable
    times: Mapping[int, datetime]  # by the clock of the cell's server
    slow: timedelta  # by how much that one is behind, or all was held back; small steps are nothing

    @property
    def behind(self) -> frozenset[int]:
        return frozenset(line.seq for line in (*self.late, *self.ahead))


def classify_arrivals(
    log: Sequence[VerifiedEntry],
    told: Mapping[int, datetime | None],
    ours: Iterable[PublicKey],
    received_at: datetime,
) -> Arrivals:
    """Classify each log entry by its arrival time.

    `told` has the arrival times of entries sent live; the others came with the report.
    `ours` are our keys: our countersignatures in the log also prove by when we had an
    entry.
    """
    times = _times(log, told, ours)
    opened = next((entry.time for entry in log if entry.type == "opened"), log[0].time)
    end = next((entry for entry in log if entry.type in ENDS), log[-1])
    kinds: dict[str, list[VerifiedEntry]] = {
        kind: [] for kind in ("live", "closing", "delayed", "late", "undated", "ahead")
    }
    times = {entry.seq: min(times.get(entry.seq, received_at), received_at) for entry in log}
    lines = log[: end.seq]
    behind = {entry.seq: times[entry.seq] - max(entry.time, opened) for entry in lines}
    # Nothing is sent before the opening. The shortest delay of any entry counts as clock skew.
    quickest = min((behind[entry.seq] for entry in lines if told.get(entry.seq)), default=NONE)
    slow = quickest if CLOSING_DELAY < quickest <= SKEW else NONE
    times = {seq: at - slow for seq, at in times.items()}
    behind = {seq: late - slow for seq, late in behind.items()}
    clocks = min(max(quickest - slow, NONE), CLOSING_DELAY)
    for entry in lines:
        at, late = times[entry.seq], behind[entry.seq]
        if entry.time - at > SHORT_OUTAGE:
            kind = "ahead"
        elif at <= end.time + clocks:
            kind = "live" if late <= LIVE_DELAY else "delayed" if late <= SHORT_OUTAGE else "late"
        else:
            kind = "closing" if late <= CLOSING_DELAY + clocks else "late"
        if kind == "late" and entry.seq in told and told[entry.seq] is None:
            kind = "undated"  # it came some time before its report
        kinds[kind].append(entry)
    return Arrivals(**kinds, times=times, slow=slow)


def _times(
    log: Sequence[VerifiedEntry], told: Mapping[int, datetime | None], ours: Iterable[PublicKey]
) -> dict[int, datetime]:
    """For each entry, the earliest time at which we certainly had it."""
    signed = sorted(_countersignature_times(log, {key.key_id: key for key in ours}))
    for n in range(len(signed) - 2, -1, -1):  # having a later entry implies having this one
        signed[n] = (signed[n][0], min(signed[n][1], signed[n + 1][1]))
    ends = [seq for seq, _ in signed]
    found = {}
    for entry in log:
        at, place = told.get(entry.seq), bisect_left(ends, entry.seq)
        known = [at] if at else []
        known += [signed[place][1]] if place < len(signed) else []
        if known:
            found[entry.seq] = min(known)
    return found


def _countersignature_times(
    log: Sequence[VerifiedEntry], keys: Mapping[str, PublicKey]
) -> Iterable[tuple[int, datetime]]:
    for entry in log:
        if entry.type != "head-witnessed" or entry.data is None:
            continue
        data = entry.data
        statement = {"purpose": "countersignature", "session": entry.session}
        statement |= {name: data[name] for name in ("seq", "head", "received_at")}
        key = keys.get(data["key_id"])
        of_this_log = 0 < data["seq"] < entry.seq and log[data["seq"] - 1].hash == data["head"]
        if of_this_log and key is not None and key.verify(statement, data["signature"]):
            yield data["seq"], from_text(data["received_at"])


def check_arrival_times(found: Arrivals) -> Iterable[Finding]:
    kinds = (
        found.live,
        found.closing,
        found.delayed,
        found.late,
        found.undated,
        found.ahead,
    )
    lines = sum(map(len, kinds))
    if found.live:
        times = [found.times[line.seq] for line in found.live]
        whole = "all_live" if len(found.live) == lines else "some_live"
        params = {"first": stamp_vi(min(times)), "last": stamp_vi(max(times))}
        yield Finding("ok", _finding_text(whole, count=len(found.live), lines=lines, **params))
    if found.closing:
        at = max(found.times[line.seq] for line in found.closing)
        yield Finding("ok", _finding_text("closing", count=len(found.closing), at=stamp_vi(at)))
    if found.slow:
        minutes = max(round(found.slow / timedelta(minutes=1)), 1)
        yield Finding("unchecked", _finding_text("slow", minutes=minutes))
    if found.delayed:
        yield Finding("note", _finding_text("delayed", count=len(found.delayed)))
    yield from _behind(found.late, found.times)
    if found.ahead:
        most = max(line.time - found.times[line.seq] for line in found.ahead)
        minutes = round(most / timedelta(minutes=1))
        yield Finding("unchecked", _finding_text("ahead", count=len(found.ahead), minutes=minutes))
    if found.undated:
        yield Finding("note", _finding_text("undated", count=len(found.undated), lines=lines))


def _behind(lines: Sequence[VerifiedEntry], times: Mapping[int, datetime]) -> Iterable[Finding]:
    """One sentence for each run of entries that arrived together."""
    runs = [
        [line for _, line in run]
        for _, run in groupby(
            enumerate(lines), lambda one: (one[1].seq - one[0], times[one[1].seq])
        )
    ]
    for run in runs[:MAX_LISTED_SPANS]:
        first, last = run[0], run[-1]
        params = {"first": first.seq, "last": last.seq, "at": stamp_vi(times[first.seq])}
        span = {"begin": stamp_vi(first.time), "end": stamp_vi(last.time)}
        yield Finding("unchecked", _finding_text("late", **params, **span))
    if len(runs) > MAX_LISTED_SPANS:
        count = sum(map(len, runs[MAX_LISTED_SPANS:]))
        yield Finding("unchecked", _finding_text("more_late", count=count))


def _finding_text(key: str, /, **params: object) -> str:
    return say(f"portal.arrivals.{key}", **params)
