"""Computes the next lawful step: the chair's main button, and why it is disabled.

Codes of acts (their titles are in the web's catalogue): open, name_secretary,
start_roll_call, finish_roll_call, approve_agenda, start_item, open_vote, close_vote,
announce, finish_item, conclude, read_minutes, agree_minutes, close, resume, check_in,
cast_ballot, take_chair, end_leaderless, close_leaderless.

As secondary buttons also: propose_motion, extend_vote, void_vote, repeat_vote,
postpone_item, end_floor, give_floor, recess, adjourn, change_ballot, mute_camera,
mute_microphone, abandon.

From sequence.py: review_task, previous_item.

From missing_draft.py: state_resolution.

From telephone.py: admit_call, vouch_call, end_call, resume_telephones.

For paper ballots: propose_matter, propose_board, open_paper, repeat_paper, close_paper,
announce_paper, propose_nominate, propose_withdraw, propose_second_round,
propose_secretary.

For encrypted ballots: request_box, rekey_box, open_box, repeat_box, close_box, announce_box,
mark_slip, change_slip.

At an item with a draft resolution: take_amendment, set_aside_amendment, put_amendment,
put_draft, edit_draft.
"""

from dataclasses import dataclass, replace
from typing import Any

from server.base.texts import say
from server.session.law import draft_votes, matters, motions, secret_ballots
from server.session.law.agenda import next_item
from server.session.law.commands import LAWS
from server.session.law.context import CommandContext, check_preconditions
from server.session.law.drafts import require_revisable
from server.session.law.leaderless import closes_without_chair
from server.session.law.missing_draft import lacks_its_draft
from server.session.law.refusal import Unlawful
from server.session.log.attendance import headcount
from server.session.log.decided import (
    elected,
    item_decided,
    pending_election_round,
    standing_matters,
)
from server.session.log.drafts import Draft, DraftAmendment
from server.session.log.stages import CALLED, ENDED, Stage
from server.session.log.state import Item, ItemStage, Motion, MotionStage, State
from server.session.minutes.minutes import must_read_again
from server.session.minutes.phrases import place_at
from server.session.view.acts import checked_step, make_act, matter_act
from server.session.view.models import Act, NextStep, Refusal
from server.session.view.vote_step import (
    opening_questions,
    pending_step,
    require_ready_to_vote,
    vote_step,
)
from voting.matter import KINDS, Matter, Purpose
from voting.paper import Slip

MAX_OFFERED = 3  # items that were put off, as second buttons; the agenda has them all


def next_step(context: CommandContext) -> NextStep:
    """Returns the chair's next action, or what another member may do or must wait for."""
    state = context.state
    if state.stage in ENDED:
        return NextStep(act=None, blocked=None, others=[])
    if context.actor == state.chair:
        step = _chair(context)
        successor = [make_act("name_secretary", "name-secretary")] if _nobody_writes(state) else []
        return step.model_copy(update={"others": [*step.others, *successor, *_ways_out(state)]})
    return _other(context)


def _ways_out(state: State) -> list[Act]:
    """Offers to end a session that lacks the quorum to approve its minutes."""
    if state.stage not in (Stage.CONCLUDING, Stage.MINUTES) or headcount(state, state.time).quorate:
        return []
    if state.minutes_agreed and not must_read_again(state):
        return []
    return [make_act("adjourn", "adjourn"), make_act("abandon", "abandon")]


def _nobody_writes(state: State) -> bool:
    """Whether the minute-taker must be replaced: absent, or offline when they are needed."""
    writer = state.member(state.secretary or "")
    vouch_due = state.roll_seq and any(not call.identified for call in state.calls.values())
    if vouch_due and not (writer and writer.connected):
        return True
    settled = state.minutes_agreed and not must_read_again(state)
    if state.stage not in CALLED or settled:
        return False
    if writer is None or writer.only_on_telephone:
        return True
    due = state.stage in (Stage.CONCLUDING, Stage.MINUTES)
    return not (writer.present if due else writer.checked_in)


