"""Builds the view of telephone calls, and the steps that they ask of chair and secretary."""

from server.session.law import telephone
from server.session.law.commands import allowed_commands
from server.session.law.context import CommandContext
from server.session.law.latecomers import is_too_late
from server.session.log.attendance import base_now
from server.session.log.state import State
from server.session.log.telephone_hold import hold_of, item_is_barred
from server.session.view.acts import make_act
from server.session.view.models import Act, NextStep
from server.session.view.telephone_models import CallShown, Telephones


def telephones_view(state: State) -> Telephones | None:
    if not telephone.allowed(state):
        return None
    voters = (state.members[person] for person in base_now(state).members)
    return Telephones(
        calls=[
            CallShown(person=who, call=call.id, stage=call.stage, vouched_by=list(call.vouched_by))
            for who, call in state.calls.items()
        ],
        hold=hold_of(state),
        barred_items=[item for item in state.items if item_is_barred(state, item)],
        present_on_hold=sum(voter.present and not voter.only_on_telephone for voter in voters),
    )


def with_call_steps(context: CommandContext, step: NextStep) -> NextStep:
    """Puts a caller before any other step, except the chair's own check-in."""
    state = context.state
    if context.actor not in (state.chair, state.secretary) or not state.calls:
        return step
    first = step.first
    others = []
    if (due := _due(context)) and not (first and first.code == "own_check_in"):
        first = due
        others = [make_act("end_call", "end-call", due.body, **due.params)]
    if hold_of(state) == "chair":
        others.append(make_act("resume_telephones", "hold-telephones", {"held": False}))
    others = [act for act in others if allowed_commands(context, [act.command])]
    return step.model_copy(update={"first": first, "others": [*others, *step.others]})


def _due(context: CommandContext) -> Act | None:
    """Returns the step for one caller: a voice is recognised before the next one is admitted."""
    state = context.state
    offices = {state.chair, state.secretary}
    steps = (("identifying", "vouch_call", "vouch"), ("waiting", "admit_call", "admit-call"))
    for stage, code, command in steps:
        for person, call in state.calls.items():
            # After a change of office, both may have vouched without completing it.
            done = context.actor in call.vouched_by and not offices <= set(call.vouched_by)
            due = call.stage == stage and person not in offices and not done
            if due and not is_too_late(state, person) and allowed_commands(context, [command]):
                body = {"person": person, "call": call.id}
                return make_act(code, command, body, name=state.name(person))
    return None
