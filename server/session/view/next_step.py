"""Computes the next lawful step: the chair's main button, and why it is disabled.

Codes of acts (their titles are in the web's catalogue): open, name_secretary,
start_roll_call, finish_roll_call, approve_agenda, start_item, open_vote, close_vote,
announce, finish_item, conclude, read_minutes, agree_minutes, close, resume, check_in,
cast_ballot, take_chair, end_leaderless.

As secondary buttons also: propose_motion, extend_vote, void_vote, repeat_vote,
postpone_item, end_floor, give_floor, recess, adjourn, change_ballot, mute_camera,
mute_microphone.

For paper ballots: propose_matter, propose_board, open_paper, repeat_paper, close_paper,
announce_paper, propose_nominate, propose_withdraw, propose_second_round,
propose_secretary.

For encrypted ballots: request_box, rekey_box, open_box, repeat_box, close_box, announce_box,
mark_slip, change_slip.

At an item with a draft resolution: take_amendment, set_aside_amendment, put_amendment,
put_draft, edit_draft.
"""

from collections.abc import Callable
from typing import Any

from server.base.texts import say
from server.session.law import boxes, matters, motions
from server.session.law import votes as decide_votes
from server.session.law.agenda import next_item
from server.session.law.case import CommandContext, check_preconditions
from server.session.law.commands import LAWS
from server.session.law.opening import abbreviate_names
from server.session.law.refusal import Unlawful
from server.session.log.attendance import not_voted_and_dropped
from server.session.log.decided import (
    elected,
    item_decided,
    pending_election_round,
    standing_matters,
)
from server.session.log.stages import CALLED, ENDED, Stage
from server.session.log.state import Item, ItemStage, Motion, MotionStage, Place, State
from server.session.view.boxes import exposure_warning
from server.session.view.draft_step import Offer, draft_offers, editing_acts
from server.session.view.models import Act, NextStep, Refusal
from voting.matter import KINDS, Purpose
from voting.paper import CONFIRMATIONS

MAX_OFFERED = 3  # items that were put off, as second buttons; the agenda has them all
_REMEDIES = {
    "board_without_devices": Purpose.BOARD,
    "list_too_short": Purpose.NOMINATE,
    "list_too_long": Purpose.WITHDRAW,
}


def next_step(case: CommandContext) -> NextStep:
    """For the chair the step, for others what they may do now or what they wait for."""
    state = case.state
    if state.stage in ENDED:
        return NextStep(act=None, blocked=None, others=[])
    if case.actor == state.chair:
        step = _chair(case)
        successor = [make_act("name_secretary", "name-secretary")] if _nobody_writes(state) else []
        return step.model_copy(update={"others": [*step.others, *successor]})
    return _other(case)


def _nobody_writes(state: State) -> bool:
    """The session secretary took the chair or is gone; offline counts once minutes are due."""
    settled = state.minutes_agreed and not state.minutes_stale
    if state.stage not in CALLED or settled:
        return False
    writer = state.member(state.secretary or "")
    due = state.stage in (Stage.CONCLUDING, Stage.MINUTES)
    return writer is None or not (writer.present if due else writer.checked_in)


def make_act(code: str, command: str, body: dict[str, Any] | None = None, **params: Any) -> Act:
    return Act(code=code, command=command, body=body or {}, params=params)


def as_refusal(refused: Unlawful) -> Refusal:
    return Refusal(
        code=refused.code,
        reason=refused.reason,
        arithmetic=refused.arithmetic,
        remedy=refused.remedy,
    )


def waiting_for(code: str, **params: str | int) -> Refusal:
    """What somebody other than the chair waits for."""
    return Refusal(
        code=f"waiting_{code}",
        reason=say(f"session.waiting.{code}", **params),
        arithmetic="",
        remedy="",
    )


def _step(
    case: CommandContext, shown: Act, others: list[Act], obstacle: Callable[[], None]
) -> NextStep:
    try:
        obstacle()
    except Unlawful as refused:
        round_it = _switching_off(refused)
        return NextStep(act=shown, blocked=as_refusal(refused), others=[*round_it, *others])
    return NextStep(act=shown, blocked=None, others=others)


def _switching_off(refused: Unlawful) -> list[Act]:
    """No device that sends nothing holds everybody up: the chair may switch it off and go on."""
    if refused.code not in ("camera_not_recorded", "voice_not_recorded"):
        return []
    params = refused.params
    body = {"person": params["person"], "source": params["source"]}
    return [make_act(f"mute_{params['source']}", "mute", body, name=params["name"])]