def waiting_for(code: str, **params: str | int) -> Refusal:
    """Builds the message that tells a member what they are waiting for."""
    return Refusal(
        code=f"waiting_{code}",
        reason=say(f"session.waiting.{code}", **params),
        arithmetic="",
        remedy="",
    )


def _plain(context: CommandContext, code: str, command: str, *others: Act, **body: Any) -> NextStep:
    shown = make_act(code, command, body)
    return checked_step(
        context, shown, list(others), lambda: check_preconditions(LAWS[command], context)
    )


def _chair(context: CommandContext) -> NextStep:
    state = context.state
    match state.stage:
        case Stage.CONVENED | Stage.WAITING:
            return _plain(context, "open", "open")
        case Stage.OPEN if state.secretary is None:
            return _plain(context, "name_secretary", "name-secretary")
        case Stage.OPEN:
            return _plain(context, "start_roll_call", "start-roll-call")
        case Stage.ROLL_CALL:
            return _plain(
                context, "finish_roll_call", "finish-roll-call", make_act("adjourn", "adjourn")
            )
        case Stage.AGENDA:
            return _plain(
                context, "approve_agenda", "approve-agenda", make_act("adjourn", "adjourn")
            )
        case Stage.ITEMS:
            return _item_step(context)
        case Stage.CONCLUDING:
            return _plain(context, "read_minutes", "read-minutes")
        case Stage.MINUTES:
            return _minutes_step(context)
        case Stage.RECESS:
            return _plain(context, "resume", "resume")
        case _:
            return NextStep(act=None, blocked=None, others=[])


def _minutes_step(context: CommandContext) -> NextStep:
    state = context.state
    if must_read_again(state):
        return _plain(context, "read_minutes", "read-minutes")
    if not state.minutes_agreed:
        return _plain(context, "agree_minutes", "agree-minutes", minutes_hash=state.minutes_hash)
    return _plain(context, "close", "close")


def _item_step(context: CommandContext) -> NextStep:
    state = context.state
    recess = make_act("recess", "recess")
    if state.pending is not None:
        return pending_step(context, state.pending)
    if state.current is not None:
        return _current_step(context, state.items[state.current])
    item = next_item(state)
    if item is None:
        return _last_step(context, recess)
    return checked_step(
        context, _start(item), [recess], lambda: check_preconditions(LAWS["start-item"], context)
    )


def _last_step(context: CommandContext, recess: Act) -> NextStep:
    """Offers to conclude the session, naming any postponed items that remain."""
    later = [i for i in context.state.items.values() if i.stage is ItemStage.POSTPONED]
    step = _plain(context, "conclude", "conclude", *map(_start, later[:MAX_OFFERED]), recess)
    if step.act is not None and later:
        step.act.params["postponed"] = ", ".join(str(i.label) for i in later)
    return step


def _start(item: Item) -> Act:
    return make_act("start_item", "start-item", {"item": item.line.id}, number=item.label)


