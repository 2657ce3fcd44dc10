"""Keeps a member's first check-in from undoing the approval of the minutes."""

from server.session.law.refusal import Unlawful
from server.session.log.state import State
from server.session.minutes.minutes import must_read_again


def has_work_ended(state: State) -> bool:
    """Whether the minutes stand approved. Before law 5, a first check-in could undo that."""
    return state.minutes_agreed and state.convened.under_law(5) and not must_read_again(state)


def is_too_late(state: State, person: str) -> bool:
    return not state.members[person].attended and has_work_ended(state)


def require_in_time(state: State, person: str) -> None:
    if is_too_late(state, person):
        raise Unlawful("work_has_ended", name=state.name(person))
