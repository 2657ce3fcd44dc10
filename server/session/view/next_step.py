"""Computes the next lawful step: the chair's main button, and why it is disabled.

Codes of acts (their titles are in the web's catalogue): open, name_secretary,
start_roll_call, finish_roll_call, approve_agenda, start_item, open_vote, close_vote,
announce, finish_item, conclude, read_minutes, agree_minutes, close, resume, check_in,
cast_ballot, take_chair, end_leaderless, close_leaderless.

As secondary buttons also: propose_motion, extend_vote, void_vote, repeat_vote,
postpone_item, end_floor, give_floor, recess, adjourn, change_ballot, mute_camera,
mute_microphone, abandon.

From sequence.py: review_task, previous_item, skip_conclusion.

From missing_draft.py: state_resolution.

From telephone.py: admit_call, vouch_call, end_call, resume_telephones.

For paper ballots: propose_matter, propose_board, open_paper, repeat_paper, close_paper,
announce_paper, propose_nominate, propose_withdraw, propose_second_round,
propose_secretary.

For encrypted ballots: request_box, rekey_box, open_box, repeat_box, close_box, announce_box,
mark_slip, change_slip.

At an item with a draft resolution: take_amendment, set_aside_amendment, put_amendment,
put_draft, edit_draft, settle_task.
"""

from dataclasses import dataclass, replace
from typing import Any

from server.base.texts import say
from server.base.user_text import shorten
from server.session.law import draft_votes, matters, motions, secret_ballots
from server.session.law.agenda import next_item
from server.session.law.commands import LAWS
from server.session.law.context import CommandContext, check_preconditions
from server.session.law.draft_text import QUOTED_CHARACTERS
from server.session.law.drafts import require_revisable
from server.session.law.latecomers import is_too_late
from server.session.law.leaderless import closes_without_chair
from server.session.law.missing_draft import lacks_its_draft
from server.session.law.refusal import Unlawful
from server.session.log.attendance import headcount
from server.session.log.decided import (
    elected,
    is_item_decided,
    pending_election_round,
    standing_matters,
)
from server.session.log.drafts import Draft, DraftAmendment
from server.session.log.sites import may_state_own_seat
from server.session.log.stages import CALLED, COUNTED, ENDED, Stage
from server.session.log.state import Item, ItemStage, Motion, MotionStage, State
from server.session.minutes.minutes import must_read_again
from server.session.minutes.phrases import amendment_place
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

# At most this many postponed items get a secondary button. The agenda lists them all.
MAX_OFFERED = 3


def next_step(context: CommandContext) -> NextStep:
    """Returns the chair's next action, or what another member may do or must wait for."""
    state = context.state
    if state.stage in ENDED:
        return NextStep(act=None, blocked=None, others=[])
    if context.actor == state.chair:
        step = _chair_step(context)
        successor = (
            [make_act("name_secretary", "name-secretary")] if _needs_new_secretary(state) else []
        )
        other_acts = [*step.others, *successor, *_ways_out(state), *_own_seat(context)]
        return step.model_copy(update={"others": other_acts})
    return _member_step(context)


def _own_seat(context: CommandContext) -> list[Act]:
    """Offers a check-in in the room beside the one online, so that the person says which holds."""
    state = context.state
    is_due = state.stage in COUNTED and not state.members[context.actor].checked_in
    if not is_due or not may_state_own_seat(state, context.actor):
        return []
    act = make_act("check_in_to_room", "check-in", {"in_room": True})
    if any(site.teller == context.actor for site in state.sites.values()):
        # A teller's page puts their site first, and takes both buttons' labels from here.
        act.params.update(site=say("session.seat.site"), online=say("session.seat.online"))
    return [act]


def _ways_out(state: State) -> list[Act]:
    """Offers to end a session that lacks the quorum to approve its minutes."""
    if state.stage not in (Stage.CONCLUDING, Stage.MINUTES) or headcount(state, state.time).quorate:
        return []
    if state.minutes_agreed and not must_read_again(state):
        return []
    return [make_act("adjourn", "adjourn"), make_act("abandon", "abandon")]


