"""Commands with which chair and secretary admit, identify, hold and end telephone calls."""

from server.session.law import opening, telephone
from server.session.law.context import CommandContext, Events, Law, RequiredRole, Undo, law_table
from server.session.law.latecomers import require_in_time
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command, PersonCommand
from server.session.log import events
from server.session.log.stages import COUNTED, GATHERING, RUNNING
from server.session.log.state import MotionStage, Place
from server.session.log.telephone_hold import hold_of, paper_is_barred


class CallCommand(PersonCommand):
    call: str


class Vouch(PersonCommand):
    """With `call`, the sender vouches for the voice in that telephone call."""

    call: str | None = None


class HoldTelephones(Command):
    held: bool


def _ready_to_admit(context: CommandContext) -> None:
    if context.state.call_ids and hold_of(context.state):
        raise Unlawful("telephones_on_hold")
    if context.state.secretary is None:  # the caller would listen, and could not be identified
        raise Unlawful("no_secretary")
    _require_no_barred_paper(context)


def _require_no_barred_paper(context: CommandContext) -> None:
    state = context.state
    if state.calls and state.shown and paper_is_barred(state, state.shown.document):
        raise Unlawful("telephone_paper_barred")


def _require_no_office(context: CommandContext, person: str) -> None:
    if person in (context.state.chair, context.state.secretary):
        raise Unlawful("caller_holds_office", name=context.state.name(person))


def admit_call(context: CommandContext[CallCommand]) -> Events:
    body = context.body
    call = telephone.require_call(context.state, body.person, body.call)
    _require_no_office(context, body.person)
    require_in_time(context.state, body.person)
    return [] if call.admitted else [events.CallAdmitted(body.person, call.id)]


def vouch(context: CommandContext[Vouch]) -> Events:
    body = context.body
    if body.call is None:
        return opening.vouch(context)
    state = context.state
    person = body.person
    call = telephone.require_call(state, person, body.call)
    if call.identified:
        return []
    _require_no_office(context, person)
    require_in_time(state, person)
    if call.stage != "identifying":
        raise Unlawful("vouch_unheard", name=state.name(person))
    identified = {*call.vouched_by, context.actor} >= {state.chair, state.secretary}
    vouched = events.CallVouched(person, call.id, identified)
    if not identified:
        return [] if context.actor in call.vouched_by else [vouched]
    member = state.members[person]
    if member.checked_in and member.place is Place.REMOTE:
        return [vouched]
    return [vouched, events.CheckedIn(person, "remote", "telephone")]


def end_call(context: CommandContext[CallCommand]) -> Events:
    body = context.body
    telephone.require_call(context.state, body.person, body.call)
    return [events.CallEnded(body.person, body.call)]


def hold_telephones(context: CommandContext[HoldTelephones]) -> Events:
    body = context.body
    state = context.state
    motion = context.state.pending
    if not telephone.allowed(state):
        raise Unlawful("telephone_not_allowed")
    if body.held == state.telephones_held:
        if not body.held and hold_of(state):
            raise Unlawful("telephone_matter_barred")
        return []
    if body.held and motion and motion.stage is MotionStage.OPEN:
        raise Unlawful("vote_still_open", number=state.items[motion.item].label)
    if not body.held:
        _require_no_barred_paper(context)
    return [events.TelephonesHeld(body.held)]


TELEPHONE_LAWS = law_table(
    {
        "admit-call": Law(
            RequiredRole.CHAIR,
            COUNTED,
            CallCommand,
            admit_call,
            ready=_ready_to_admit,
            useful=lambda context: any(not call.admitted for call in context.state.calls.values()),
            makes=events.CallAdmitted,
            undo="end-call",
        ),
        "end-call": Law(
            RequiredRole.CHAIR,
            RUNNING | GATHERING,
            CallCommand,
            end_call,
            useful=lambda context: bool(context.state.calls),
            makes=events.CallEnded,
            undo=Undo.NEEDLESS,  # the member can call again
        ),
        "hold-telephones": Law(
            RequiredRole.CHAIR,
            COUNTED,
            HoldTelephones,
            hold_telephones,
            useful=lambda context: bool(context.state.calls) or context.state.telephones_held,
            makes=events.TelephonesHeld,
            undo="hold-telephones",
        ),
    }
)
