"""Session commands to hand over the chair, ask if the chair is still there, or take over."""

from datetime import datetime, timedelta
from math import ceil

from server.base.times import clock_vi
from server.session.law.context import CommandContext, Events, member_of, require_here
from server.session.law.refusal import Unlawful
from server.session.law.requests import PersonCommand
from server.session.log.events import ChairAnswered, ChairAsked, ChairHanded, ChairTaken
from server.session.log.stages import GATHERING, Stage
from server.session.log.state import State
from voting.electorate import may_vote
from voting.errors import RuleMissing


def chair_away_since(state: State) -> datetime | None:
    """Returns since when the chair has been disconnected, or None while connected.

    A chair who never came counts from the start time, or from the first arrival if that is later.
    """
    if state.members[state.chair].connected:
        return None
    if state.chair_away_since is not None:
        return state.chair_away_since
    return None if state.waiting_at is None else max(state.waiting_at, state.starts_at)


def answer_due(state: State) -> datetime | None:
    """Returns the deadline for the chair to confirm their presence, or None if not asked.

    A device on the table keeps its connection for hours after its owner has left.
    """
    if state.question is None:
        return None
    pause = "recess_" if state.stage is Stage.RECESS else ""
    seconds = state.rules.number(f"chair.answer_{pause}seconds")
    return state.question.at + timedelta(seconds=seconds)


def takeover_allowed_at(state: State) -> datetime | None:
    """Returns when a deputy may replace an absent or unresponsive chair; None if neither."""
    absent_since = chair_away_since(state)
    takeover = timedelta(seconds=state.rules.number("chair.takeover_seconds"))
    times = (absent_since and absent_since + takeover, answer_due(state))
    return min((time for time in times if time is not None), default=None)


def question_allowed_at(state: State) -> datetime | None:
    """Returns the earliest time at which an inactive chair may be asked if they are there.

    That is a pause after their last action, and never before the start. None in a log older than
    this rule, or if no chair was ever needed.
    """
    try:
        pause = timedelta(seconds=state.rules.number("chair.answer_seconds"))
    except RuleMissing:
        return None
    times = [state.starts_at] if state.stage in GATHERING else []
    if state.chair_acted_at is not None:
        times.append(state.chair_acted_at + pause)
    return max(times, default=None)


def ready_to_ask_chair(context: CommandContext) -> None:
    state = context.state
    name = context.state.name(context.state.chair)
    if context.actor == state.chair:
        raise Unlawful("already_chair")
    require_here(state, context.actor)
    begins = question_allowed_at(state)
    if begins is None:
        raise Unlawful("chair_is_here", name=name)
    if context.now < begins:
        raise Unlawful("chair_asked_early", name=name, time=clock_vi(begins))


def ask_chair(context: CommandContext) -> Events:
    return [] if context.state.question else [ChairAsked(context.state.chair)]


def answer_chair_question(context: CommandContext) -> Events:
    """Logs that the chair, when asked, is still there. Any other action answers too."""
    return [ChairAnswered(context.actor)] if context.state.question else []


def ready_to_take_chair(context: CommandContext) -> None:
    state = context.state
    name = context.state.name(context.state.chair)
    if context.actor == state.chair:
        raise Unlawful("already_chair")
    free = takeover_allowed_at(state)
    if free is None:
        raise Unlawful("chair_is_here", name=name)
    left = ceil((free - context.now).total_seconds())
    if left > 0 and state.members[state.chair].connected:
        raise Unlawful("chair_was_asked", name=name, left=left)
    if left > 0:
        seconds = state.rules.number("chair.takeover_seconds")
        raise Unlawful("chair_away_too_short", seconds=seconds, left=left)
    require_here(state, context.actor)


def take_chair(context: CommandContext) -> Events:
    state = context.state
    asked = state.question.at if state.question else context.now
    absent_since = chair_away_since(state) or asked
    return [ChairTaken(context.actor, int((context.now - absent_since).total_seconds()))]


def hand_chair(context: CommandContext[PersonCommand]) -> Events:
    body = context.body
    state = context.state
    member = member_of(state, body.person)
    name = member.line.name
    if body.person == state.chair:
        return []
    if not may_vote(member.standing, state.rules):
        raise Unlawful("chair_must_be_official", name=name)
    if not member.connected:
        raise Unlawful("caller_takes_no_office" if member.call else "person_dropped", name=name)
    require_here(state, body.person)
    return [ChairHanded(body.person)]