def _needs_new_secretary(state: State) -> bool:
    """Whether the minute-taker must be replaced: absent, or offline when they are needed."""
    writer = state.member(state.secretary or "")
    vouch_due = state.roll_seq and any(not call.identified for call in state.calls.values())
    if vouch_due and not (writer and writer.connected):
        return True
    are_minutes_final = state.minutes_agreed and not must_read_again(state)
    if state.stage not in CALLED or are_minutes_final:
        return False
    if writer is None or writer.only_on_telephone:
        return True
    is_writer_needed = state.stage in (Stage.CONCLUDING, Stage.MINUTES)
    return not (writer.present if is_writer_needed else writer.checked_in)


def waiting_for(code: str, **params: str | int) -> Refusal:
    """Builds the message that tells a member what they are waiting for."""
    return Refusal(
        code=f"waiting_{code}",
        reason=say(f"session.waiting.{code}", **params),
        arithmetic="",
        remedy="",
    )


def _simple_step(
    context: CommandContext, code: str, command: str, *other_acts: Act, **body: Any
) -> NextStep:
    main_act = make_act(code, command, body)
    return checked_step(
        context, main_act, list(other_acts), lambda: check_preconditions(LAWS[command], context)
    )


def _chair_step(context: CommandContext) -> NextStep:
    state = context.state
    match state.stage:
        case Stage.CONVENED | Stage.WAITING:
            return _simple_step(context, "open", "open")
        case Stage.OPEN if state.secretary is None:
            return _simple_step(context, "name_secretary", "name-secretary")
        case Stage.OPEN:
            return _simple_step(context, "start_roll_call", "start-roll-call")
        case Stage.ROLL_CALL:
            return _simple_step(
                context, "finish_roll_call", "finish-roll-call", make_act("adjourn", "adjourn")
            )
        case Stage.AGENDA:
            return _simple_step(
                context, "approve_agenda", "approve-agenda", make_act("adjourn", "adjourn")
            )
        case Stage.ITEMS:
            return _item_step(context)
        case Stage.CONCLUDING:
            return _simple_step(context, "read_minutes", "read-minutes")
        case Stage.MINUTES:
            return _minutes_step(context)
        case Stage.RECESS:
            return _simple_step(context, "resume", "resume")
        case _:
            return NextStep(act=None, blocked=None, others=[])


def _minutes_step(context: CommandContext) -> NextStep:
    state = context.state
    if must_read_again(state):
        return _simple_step(context, "read_minutes", "read-minutes")
    if not state.minutes_agreed:
        return _simple_step(
            context, "agree_minutes", "agree-minutes", minutes_hash=state.minutes_hash
        )
    return _simple_step(context, "close", "close")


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
        context,
        _start_item_act(item),
        [recess],
        lambda: check_preconditions(LAWS["start-item"], context),
    )


def _last_step(context: CommandContext, recess: Act) -> NextStep:
    """Offers to conclude the session, naming any postponed items that remain."""
    postponed_items = [
        item for item in context.state.items.values() if item.stage is ItemStage.POSTPONED
    ]
    step = _simple_step(
        context,
        "conclude",
        "conclude",
        *map(_start_item_act, postponed_items[:MAX_OFFERED]),
        recess,
    )
    if step.act is not None and postponed_items:
        step.act.params["postponed"] = ", ".join(str(item.label) for item in postponed_items)
    return step


def _start_item_act(item: Item) -> Act:
    return make_act("start_item", "start-item", {"item": item.line.id}, number=item.label)


def _current_step(context: CommandContext, item: Item) -> NextStep:
    state = context.state
    line = item.line
    is_vote_due = line.kind == "vote" and not is_item_decided(state, line.id)
    postpone_act = make_act("postpone_item", "postpone-item", {"item": line.id}, number=item.label)
    other_acts = [*_floor_acts(state), postpone_act]
    finish_act = make_act("finish_item", "finish-item", {"item": line.id}, number=item.label)
    if offers := draft_offers(state):
        return _draft_step(
            context, offers, other_acts if is_vote_due else [*other_acts, finish_act]
        )
    other_acts = [*editing_acts(state), *other_acts]
    motion = matters.next_to_put(state)
    if motion and (is_vote_due or not lacks_its_draft(state, motion)):
        must_vote = is_vote_due or pending_election_round(state, line.id)
        return vote_step(context, motion, other_acts if must_vote else [*other_acts, finish_act])
    if inconclusive_vote := matters.round_to_ask(state):
        main_act = matter_act(state, Purpose.SECOND_ROUND, of=inconclusive_vote.id)
        return NextStep(act=main_act, blocked=None, others=[*other_acts, finish_act])
    if motions.needs_names(line, line.decision):
        main_act = make_act("propose_matter", "propose-matter", {"item": line.id})
        if is_vote_due:
            return NextStep(act=main_act, blocked=None, others=other_acts)
        other_acts.insert(0, main_act)
    if not is_vote_due and _must_elect_secretary(state):
        main_act = matter_act(state, Purpose.SECRETARY)
        return NextStep(
            act=main_act, blocked=None, others=[*_floor_acts(state), postpone_act, finish_act]
        )
    if is_vote_due:
        main_act = make_act(
            "propose_motion",
            "propose-motion",
            {"item": line.id, "text": line.motion or line.title, "decision": line.decision},
            number=item.label,
        )
        return checked_step(
            context,
            main_act,
            other_acts,
            lambda: check_preconditions(LAWS["propose-motion"], context),
        )
    return NextStep(act=finish_act, blocked=None, others=other_acts)