def _current_step(context: CommandContext, item: Item) -> NextStep:
    state = context.state
    line = item.line
    due = line.kind == "vote" and not item_decided(state, line.id)
    postpone = make_act("postpone_item", "postpone-item", {"item": line.id}, number=item.label)
    others = [*_floor_acts(state), postpone]
    finish = make_act("finish_item", "finish-item", {"item": line.id}, number=item.label)
    if offers := draft_offers(state):
        return _draft_step(context, offers, others if due else [*others, finish])
    others = [*editing_acts(state), *others]
    motion = matters.next_to_put(state)
    if motion and (due or not lacks_its_draft(state, motion)):
        bound = due or pending_election_round(state, line.id)
        return vote_step(context, motion, others if bound else [*others, finish])
    if again := matters.round_to_ask(state):
        shown = matter_act(state, Purpose.SECOND_ROUND, of=again.id)
        return NextStep(act=shown, blocked=None, others=[*others, finish])
    if motions.needs_names(line, line.decision):
        shown = make_act("propose_matter", "propose-matter", {"item": line.id})
        if due:
            return NextStep(act=shown, blocked=None, others=others)
        others.insert(0, shown)
    if not due and _secretary_next(state):
        shown = matter_act(state, Purpose.SECRETARY)
        return NextStep(act=shown, blocked=None, others=[*_floor_acts(state), postpone, finish])
    if due:
        shown = make_act(
            "propose_motion",
            "propose-motion",
            {"item": line.id, "text": line.motion or line.title, "decision": line.decision},
            number=item.label,
        )
        return checked_step(
            context, shown, others, lambda: check_preconditions(LAWS["propose-motion"], context)
        )
    return NextStep(act=finish, blocked=None, others=others)


def _secretary_next(state: State) -> bool:
    """Whether a congress has elected its committee and must now elect the cell's secretary."""
    left = [
        item.line.id
        for item in state.items.values()
        if item.line.decision == KINDS[Purpose.SECRETARY] and item.stage is not ItemStage.DONE
    ]
    if state.convened.kind != "congress" or left != [state.current]:
        return False
    held = any(motion.result for motion, _ in standing_matters(state, Purpose.SECRETARY))
    return bool(elected(state, Purpose.COMMITTEE)) and not held


@dataclass(frozen=True, slots=True)
class Offer:
    """An action offered to the chair, and the motion whose vote it would open."""

    act: Act
    motion: Motion | None = None


def _draft_step(context: CommandContext, offers: list[Offer], others: list[Act]) -> NextStep:
    for offer in offers:
        if offer.motion:
            offer.act.params.update(opening_questions(context.state, offer.motion))
    shown = offers[0].act
    motion = offers[0].motion
    others = [*(offer.act for offer in offers[1:]), *others]
    if motion is None:
        return NextStep(act=shown, blocked=None, others=others)
    return checked_step(context, shown, others, lambda: require_ready_to_vote(context, motion))


def _floor_acts(state: State) -> list[Act]:
    if state.floor is not None:
        return [make_act("end_floor", "end-floor")]
    if first := next(filter(state.can_speak, state.queue), None):
        return [make_act("give_floor", "give-floor", {"person": first}, name=state.name(first))]
    return []


def _other(context: CommandContext) -> NextStep:
    state = context.state
    member = state.members[context.actor]
    take = _if_lawful(context, make_act("take_chair", "take-chair", name=state.name(state.chair)))
    # The session secretary's, once nobody entitled to the chair has been here long enough.
    end = _if_lawful(context, _end_leaderless(state))
    others = [*take, *end]
    may_check_in = state.roll_seq > 0 and (not member.checked_in or member.checked_in_by_telephone)
    if may_check_in and not member.is_excluded:
        return NextStep(act=make_act("check_in", "check-in"), blocked=None, others=others)
    motion = state.pending
    if motion is not None and motion.base and context.actor in motion.base:
        if motion.stage is MotionStage.OPEN and motion.slip is None:
            code = "cast_ballot" if motion.cast_of(context.actor) is None else "change_ballot"
            shown = make_act(code, "cast-ballot", {"motion": motion.id})
            return NextStep(act=shown, blocked=None, others=others)
        if secret_ballots.may_mark(context):
            code = "change_slip" if motion.has_voted(context.actor) else "mark_slip"
            shown = make_act(code, "show-slip", {"motion": motion.id})
            return NextStep(act=shown, blocked=None, others=others)
        in_room = motion.on_paper and motion.stage is MotionStage.OPEN
        uncounted = motion.box is not None and motion.counting.sheet is None
        waits = waiting_for("paper" if in_room else "count" if uncounted else "announcement")
        return NextStep(act=None, blocked=waits, others=others)
    if end:
        return NextStep(act=end[0], blocked=None, others=take)
    return NextStep(act=None, blocked=_what_for(state), others=others)