def _plain(case: CommandContext, code: str, command: str, *others: Act, **body: Any) -> NextStep:
    shown = make_act(code, command, body)
    return _step(case, shown, list(others), lambda: check_preconditions(LAWS[command], case))


def _chair(case: CommandContext) -> NextStep:
    state = case.state
    match state.stage:
        case Stage.CONVENED | Stage.WAITING:
            return _plain(case, "open", "open")
        case Stage.OPEN if state.secretary is None:
            return _plain(case, "name_secretary", "name-secretary")
        case Stage.OPEN:
            return _plain(case, "start_roll_call", "start-roll-call")
        case Stage.ROLL_CALL:
            return _plain(
                case, "finish_roll_call", "finish-roll-call", make_act("adjourn", "adjourn")
            )
        case Stage.AGENDA:
            return _plain(case, "approve_agenda", "approve-agenda", make_act("adjourn", "adjourn"))
        case Stage.ITEMS:
            return _item_step(case)
        case Stage.CONCLUDING:
            return _plain(case, "read_minutes", "read-minutes")
        case Stage.MINUTES:
            return _minutes_step(case)
        case Stage.RECESS:
            return _plain(case, "resume", "resume")
        case _:
            return NextStep(act=None, blocked=None, others=[])


def _minutes_step(case: CommandContext) -> NextStep:
    state = case.state
    if state.minutes_stale:
        return _plain(case, "read_minutes", "read-minutes")
    if not state.minutes_agreed:
        return _plain(case, "agree_minutes", "agree-minutes", minutes_hash=state.minutes_hash)
    return _plain(case, "close", "close")


def _item_step(case: CommandContext) -> NextStep:
    state = case.state
    recess = make_act("recess", "recess")
    if state.pending is not None:
        return _pending_step(case, state.pending)
    if state.current is not None:
        return _current_step(case, state.items[state.current])
    item = next_item(state)
    if item is None:
        return _last_step(case, recess)
    return _step(
        case, _start(item), [recess], lambda: check_preconditions(LAWS["start-item"], case)
    )


def _last_step(case: CommandContext, recess: Act) -> NextStep:
    """The conclusion, which names what was put off and would go undiscussed."""
    later = [i for i in case.state.items.values() if i.stage is ItemStage.POSTPONED]
    step = _plain(case, "conclude", "conclude", *map(_start, later[:MAX_OFFERED]), recess)
    if step.act is not None and later:
        step.act.params["postponed"] = ", ".join(str(i.line.number) for i in later)
    return step


def _start(item: Item) -> Act:
    line = item.line
    return make_act("start_item", "start-item", {"item": line.id}, number=line.number)


def _pending_step(case: CommandContext, motion: Motion) -> NextStep:
    state, body = case.state, {"motion": motion.id}
    void = make_act("void_vote", "void-vote", body)
    if motion.stage is MotionStage.CLOSED:
        code = "announce_box" if motion.box else "announce_paper" if motion.slip else "announce"
        shown = make_act(code, "announce", body, objections=len(motion.objections))
        return _step(case, shown, [void], lambda: decide_votes.require_announceable(case, motion))
    if motion.on_paper:
        return NextStep(
            act=make_act("close_paper", "close-vote", body), blocked=None, others=[void]
        )
    gone = not_voted_and_dropped(state, motion)
    here = [
        state.name(p)
        for p in (motion.base.members if motion.base else ())
        if not motion.has_voted(p) and state.members[p].present
    ]
    shown = make_act(
        "close_box" if motion.box else "close_vote",
        "close-vote",
        {**body, "despite_disconnected": bool(gone)},
        disconnected=len(gone),
        not_voted=len(here),
        names=", ".join(here),
    )
    extend = make_act("extend_vote", "extend-vote", {**body, "seconds": 60})
    if (box := motion.box) is None:
        return NextStep(act=shown, blocked=None, others=[extend, void])
    shown.params.update(voted=len(box.ballots), minimum=boxes.minimum(state, motion))
    if warning := exposure_warning(state, motion):
        shown.params["exposure"] = warning
    return _step(case, shown, [extend, void], lambda: boxes.require_closable(state, motion, box))