def _must_elect_secretary(state: State) -> bool:
    """Whether a congress has elected its committee and must now elect the cell's secretary."""
    open_election_items = [
        item.line.id
        for item in state.items.values()
        if item.line.decision == KINDS[Purpose.SECRETARY] and item.stage is not ItemStage.DONE
    ]
    if state.convened.kind != "congress" or open_election_items != [state.current]:
        return False
    was_election_held = any(
        motion.result for motion, _ in standing_matters(state, Purpose.SECRETARY)
    )
    return bool(elected(state, Purpose.COMMITTEE)) and not was_election_held


@dataclass(frozen=True, slots=True)
class Offer:
    """An action offered to the chair, and the motion whose vote it would open."""

    act: Act
    motion: Motion | None = None


def _draft_step(context: CommandContext, offers: list[Offer], other_acts: list[Act]) -> NextStep:
    for offer in offers:
        if offer.motion:
            offer.act.params.update(opening_questions(context.state, offer.motion))
    main_act = offers[0].act
    motion = offers[0].motion
    other_acts = [*(offer.act for offer in offers[1:]), *other_acts]
    if motion is None:
        return NextStep(act=main_act, blocked=None, others=other_acts)
    return checked_step(
        context, main_act, other_acts, lambda: require_ready_to_vote(context, motion)
    )


def _floor_acts(state: State) -> list[Act]:
    if state.floor is not None:
        return [make_act("end_floor", "end-floor")]
    if next_speaker := next(filter(state.can_speak, state.queue), None):
        return [
            make_act(
                "give_floor", "give-floor", {"person": next_speaker}, name=state.name(next_speaker)
            )
        ]
    return []


def _member_step(context: CommandContext) -> NextStep:
    state = context.state
    member = state.members[context.actor]
    take_chair_acts = _if_lawful(
        context, make_act("take_chair", "take-chair", name=state.name(state.chair))
    )
    # The session secretary may end the session once it has been without a chair for long enough.
    ending_acts = _if_lawful(context, _end_leaderless(state))
    other_acts = [*take_chair_acts, *ending_acts]
    if is_too_late(state, context.actor):
        return NextStep(act=None, blocked=waiting_for("too_late"), others=other_acts)
    may_check_in = state.roll_seq > 0 and (not member.checked_in or member.checked_in_by_telephone)
    if may_check_in and not member.is_excluded:
        other_acts += _own_seat(context)
        return NextStep(act=make_act("check_in", "check-in"), blocked=None, others=other_acts)
    motion = state.pending
    if motion is not None and motion.base and context.actor in motion.base:
        return _voter_step(context, motion, other_acts)
    if ending_acts:
        return NextStep(act=ending_acts[0], blocked=None, others=take_chair_acts)
    return NextStep(act=None, blocked=_waiting_message(state), others=other_acts)


def _voter_step(context: CommandContext, motion: Motion, other_acts: list[Act]) -> NextStep:
    """Returns a voter's step during a pending vote: to cast a ballot, or to wait."""
    if motion.stage is MotionStage.OPEN and motion.slip is None:
        code = "cast_ballot" if motion.cast_of(context.actor) is None else "change_ballot"
        ballot_act = make_act(code, "cast-ballot", {"motion": motion.id})
        return NextStep(act=ballot_act, blocked=None, others=other_acts)
    if secret_ballots.may_mark(context):
        code = "change_slip" if motion.has_voted(context.actor) else "mark_slip"
        ballot_act = make_act(code, "show-slip", {"motion": motion.id})
        return NextStep(act=ballot_act, blocked=None, others=other_acts)
    if motion.on_paper and motion.stage is MotionStage.OPEN:
        message = waiting_for("paper")
    elif motion.box is not None and motion.counting.sheet is None:
        message = waiting_for("count")
    else:
        message = waiting_for("announcement")
    return NextStep(act=None, blocked=message, others=other_acts)