def _end_leaderless(state: State) -> Act:
    if not closes_without_chair(state):
        return make_act("end_leaderless", "end-leaderless")
    # A close logs no reason, so none is asked for.
    body = {"reason": say("session.leaderless.reason")}
    return make_act("close_leaderless", "end-leaderless", body)


def _if_lawful(context: CommandContext, shown: Act) -> list[Act]:
    try:
        check_preconditions(LAWS[shown.command], context)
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


def draft_offers(state: State) -> list[Offer]:
    """Returns the chair's next action on the current draft, then alternatives; may be empty."""
    draft = state.draft_of(state.current)
    if draft is None or draft.adopted_by is not None:
        return []
    waiting = matters.next_to_put(state)
    if waiting and _goes_first(waiting, draft):
        return []
    if draft.open_amendments:
        return _about_amendment(state, draft, draft.open_amendments[0])
    if draft.rejected == draft.current.number:
        return []
    motion = draft_votes.whole_motion(state, draft)
    version = draft.current.number
    body = {"item": draft.item, "version": version}
    put = Act(code="put_draft", command="put-draft", body=body, params={"version": version})
    # On paper the press only proposes it; the steps of a paper ballot follow.
    others = [*editing_acts(state), *_secret_acts(state, motion, put)]
    return [Offer(put, None if motion.slip else motion), *map(Offer, others)]


def _secret_acts(state: State, motion: Motion, put: Act) -> list[Act]:
    """Offers a secret vote on the draft, as the usual action opens a public vote at once."""
    if motion.slip or not _secret_possible(state, motion):
        return []
    act = make_act("secret_draft", "put-draft", {**put.body, "open": False}, **put.params)
    act.then.append(matter_act(state, Purpose.SECRET, of=motion.id))
    return [act]


def _secret_possible(state: State, motion: Motion) -> bool:
    """Whether this motion could be voted in secret, on devices or on paper."""
    try:
        matters.require_in_order(state, Matter(Purpose.BOARD))
    except Unlawful:
        return False
    on_paper = secret_ballots.paper_possible(state, replace(motion, slip=Slip("question")))
    return on_paper or motions.devices_allowed(state, motion.kind, motion.item)


def _goes_first(waiting: Motion, draft: Draft) -> bool:
    """Whether a waiting motion takes precedence over the draft's own next action.

    A void vote on an amendment or a part is not suggested again.
    """
    if waiting.draft is None:
        return True
    if waiting.draft.whole:
        return not draft.open_amendments
    return waiting.stage is MotionStage.PROPOSED


def editing_acts(state: State) -> list[Act]:
    draft = state.draft_of(state.current)
    if draft is None or draft.adopted_by is not None:
        return []
    return [Act(code="edit_draft", command="edit-draft", body={"item": draft.item}, params={})]


def _about_amendment(state: State, draft: Draft, amendment: DraftAmendment) -> list[Offer]:
    def act(command: str) -> Act:
        params: dict[str, str | int | None] = {
            "name": state.name(amendment.person),
            "place": place_at(amendment.position, whole=not amendment.new),
            "count": len(draft.open_amendments),
        }
        body = {"amendment": amendment.id}
        return Act(code=command.replace("-", "_"), command=command, body=body, params=params)

    set_aside = Offer(act("set-aside-amendment"))
    try:
        motion = draft_votes.amendment_motion(state, draft, amendment)
    except Unlawful:  # its part has changed meanwhile
        return [set_aside, *map(Offer, editing_acts(state))]
    put = Offer(act("put-amendment"), None if motion.slip else motion)
    try:
        require_revisable(draft, draft.amended(amendment))
    except Unlawful:  # only a vote can bring it in
        return [put, set_aside]
    return [Offer(act("take-amendment")), set_aside, put]
