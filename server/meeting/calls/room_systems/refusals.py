"""Counts by cause the calls and registrations that the gateway refused in the last days."""

from collections.abc import Mapping
from datetime import date, datetime

from server.base.gateway_protocol import RefusalCause
from server.base.model import Model
from server.base.times import VIETNAM
from server.store import key_values
from server.store.database import Connection

KEY = "gateway_refusals"  # one `RefusedCallCount` for each day and cause
DAYS = 7  # including today


class RefusedCallCount(Model):
    cause: RefusalCause
    count: int
    last_at: datetime  # when the gateway reported it


def record(conn: Connection, counts: Mapping[RefusalCause, int], now: datetime) -> None:
    daily = {(_day(one.last_at), one.cause): one for one in _daily(conn, now)}
    for cause, count in counts.items():
        key = _day(now), cause
        daily[key] = _add(daily.get(key), RefusedCallCount(cause=cause, count=count, last_at=now))
    key_values.put(conn, KEY, [one.model_dump(mode="json") for one in daily.values()], now)


def recent(conn: Connection, now: datetime) -> list[RefusedCallCount]:
    """Returns the total of each cause, the latest first."""
    totals: dict[RefusalCause, RefusedCallCount] = {}
    for one in _daily(conn, now):
        totals[one.cause] = _add(totals.get(one.cause), one)
    return sorted(totals.values(), key=lambda total: total.last_at, reverse=True)


def _daily(conn: Connection, now: datetime) -> list[RefusedCallCount]:
    stored_value = key_values.get(conn, KEY)
    daily = (
        [RefusedCallCount.model_validate(one) for one in stored_value[0]] if stored_value else []
    )
    return [one for one in daily if (_day(now) - _day(one.last_at)).days < DAYS]


def _add(earlier: RefusedCallCount | None, later: RefusedCallCount) -> RefusedCallCount:
    return later.model_copy(update={"count": earlier.count + later.count}) if earlier else later


def _day(time: datetime) -> date:
    return time.astimezone(VIETNAM).date()