def _end_leaderless(state: State) -> Act:
    if not closes_without_chair(state):
        return make_act("end_leaderless", "end-leaderless")
    # A close logs no reason, so none is asked for.
    body = {"reason": say("session.leaderless.reason")}
    return make_act("close_leaderless", "end-leaderless", body)


def _if_lawful(context: CommandContext, act: Act) -> list[Act]:
    try:
        check_preconditions(LAWS[act.command], context)
    except Unlawful:
        return []
    return [act]


def _waiting_message(state: State) -> Refusal | None:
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
    waiting_motion = matters.next_to_put(state)
    if waiting_motion and _goes_first(waiting_motion, draft):
        return []
    if draft.open_amendments:
        return _amendment_offers(state, draft, draft.open_amendments[0])
    if draft.rejected == draft.current.number:
        return []
    if task := next((task for task in draft.current.text.tasks if task.unsettled), None):
        words = shorten(draft.current.text.words_of(task), QUOTED_CHARACTERS)
        return [Offer(make_act("settle_task", "edit-draft", {"item": draft.item}, words=words))]
    motion = draft_votes.whole_motion(state, draft)
    version = draft.current.number
    body = {"item": draft.item, "version": version}
    put_act = Act(code="put_draft", command="put-draft", body=body, params={"version": version})
    # For a secret vote the button only proposes the motion, and later steps open the vote.
    other_acts = [*editing_acts(state), *_secret_acts(state, motion, put_act)]
    return [Offer(put_act, None if motion.slip else motion), *map(Offer, other_acts)]


def _secret_acts(state: State, motion: Motion, put_act: Act) -> list[Act]:
    """Offers a secret vote on the draft, as the usual action opens a public vote at once."""
    if motion.slip or not _is_secret_ballot_possible(state, motion):
        return []
    act = make_act("secret_draft", "put-draft", {**put_act.body, "open": False}, **put_act.params)
    act.then.append(matter_act(state, Purpose.SECRET, of=motion.id))
    return [act]


def _is_secret_ballot_possible(state: State, motion: Motion) -> bool:
    """Whether this motion could be voted in secret, on devices or on paper."""
    try:
        matters.require_in_order(state, Matter(Purpose.BOARD))
    except Unlawful:
        return False
    on_paper = secret_ballots.is_paper_possible(state, replace(motion, slip=Slip("question")))
    return on_paper or motions.devices_allowed(state, motion.kind, motion.item)


def _goes_first(waiting_motion: Motion, draft: Draft) -> bool:
    """Whether a waiting motion takes precedence over the draft's own next action.

    A void vote on an amendment or a part is not suggested again.
    """
    if waiting_motion.draft is None:
        return True
    if waiting_motion.draft.whole:
        return not draft.open_amendments
    return waiting_motion.stage is MotionStage.PROPOSED


def editing_acts(state: State) -> list[Act]:
    draft = state.draft_of(state.current)
    if draft is None or draft.adopted_by is not None:
        return []
    return [Act(code="edit_draft", command="edit-draft", body={"item": draft.item}, params={})]


def _amendment_offers(state: State, draft: Draft, amendment: DraftAmendment) -> list[Offer]:
    def act(command: str) -> Act:
        params: dict[str, str | int | None] = {
            "name": state.name(amendment.person),
            "place": amendment_place(draft, amendment),
            "count": len(draft.open_amendments),
        }
        body = {"amendment": amendment.id}
        return Act(code=command.replace("-", "_"), command=command, body=body, params=params)

    set_aside_offer = Offer(act("set-aside-amendment"))
    try:
        motion = draft_votes.amendment_motion(state, draft, amendment)
    except Unlawful:  # its part has changed meanwhile
        return [set_aside_offer, *map(Offer, editing_acts(state))]
    put_offer = Offer(act("put-amendment"), None if motion.slip else motion)
    try:
        require_revisable(draft, draft.amended(amendment))
    except Unlawful:  # the chair may not accept it without a vote
        return [put_offer, set_aside_offer]
    return [Offer(act("take-amendment")), set_aside_offer, put_offer]
