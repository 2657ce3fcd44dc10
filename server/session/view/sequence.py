"""Combines the chair's consecutive commands into single buttons, following the agenda.

One press may send several commands (`Act.then`), and another action may be due first
(`NextStep.first`). Each command is also valid alone, so a program that follows only `NextStep.act`
still gets from the opening to the close.
"""

from dataclasses import replace

from server.session.law import applicable, secret_ballots
from server.session.law.agenda import next_item
from server.session.law.commands import LAWS, allowed_commands
from server.session.law.context import CommandContext, check_preconditions
from server.session.law.corrections import previous_item
from server.session.law.guests import is_unheard
from server.session.law.refusal import Unlawful
from server.session.law.scoring import is_score_outdated
from server.session.law.secrets import secret_item_of
from server.session.log.decided import is_item_decided
from server.session.log.stages import COUNTED
from server.session.log.state import ItemStage, Motion, State
from server.session.record.missing_ballots import kept_from_voting
from server.session.view.acts import make_act
from server.session.view.closing_items import (
    is_only_minutes,
    is_time_to_score,
    minutes_item,
    tasks_to_review,
)
from server.session.view.missing_draft import with_resolution_stated
from server.session.view.models import Act, NextStep
from server.session.view.next_step import next_step
from server.session.view.telephone import with_call_steps
from server.session.view.vote_step import wait_for_voters
from voting.kinds import MONTHLY


def step_in_sequence(context: CommandContext) -> NextStep:
    return with_call_steps(context, _agenda_step(context))


def _agenda_step(context: CommandContext) -> NextStep:
    step = next_step(context)
    if step.act is None or context.actor != context.state.chair:
        return step
    first_act = _act_due_first(context, step)
    other_acts = [
        _with_follow_up_acts(context.state, act) for act in step.others
    ] + _previous_item_acts(context)
    if first_act and first_act.command == "review-task" and (scoring := _scoring_act(context)):
        other_acts.insert(0, scoring)
    act = _with_follow_up_acts(context.state, step.act)
    if _needs_no_conclusion(context.state, act):
        other_acts.insert(0, act)
        act = _without_conclusion(context.state, act)
    combined_step = NextStep(act=act, blocked=step.blocked, others=other_acts, first=first_act)
    return with_resolution_stated(context.state, combined_step)


def _previous_item_acts(context: CommandContext) -> list[Act]:
    """Offers the previous item, passing over one that only stands for reading the minutes."""
    state = context.state
    substantive_items = {
        key: item for key, item in state.items.items() if not is_only_minutes(item.line)
    }
    item = previous_item(replace(state, items=substantive_items))
    if item is None or not allowed_commands(context, ["reopen-item"]):
        return []
    line = item.line
    return [make_act("previous_item", "reopen-item", {"item": line.id}, number=item.label)]


def _with_follow_up_acts(state: State, act: Act) -> Act:
    match act.command:
        case "name-secretary" if state.roll_seq == 0:
            follow_up_acts = [make_act("start_roll_call", "start-roll-call")]
        case "approve-agenda" | "finish-item":
            follow_up_acts = _acts_after_item(state)
        case "conclude":
            follow_up_acts = _reading_acts(state)
        case "close-vote" if _has_nothing_to_check(state):
            follow_up_acts = [make_act("announce", "announce", {"motion": act.body["motion"]})]
        case _:
            return act
    return act.model_copy(update={"then": follow_up_acts})


def _has_nothing_to_check(state: State) -> bool:
    """Whether the open vote can be announced as it closes.

    The time between the two is for checking ballots that somebody entered for another member.
    An online session needs none if all who checked in have signed their own, and nobody objects.
    """
    motion = state.pending
    if state.convened.has_room or motion is None or motion.base is None or motion.slip:
        return False
    if motion.objections or state.queue or state.floor:
        return False
    if kept_from_voting(state, motion, state.time):
        return False
    for person in motion.base.members:
        cast = motion.cast_of(person)
        if cast is None and state.members[person].present:
            return False
        if cast is not None and cast.ballot_hash is None:
            return False
    return True


def _needs_no_conclusion(state: State, act: Act) -> bool:
    """Whether the act ends a session, other than a monthly one, whose last item was voted on."""
    if state.convened.kind in MONTHLY or act.command != "finish-item":
        return False
    concludes = bool(act.then) and act.then[0].command == "conclude"
    return concludes and is_item_decided(state, act.body["item"])


def _without_conclusion(state: State, act: Act) -> Act:
    """Returns the act that goes on to the minutes without asking for the chair's conclusion."""
    conclude = make_act("skip_conclusion", "conclude", {"text": state.conclusion})
    return act.model_copy(update={"then": [conclude, *act.then[1:]]})


