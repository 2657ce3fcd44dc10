"""An online session of seven members that six attend, as a first sitting or the next."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

from server.session.record.record import SessionRecord
from server.session.record.sittings import sitting_of
from tests.support import callers
from tests.support.hall import people
from tests.support.meeting import START, Meeting, convened

MINUTE = 60


def summoned(earlier: Meeting | None = None, **settings: Any) -> Meeting:
    usual = {"official": 7, "probationary": 0, "mode": "online", "rules": callers.TELEPHONE_RULING}
    if earlier is None:
        return Meeting(convened(**usual | settings))
    first = convened(**usual | settings, starts_at=START + timedelta(days=1))
    sitting = sitting_of(SessionRecord(earlier.state), [("minutes", 4)])
    return Meeting(replace(first, sittings=(sitting,)), "s2")


def begun(earlier: Meeting | None = None, **settings: Any) -> Meeting:
    m = summoned(earlier, **settings).gather(*people(1, 6)).wait(10 * MINUTE)
    return m.open().roll_call().to_items()


def broken_off(m: Meeting) -> Meeting:
    return m.give("p01", "abandon", reason="Mất điện")
