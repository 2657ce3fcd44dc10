"""Commands with which chair and secretary admit, identify, hold and end telephone calls."""

from server.session.law import opening, telephone
from server.session.law.case import CommandContext, Events, Law, Laws, RequiredRole, Undo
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


def _ready_to_admit(case: CommandContext) -> None:
    if case.state.call_ids and hold_of(case.state):
        raise Unlawful("telephones_on_hold")
    if case.state.secretary is None:  # the caller would listen, and could not be identified
        raise Unlawful("no_secretary")
    _require_no_barred_paper(case)


def _require_no_barred_paper(case: CommandContext) -> None:
    state = case.state
    if state.calls and state.shown and paper_is_barred(state, state.shown.document):
        raise Unlawful("telephone_paper_barred")


def _require_no_office(case: CommandContext, person: str) -> None:
    if person in (case.state.chair, case.state.secretary):
        raise Unlawful("caller_holds_office", name=case.state.name(person))


def admit_call(case: CommandContext) -> Events:
    body: CallCommand = case.body
    call = telephone.require_call(case.state, body.person, body.call)
    _require_no_office(case, body.person)
    return [] if call.admitted else [events.CallAdmitted(body.person, call.id)]


def vouch(case: CommandContext) -> Events:
    body: Vouch = case.body
    if body.call is None:
        return opening.vouch(case)
    state = case.state
    person = body.person
    call = telephone.require_call(state, person, body.call)
    if call.identified:
        return []
    _require_no_office(case, person)
    if call.stage != "identifying":
        raise Unlawful("vouch_unheard", name=state.name(person))
    identified = {*call.vouched_by, case.actor} >= {state.chair, state.secretary}
    vouched = events.CallVouched(person, call.id, identified)
    if not identified:
        return [] if case.actor in call.vouched_by else [vouched]
    member = state.members[person]
    if member.checked_in and member.place is Place.REMOTE:
        return [vouched]
    return [vouched, events.CheckedIn(person, "remote", "telephone")]


def end_call(case: CommandContext) -> Events:
    body: CallCommand = case.body
    telephone.require_call(case.state, body.person, body.call)
    return [events.CallEnded(body.person, body.call)]


def hold_telephones(case: CommandContext) -> Events:
    body: HoldTelephones = case.body
    state = case.state
    motion = case.state.pending
    if not telephone.allowed(state):
        raise Unlawful("telephone_not_allowed")
    if body.held == state.telephones_held:
        if not body.held and hold_of(state):
            raise Unlawful("telephone_matter_barred")
        return []
    if body.held and motion and motion.stage is MotionStage.OPEN:
        raise Unlawful("vote_still_open", number=state.items[motion.item].label)
    if not body.held:
        _require_no_barred_paper(case)
    return [events.TelephonesHeld(body.held)]


TELEPHONE_LAWS: Laws = {
    "admit-call": Law(
        RequiredRole.CHAIR,
        COUNTED,
        CallCommand,
        admit_call,
        _ready_to_admit,
        useful=lambda case: any(not call.admitted for call in case.state.calls.values()),
        makes=events.CallAdmitted,
        undo="end-call",
    ),
    "end-call": Law(
        RequiredRole.CHAIR,
        RUNNING | GATHERING,
        CallCommand,
        end_call,
        useful=lambda case: bool(case.state.calls),
        makes=events.CallEnded,
        undo=Undo.NEEDLESS,  # the member can call again
    ),
    "hold-telephones": Law(
        RequiredRole.CHAIR,
        COUNTED,
        HoldTelephones,
        hold_telephones,
        useful=lambda case: bool(case.state.calls) or case.state.telephones_held,
        makes=events.TelephonesHeld,
        undo="hold-telephones",
    ),
}
