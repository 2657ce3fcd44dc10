"""How the cell's clock differed from this committee's during a session. Pure."""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import groupby

from server.base.times import from_text
from server.http.peer_signatures import SKEW  # a clock that is further off sends us nothing
from server.verify.chain import VerifiedEntry
from voting.signing import PublicKey

NONE = timedelta(0)
NOTICEABLE = timedelta(minutes=1)  # a busy server may take nearly so long to log our answer


@dataclass(frozen=True, slots=True)
class LoggedCountersignature:
    entry: VerifiedEntry  # that holds it
    seq: int  # of the head that we signed
    received_at: datetime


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


@dataclass(frozen=True, slots=True)
class ClockOffsets:
    """The committee's time minus the cell's, at each log entry where it could be measured."""

    measured: Sequence[tuple[int, timedelta]]
    largest: timedelta  # by the countersignatures alone
    set_back: bool  # the cell's clock was; by how much shows only once it has caught up

    def at(self, seq: int) -> timedelta:
        """Returns the larger clock offset measured around an entry, in case a clock was reset."""
        place = bisect_left(self.measured, seq, key=lambda pair: pair[0])
        near = self.measured[max(place - 1, 0) : place + 1]
        return max((offset for _, offset in near), default=NONE)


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
