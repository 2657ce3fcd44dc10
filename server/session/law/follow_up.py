"""Events that the server appends by itself. The log's writer calls this after every append."""

from datetime import datetime

from server.session.law import box_follow_up, guests
from server.session.law.context import Events
from server.session.log.state import State


def follow_up_events(state: State, now: datetime) -> Events:
    return [*guests.turn_ending_events(state), *box_follow_up.follow_up_events(state, now)]
