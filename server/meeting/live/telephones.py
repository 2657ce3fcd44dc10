"""Presence leases of telephone calls, and what the log says when one expires.

A call's socket holds a lease like a browser's. It shows that the call exists; whether the caller
counts as present follows from the log.
"""

from collections.abc import Collection
from datetime import datetime, timedelta

from server.base.gateway_protocol import RECONNECT_WITHIN
from server.session.law.context import Events
from server.session.law.telephone import hash_call_id
from server.session.log import events
from server.session.log.call_state import TelephoneCall
from server.session.log.state import State

_PREFIX = "tel-"


def device_of_call(call: TelephoneCall) -> str:
    """The call's name in its lease and in its media identity."""
    return _PREFIX + call.id


def device_of_call_id(call_id: str) -> str:
    return _PREFIX + hash_call_id(call_id)


def is_telephone(device: str) -> bool:
    return device.startswith(_PREFIX)


class LostCalls:
    """Stops counting a call without a lease, and ends it once the gateway has given it up.

    The time is kept in memory, so that calls get all of it again after a restart.
    """

    def __init__(self) -> None:
        self._since: dict[str, dict[str, datetime]] = {}  # by session and call

    def events(self, state: State, leased: Collection[str], now: datetime) -> Events:
        previous_times = self._since.pop(state.session, {})
        due: Events = []
        for person, call in state.calls.items():
            if device_of_call(call) in leased:
                continue
            since = self._since.setdefault(state.session, {})[call.id] = previous_times.get(
                call.id, now
            )
            if now - since >= timedelta(seconds=RECONNECT_WITHIN):
                due.append(events.CallEnded(person, call.id))
            elif call.in_room and not call.interrupted:
                due.append(events.CallInterrupted(person, call.id, True))
        return due