def _current_step(case: CommandContext, item: Item) -> NextStep:
    state, line = case.state, item.line
    due = line.kind == "vote" and not item_decided(state, line.id)
    postpone = make_act("postpone_item", "postpone-item", {"item": line.id}, number=line.number)
    others = [*_floor_acts(state), postpone]
    finish = make_act("finish_item", "finish-item", {"item": line.id}, number=line.number)
    if offers := draft_offers(state):
        return _draft_step(case, offers, others if due else [*others, finish])
    others = [*editing_acts(state), *others]
    if motion := matters.next_to_put(state):
        bound = due or pending_election_round(state, line.id)
        return _vote_step(case, motion, others if bound else [*others, finish])
    if again := matters.round_to_ask(state):
        shown = _matter(state, Purpose.SECOND_ROUND, of=again.id)
        return NextStep(act=shown, blocked=None, others=[*others, finish])
    if motions.needs_names(line, line.decision):
        shown = make_act("propose_matter", "propose-matter", {"item": line.id})
        if due:
            return NextStep(act=shown, blocked=None, others=others)
        others.insert(0, shown)
    if not due and _secretary_next(state):
        shown = _matter(state, Purpose.SECRETARY)
        return NextStep(act=shown, blocked=None, others=[*_floor_acts(state), postpone, finish])
    if due:
        shown = make_act(
            "propose_motion",
            "propose-motion",
            {"item": line.id, "text": line.motion or line.title, "decision": line.decision},
            number=line.number,
        )
        return _step(case, shown, others, lambda: check_preconditions(LAWS["propose-motion"], case))
    return NextStep(act=finish, blocked=None, others=others)


def _secretary_next(state: State) -> bool:
    """A congress has its committee and no secretary, and this is its last item for elections."""
    left = [
        item.line.id
        for item in state.items.values()
        if item.line.decision == KINDS[Purpose.SECRETARY] and item.stage is not ItemStage.DONE
    ]
    if state.convened.kind != "congress" or left != [state.current]:
        return False
    held = any(motion.result for motion, _ in standing_matters(state, Purpose.SECRETARY))
    return bool(elected(state, Purpose.COMMITTEE)) and not held


def _matter(state: State, purpose: Purpose, **body: str) -> Act:
    asked = {"item": state.current, "purpose": purpose.value, **body}
    return make_act(f"propose_{purpose}", "propose-matter", asked)


def _vote_step(case: CommandContext, motion: Motion, others: list[Act]) -> NextStep:
    """Where a secret vote can be taken in two ways, the other one is a second button."""
    state = case.state
    if motion.slip is None or not motions.devices_allowed(state, motion.kind, motion.item):
        return _opening_step(case, motion, others)
    if not boxes.paper_possible(state, motion):
        return _box_step(case, motion, others)
    method = boxes.method_for(state, motion)
    afar = any(state.members[p].place is Place.REMOTE for p in boxes.present_voters(state, motion))
    ways = [_box_step(case, motion, others), _opening_step(case, motion, others)]
    step, other = ways if method == "devices" or (method == "either" and afar) else ways[::-1]
    if other.act and other.blocked is None and other.act.command != "propose-matter":
        step.others.insert(0, other.act)
    return step


def _box_step(case: CommandContext, motion: Motion, others: list[Act]) -> NextStep:
    state, body = case.state, {"motion": motion.id}
    if motion.stage is MotionStage.PROPOSED and motion.box is None:
        shown = make_act("request_box", "request-box", body)
        return _with_remedy(state, _step(case, shown, others, lambda: _require_key(state, motion)))
    verb = "repeat" if motion.stage is MotionStage.VOID else "open"
    without = abbreviate_names([state.name(p) for p in boxes.without_device(state, motion)])
    chosen = {**body, "on_devices": True, "despite_without_device": bool(without)}
    number = state.items[motion.item].line.number
    shown = make_act(f"{verb}_box", f"{verb}-vote", chosen, number=number)
    step = _step(case, shown, others, lambda: decide_votes.require_openable(case, motion, True))
    if step.blocked is None:
        asked = {"without_device": without, "exposure": exposure_warning(state, motion)}
        asked = _questions(state, motion) | asked | {"recount": ""}
        shown.params.update({key: words for key, words in asked.items() if words})
    if verb == "open":
        able = len(boxes.trustees_of_board(state, motion)) >= CONFIRMATIONS
        rekey = make_act("rekey_box", "request-box", body)
        step.others.insert(0, rekey if able else _matter(state, Purpose.BOARD))
    return _with_remedy(state, step)


def _require_key(state: State, motion: Motion) -> None:
    boxes.require_requestable(state, motion)
    boxes.request(state, motion)


def _with_remedy(state: State, step: NextStep) -> NextStep:
    code = step.blocked.code if step.blocked else ""
    if code in ("board_missing", "box_board_missing"):
        board = _matter(state, Purpose.BOARD)
        return NextStep(act=board, blocked=None, others=[a for a in step.others if a != board])
    if code == "box_too_large":
        step.others.insert(0, make_act("propose_matter", "propose-matter", {"item": state.current}))
    if code in _REMEDIES:
        step.others.insert(0, _matter(state, _REMEDIES[code]))
    return step


