"""Decides from a session's state whose cameras are recorded at full size. Pure."""

from server.session.law.case import ROOM
from server.session.log.state import State


def large_cameras(state: State) -> list[str] | None:
    """Returns whose cameras are recorded at full size, or None for everybody's.

    The recorder adds active speakers. The room's camera is included, as it shows many people.
    """
    if not state.rules.flag("recording.listeners_small") or state.pending:
        return None
    return sorted({state.chair, ROOM, *([state.floor.person] if state.floor else [])})
