"""The fold of showing an attachment."""

from dataclasses import replace
from datetime import datetime

from server.session.log import events as e
from server.session.log.events import LoggedEvent
from server.session.log.stages import ENDED, Stage
from server.session.log.state import Showing, State


def apply_showing_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies an event that shows or hides an attachment; returns None for any other."""
    match logged.event:
        case e.PaperShown() as place:
            earlier = _put_away(state, logged.time).showings
            return replace(state, showings=(*earlier, Showing(place, logged.time, None)))
        case e.PaperPutAway():
            return _put_away(state, logged.time)
        case _:
            return None


def put_away_if_over(before: State, after: State, now: datetime) -> State:
    """Stops showing an attachment when the item or stage changes, except for a recess."""
    moved = after.stage is not before.stage and Stage.RECESS not in (before.stage, after.stage)
    over = moved or after.stage in ENDED or after.current != before.current
    return _put_away(after, now) if over else after


def _put_away(state: State, now: datetime) -> State:
    if state.shown is None:
        return state
    return replace(state, showings=(*state.showings[:-1], replace(state.showings[-1], end=now)))