def _acts_after_item(state: State) -> list[Act]:
    """Returns the actions that start the next item or conclude, never skipping a postponed one."""
    has_postponed_item = any(item.stage is ItemStage.POSTPONED for item in state.items.values())
    ending = [make_act("conclude", "conclude"), *_reading_acts(state)]
    item = next_item(state)
    if item is None:
        # Nothing is typed while a secret item is at hand, so the conclusion waits for its end.
        return [] if has_postponed_item or secret_item_of(state, None) else ending
    line = item.line
    start = make_act("start_item", "start-item", {"item": line.id}, number=item.label)
    is_minutes_item = line == minutes_item(state) and is_only_minutes(line)
    if (
        not is_minutes_item
        or has_postponed_item
        or _needs_score(state)
        or secret_item_of(state, line.id)
    ):
        return [start]
    finish = make_act("finish_item", "finish-item", {"item": line.id}, number=item.label)
    return [start, finish, *ending]


def _reading_acts(state: State) -> list[Act]:
    """Returns the "read the minutes" action, or none while the session still needs its score."""
    return [] if _needs_score(state) else [make_act("read_minutes", "read-minutes")]


def _needs_score(state: State) -> bool:
    return state.convened.kind in MONTHLY and not state.work.score_agreed


def _act_due_first(context: CommandContext, step: NextStep) -> Act | None:
    """Returns what the chair should do before the step's main act, if anything."""
    state = context.state
    if state.stage in COUNTED and not state.members[context.actor].checked_in:
        return _own_check_in(context)
    if motion := state.pending:
        if ballot_act := _own_ballot(context, motion):
            return ballot_act
        if step.blocked:
            return None
        return _floor_in_vote(context, motion) or wait_for_voters(context, motion)
    if step.blocked and step.blocked.code != "floor_held":
        return None
    if speaker := _next_speaker(context) or _invited_speaker(context):
        return speaker
    end_floor = next((act for act in step.others if act.command == "end-floor"), None)
    if step.blocked or (end_floor and step.act and step.act.command == "finish-item"):
        return end_floor
    return _task_review(context) or _scoring_act(context)


def _own_ballot(context: CommandContext, motion: Motion) -> Act | None:
    if secret_ballots.may_mark(context):
        has_voted = motion.has_voted(context.actor)
        return None if has_voted else make_act("mark_slip", "show-slip", {"motion": motion.id})
    is_ballot_due = applicable.may_cast(context) and motion.cast_of(context.actor) is None
    return make_act("cast_ballot", "cast-ballot", {"motion": motion.id}) if is_ballot_due else None


def _floor_in_vote(context: CommandContext, motion: Motion) -> Act | None:
    """Lets a member who may want to object speak before the vote is closed or announced."""
    floor = context.state.floor
    if floor and motion.opened_at and floor.began_at >= motion.opened_at:
        return make_act("end_floor", "end-floor")
    return _next_speaker(context, passed_over=motion.unheard)


def _own_check_in(context: CommandContext) -> Act:
    if context.state.convened.one_room:
        return make_act("own_check_in", "mark-in-room", {"person": context.actor})
    return make_act("own_check_in", "check-in")


def _next_speaker(context: CommandContext, passed_over: tuple[str, ...] = ()) -> Act | None:
    state = context.state
    queued_members = (member for member in state.queue if member not in passed_over)
    return _floor_act(context, next(filter(state.can_speak, queued_members), None))


def _invited_speaker(context: CommandContext) -> Act | None:
    """Calls on a guest who was invited to speak on this item, even if their hand is not raised."""
    state = context.state
    speakers = (
        key
        for key, guest in state.guests.items()
        if guest.is_speaker
        and guest.invitation
        and state.current in guest.invitation.items
        and is_unheard(state, key)
    )
    return _floor_act(context, next(speakers, None))


def _floor_act(context: CommandContext, person: str | None) -> Act | None:
    state = context.state
    if person is None or not allowed_commands(context, ["give-floor"]):
        return None
    return make_act("give_floor", "give-floor", {"person": person}, name=state.name(person))


def _task_review(context: CommandContext) -> Act | None:
    """Returns the review of the next task that an earlier session left open."""
    open_tasks = tasks_to_review(context.state)
    if not open_tasks or not allowed_commands(context, ["review-task"]):
        return None
    task = open_tasks[0]
    return make_act(
        "review_task", "review-task", {"task": task.id}, text=task.text, count=len(open_tasks)
    )


def _scoring_act(context: CommandContext) -> Act | None:
    state = context.state
    score = context.state.work.score
    if not (is_time_to_score(state) and allowed_commands(context, ["claim-score"])):
        return None
    if state.work.score_agreed and state.minutes_agreed:
        return None
    if score is None or is_score_outdated(context):
        return make_act("claim_score" if score is None else "claim_score_again", "claim-score")
    if state.work.score_agreed:
        return None
    try:
        check_preconditions(LAWS["agree-score"], context)
    except Unlawful:  # without the quorum, the session goes on with its score unapproved
        return None
    return make_act("agree_score", "agree-score", {"total": score.total}, total=score.total)