def _opening_step(case: CommandContext, motion: Motion, others: list[Act]) -> NextStep:
    """Of a vote by name or on paper."""
    state, number = case.state, case.state.items[motion.item].line.number
    verb = "repeat" if motion.stage is MotionStage.VOID else "open"
    code = f"{verb}_paper" if motion.slip else f"{verb}_vote"
    shown = make_act(code, f"{verb}-vote", {"motion": motion.id}, number=number)
    if motion.boxes_requested:
        shown.body["on_devices"] = False
        if warning := exposure_warning(state, motion):
            shown.params["exposure"] = warning
    step = _step(case, shown, others, lambda: decide_votes.require_openable(case, motion))
    if step.blocked is None:
        shown.params.update(_questions(state, motion))
    return _with_remedy(state, step)


def _questions(state: State, motion: Motion) -> dict[str, str]:
    """What the chair is asked before this vote opens."""
    warning = decide_votes.unexplained_wording_warning(state, motion)
    names = decide_votes.voters_to_confirm_in_room(state, motion)
    asked = {
        "recount": abbreviate_names(names) if names else "",
        "doubt": warning.reason if warning else "",
        "unheard": motions.queued_speaker_names(state),
    }
    return {key: words for key, words in asked.items() if words}


def _draft_step(case: CommandContext, offers: list[Offer], others: list[Act]) -> NextStep:
    for offer in offers:
        if offer.motion:
            offer.act.params.update(_questions(case.state, offer.motion))
    shown, motion = offers[0].act, offers[0].motion
    others = [*(offer.act for offer in offers[1:]), *others]
    if motion is None:
        return NextStep(act=shown, blocked=None, others=others)
    return _step(case, shown, others, lambda: decide_votes.require_openable(case, motion))


def _floor_acts(state: State) -> list[Act]:
    if state.floor is not None:
        return [make_act("end_floor", "end-floor")]
    if first := next((one for one in state.queue if state.members[one].present), None):
        return [make_act("give_floor", "give-floor", {"person": first}, name=state.name(first))]
    return []


def _other(case: CommandContext) -> NextStep:
    state = case.state
    member = state.members[case.actor]
    take = _if_lawful(case, make_act("take_chair", "take-chair", name=state.name(state.chair)))
    # The session secretary's, once nobody entitled to the chair has been here long enough.
    end = _if_lawful(case, make_act("end_leaderless", "end-leaderless"))
    others = [*take, *end]
    may_check_in = state.roll_seq > 0 and not member.checked_in
    if may_check_in and not member.is_excluded:
        return NextStep(act=make_act("check_in", "check-in"), blocked=None, others=others)
    motion = state.pending
    if motion is not None and motion.base and case.actor in motion.base:
        if motion.stage is MotionStage.OPEN and motion.slip is None:
            code = "cast_ballot" if motion.cast_of(case.actor) is None else "change_ballot"
            shown = make_act(code, "cast-ballot", {"motion": motion.id})
            return NextStep(act=shown, blocked=None, others=others)
        if boxes.may_mark(case):
            code = "change_slip" if motion.has_voted(case.actor) else "mark_slip"
            shown = make_act(code, "show-slip", {"motion": motion.id})
            return NextStep(act=shown, blocked=None, others=others)
        in_room = motion.on_paper and motion.stage is MotionStage.OPEN
        uncounted = motion.box is not None and motion.counting.sheet is None
        waits = waiting_for("paper" if in_room else "count" if uncounted else "announcement")
        return NextStep(act=None, blocked=waits, others=others)
    if end:
        return NextStep(act=end[0], blocked=None, others=take)
    return NextStep(act=None, blocked=_what_for(state), others=others)


def _if_lawful(case: CommandContext, shown: Act) -> list[Act]:
    try:
        check_preconditions(LAWS[shown.command], case)
    except Unlawful:
        return []
    return [shown]


def _what_for(state: State) -> Refusal | None:
    under_way = state.stage not in (Stage.CONVENED, Stage.WAITING)
    if under_way and not state.members[state.chair].connected:
        return waiting_for("chair", name=state.name(state.chair))
    match state.stage:
        case Stage.CONVENED | Stage.WAITING:
            return waiting_for("opening")
        case Stage.OPEN:
            return waiting_for("roll_call")
        case Stage.ROLL_CALL:
            return waiting_for("end_of_roll_call")
        case Stage.AGENDA:
            return waiting_for("agenda")
        case Stage.RECESS:
            return waiting_for("resumption")
        case Stage.MINUTES:
            return waiting_for("closing" if state.minutes_agreed else "minutes")
        case _:
            return None
