"""Decides how long the application waits before it ends a session that seems unused."""

from datetime import datetime, timedelta
from itertools import pairwise

from server.session.law.context import CommandContext, Events
from server.session.log.events import KeptOpen
from server.session.log.stages import ENDED, Stage
from server.session.log.state import State
from server.session.minutes.minutes import must_read_again

WARNING = timedelta(minutes=5)  # before every such ending
JUST_USED = timedelta(minutes=1)  # so soon after a use, no warning is shown or answered
# While somebody has the floor, or in a recess, which can be planned for two hours.
LONG_WAIT = timedelta(hours=3)


def last_used_at(state: State) -> datetime:
    """Returns when a member last did anything, or a turn to speak ended."""
    turn_ends = [turn.ended_at for turn in state.turns[-1:] if turn.ended_at]
    return max([state.member_acted_at, *turn_ends])


def idle_close_at(state: State, reachable_since: datetime | None) -> datetime | None:
    """Returns when the application closes the session if no member acts; None if it does not.

    The wait restarts at `reachable_since`, because nobody could act while the server was down.
    """
    if state.stage in ENDED or not state.minutes_agreed or not state.convened.under_law(5):
        return None
    if must_read_again(state):
        return None
    wait = timedelta(minutes=state.rules.number("closing.idle_minutes"))
    if state.floor or state.stage is Stage.RECESS:
        wait = max(wait, LONG_WAIT)
    used_at = last_used_at(state)
    idle_since = max(used_at, reachable_since or used_at)
    # Changed minutes stop waiting for a new reading when the quorum goes. That needs a warning too.
    after_warnings = (lost_at + WARNING for lost_at in _quorum_losses(state))
    return max([idle_since + wait, *after_warnings])


def _quorum_losses(state: State) -> list[datetime]:
    changes = pairwise(state.history.counts)
    return [after.at for before, after in changes if before.quorate and not after.quorate]


def keep_open(context: CommandContext) -> Events:
    """Answers the warning. Of several members who answer at once, the first is logged."""
    is_answered = context.now - last_used_at(context.state) < JUST_USED
    return [] if is_answered else [KeptOpen(context.actor)]
