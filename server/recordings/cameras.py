"""Decides from a session's state whose cameras are recorded at full size. Pure."""

from server.session.law.case import ROOM
from server.session.log.state import State


def large_cameras(state: State) -> list[str] | None:
    """None means everybody's. The recorder adds whomever it hears speaking.

    The meeting room's camera shows many people at once, who could not be told apart if small.
    """
    if not state.rules.flag("recording.listeners_small") or state.pending:
        return None
    return sorted({state.chair, ROOM, *([state.floor.person] if state.floor else [])})
