"""Session commands for recess, conclusion, minutes and ending the session."""

from dataclasses import replace
from datetime import datetime

from server.base.times import to_text
from server.session.law import recording
from server.session.law.agenda import end_turn
from server.session.law.context import CommandContext, Events, require_no_pending_vote
from server.session.law.refusal import Unlawful
from server.session.law.requests import Adjourn, AgreeMinutes, BeginRecess, Conclude, Reason
from server.session.log import events
from server.session.log.attendance import count_attendance
from server.session.log.state import ItemStage, State
from server.session.minutes.minutes import minutes_to_read_out, must_read_again, text_hash
from server.session.record.record import SessionRecord


def ready_for_recess(context: CommandContext) -> None:
    require_no_pending_vote(context.state)


def begin_recess(context: CommandContext[BeginRecess]) -> Events:
    return [*end_turn(context.state), events.RecessBegun()]


def ready_to_resume(context: CommandContext) -> None:
    recording.require_recording(context)


def resume(context: CommandContext) -> Events:
    return [events.Resumed()]


def ready_to_conclude(context: CommandContext) -> None:
    state = context.state
    require_no_pending_vote(state)
    open_items = [
        i.label for i in state.items.values() if i.stage in (ItemStage.WAITING, ItemStage.CURRENT)
    ]
    if open_items:
        raise Unlawful(
            "items_left", count=len(open_items), numbers=", ".join(str(n) for n in open_items)
        )


def conclude(context: CommandContext[Conclude]) -> Events:
    return [*end_turn(context.state), events.Concluded(context.body.text.strip())]


def ready_to_read_minutes(context: CommandContext) -> None:
    # If the minutes changed after their approval, they must be read and approved again.
    if context.state.minutes_agreed and not must_read_again(context.state):
        raise Unlawful("minutes_already_agreed")
    secretary = context.state.secretary
    if secretary is None:
        raise Unlawful("no_secretary")
    member = context.state.members[secretary]
    if not member.present or member.only_on_telephone:
        raise Unlawful("secretary_away", name=context.state.name(secretary))


def read_minutes(context: CommandContext) -> Events:
    text = minutes_to_read_out(context.state.as_read_at(context.now))
    return [events.MinutesRead(text, text_hash(text), verbatim=True)]


def ready_to_agree_minutes(context: CommandContext) -> None:
    if must_read_again(context.state):
        raise Unlawful("minutes_changed")


def agree_minutes(context: CommandContext[AgreeMinutes]) -> Events:
    body = context.body
    if body.minutes_hash != context.state.minutes_hash:
        raise Unlawful("minutes_differ")
    return [] if context.state.minutes_agreed else [events.MinutesAgreed(body.minutes_hash)]


def ready_to_close(context: CommandContext) -> None:
    state = context.state
    if not state.minutes_agreed:
        raise Unlawful("minutes_not_agreed")
    if must_read_again(state):
        raise Unlawful("minutes_changed")


def close(context: CommandContext) -> Events:
    return closing_events(context.state, context.now)


def uncounted_at_close(state: State, now: datetime, leaderless_since: str | None) -> int | None:
    """Returns the minutes without a quorum that a close states; None if there are none."""
    closed_state = replace(state, ended_at=now, leaderless_since=leaderless_since or "")
    return SessionRecord(closed_state).minutes_without_quorum or None


def closing_events(state: State, now: datetime, leaderless_since: str | None = None) -> Events:
    sums = count_attendance(state)
    closed = events.Closed(
        members=sums.members,
        official=sums.official,
        attended=sums.attended,
        absent_with_reason=len(sums.absent_with_reason),
        absent=sums.other_absentees,
        minutes_hash=state.minutes_hash,
        leaderless_since=leaderless_since,
        minutes_without_quorum=uncounted_at_close(state, now, leaderless_since),
    )
    return [*end_turn(state), closed]


def adjourn(context: CommandContext[Adjourn]) -> Events:
    body = context.body
    require_no_pending_vote(context.state)
    if body.until.tzinfo is None or body.until <= context.now:
        raise Unlawful("adjourned_to_the_past")
    return [*end_turn(context.state), events.Adjourned(body.reason.strip(), to_text(body.until))]


def abandon(context: CommandContext[Reason]) -> Events:
    reason = context.body.reason.strip()
    return [
        *void_pending_vote(context.state, reason),
        *end_turn(context.state),
        events.Abandoned(reason),
    ]


def void_pending_vote(state: State, reason: str) -> Events:
    """Voids the open or unannounced vote, if any, when the session breaks off."""
    return [] if state.pending is None else [events.VoteVoided(state.pending.id, reason)]
