"""Keeps a member's first check-in from undoing the approval of the minutes."""

from server.session.law.refusal import Unlawful
from server.session.log.state import State
from server.session.minutes.minutes import must_read_again


def is_too_late(state: State, person: str) -> bool:
    """Whether the member has not attended, and the minutes stand approved. From law 5 on."""
    if not state.minutes_agreed or not state.convened.under_law(5):
        return False
    return not state.members[person].attended and not must_read_again(state)


def require_in_time(state: State, person: str) -> None:
    if is_too_late(state, person):
        raise Unlawful("work_has_ended", name=state.name(person))
