"""Session commands to propose motions and to open, cast, close and announce votes."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from server.base.times import to_text
from server.session.law import drafts, matters, motions, paper_ballots, recording, secret_ballots
from server.session.law.agenda import proposal
from server.session.law.context import (
    CommandContext,
    Events,
    item_of,
    motion_of,
    present_member,
    require_no_pending_vote,
)
from server.session.law.devices import require_not_revoked
from server.session.law.refusal import Unlawful
from server.session.law.requests import (
    CastBallot,
    CloseVote,
    EnterHand,
    ExtendVote,
    MotionCommand,
    Objection,
    OpenVote,
    ProposeMotion,
    VoidVote,
    VoteOpening,
)
from server.session.law.sites import require_link, require_may_enter_hand
from server.session.law.standing import require_enough_members
from server.session.log import events
from server.session.log.attendance import (
    base_now,
    in_room_without_device,
    not_voted_and_dropped,
    present,
    quorum_now,
    tally_of,
)
from server.session.log.decided import voters_now
from server.session.log.state import Motion, MotionStage, Place, State
from server.session.record.missing_ballots import kept_from_voting
from voting.ballot import Accepted, Ballot, DeviceKey, SignedBallot, accept
from voting.ballot import Motion as OpenedMotion
from voting.decision import DecisionKind
from voting.electorate import Quorum, quorum
from voting.errors import MalformedStatement
from voting.hand import Hand, accept_hand
from voting.signing import PublicKey
from voting.threshold import Threshold


def propose_motion(context: CommandContext[ProposeMotion]) -> Events:
    body = context.body
    state = context.state
    item = item_of(state, body.item)
    if state.current != body.item:
        raise Unlawful("item_not_current", number=item.label)
    require_no_pending_vote(state)
    if body.decision not in set(DecisionKind):
        raise Unlawful("decision_unknown")
    text = body.text.strip()
    if not text:
        raise Unlawful("text_missing")
    kind = DecisionKind(body.decision)
    motions.require_votable(state, kind)
    if motions.needs_names(item.line, kind):
        raise Unlawful("matter_missing")
    override_reason = motions.wording_override_reason(
        motions.wording_warning(state, body.item, text, kind), body.why_ordinary
    )
    return [replace(proposal(state, body.item, text, body.decision), why_ordinary=override_reason)]


def unexplained_wording_warning(state: State, motion: Motion) -> Unlawful | None:
    """Returns a warning on the motion's wording for which the chair has given no reason yet."""
    if motion.matter or motion.why_ordinary:
        return None
    if motion.draft:
        return drafts.wording_warning(state, motion.item, motion.draft)
    return motions.wording_warning(state, motion.item, motion.text, motion.kind)


def open_vote(context: CommandContext[OpenVote]) -> Events:
    motion = motion_of(context.state, context.body.motion)
    if motion.stage is not MotionStage.PROPOSED:
        raise Unlawful("motion_not_proposed")
    if motion.repeated_by:
        raise Unlawful("motion_replaced")
    if _on_devices(context, motion):
        require_openable(context, motion, on_devices=True)
        _require_seen_without_device(context, motion)
    else:
        motion = replace(motion, box=None)
        require_openable(context, motion)
    return [opening(context, motion, motion.id)]


def _on_devices(context: CommandContext[OpenVote], motion: Motion) -> bool:
    body = context.body
    if body.on_devices is not None:
        return body.on_devices
    return motion.slip is not None and secret_ballots.method_for(context.state, motion) == "devices"


def _require_seen_without_device(context: CommandContext[OpenVote], motion: Motion) -> None:
    names = ", ".join(map(context.state.name, secret_ballots.without_device(context.state, motion)))
    if names and not context.body.despite_without_device:
        raise Unlawful("box_without_device", names=names)


def require_openable(context: CommandContext, motion: Motion, on_devices: bool = False) -> None:
    """Raises Unlawful unless a vote on this motion may be opened or repeated now."""
    require_puttable(context.state, motion, context.now, on_devices)
    if on_devices and motion.stage is MotionStage.VOID:
        secret_ballots.request(context.state, motion)
    elif on_devices:
        secret_ballots.require_parts(context, motion)
        secret_ballots.require_ready(context.state, motion)
    elif motion.slip is not None:
        paper_ballots.require_board(context.state, motion)
    recording.require_recording(context)


def require_puttable(state: State, motion: Motion, now: datetime, on_devices: bool) -> None:
    """Checks the preconditions for opening a vote, except counting board and recording."""
    require_no_pending_vote(state)
    number = state.items[motion.item].label
    if state.current != motion.item:
        raise Unlawful("item_not_current", number=number)
    if state.floor is not None:
        raise Unlawful("floor_held", name=state.name(state.floor.person))
    motions.require_votable(state, motion.kind)
    require_enough_members(state)
    count = quorum_now(state, motion.rule.base)
    if not count.can_pass(motion.rule.threshold):
        raise _too_few_present(motion, count)
    if not on_devices:
        _require_enough_voters(state, replace(motion, box=None), count)
    matters.require_settled(state, motion)
    drafts.require_askable(state, motion, now)
    if on_devices:
        secret_ballots.require_allowed(state, motion)
        secret_ballots.require_enough_devices(state, motion)


def _require_enough_voters(state: State, motion: Motion, count: Quorum) -> None:
    if motion.slip is not None and not state.convened.has_room:
        raise Unlawful("paper_needs_room")
    voter_count = len(voters_now(state, motion))
    needed_count = motion.rule.threshold.needed(count.base)
    if voter_count < needed_count:
        raise Unlawful("room_too_few", present=voter_count, base=count.base, needed=needed_count)


def voters_to_confirm_in_room(state: State, motion: Motion) -> list[str]:
    """Returns the names of in-room voters without a device, if the quorum depends on them."""
    base = base_now(state, motion.rule.base)
    deviceless_members = in_room_without_device(state)
    quorum_without_them = quorum(base, set(present(state)) - deviceless_members, state.rules)
    if quorum_without_them.can_pass(motion.rule.threshold):
        return []
    return [state.name(person) for person in base.members if person in deviceless_members]


def _too_few_present(motion: Motion, count: Quorum) -> Unlawful:
    """Builds the error for too few present to reach a vote's majority or minimum attendance."""
    if motion.rule.threshold is Threshold.AT_LEAST_TWO_THIRDS:
        code = "vote_lacks_two_thirds"
        needed_count = count.needed_two_thirds
    else:
        code = "vote_lacks_half"
        needed_count = count.needed_half
    if count.present >= needed_count:
        code = "vote_lacks_floor"
        needed_count = count.floor_needed or 0
    missing_count = needed_count - count.present
    return Unlawful(
        code, missing=missing_count, present=count.present, base=count.base, needed=needed_count
    )


def opening(
    context: CommandContext[VoteOpening], motion: Motion, motion_id: str
) -> events.VoteOpened:
    body = context.body
    # Every client that knows drafts can give a reason, so a missing one counts as empty.
    why_ordinary = (body.why_ordinary or "") if motion.draft else body.why_ordinary
    base = base_now(context.state, motion.rule.base)
    board = paper_ballots.counters(context.state, motion) if motion.on_paper else ()
    exclusions = tuple((person, reason.value) for person, reason in base.excluded)
    voters = voters_now(context.state, motion)
    closes_at = context.now + timedelta(seconds=body.seconds)
    wording_warning = unexplained_wording_warning(context.state, motion)
    wording_reason = motions.wording_override_reason(wording_warning, why_ordinary)
    queue_reason = motions.queue_override_reason(context.state, body.why_unheard)
    return events.VoteOpened(
        motion=motion_id,
        rule_version=motion.rule.rule_version,
        threshold=motion.rule.threshold.value,
        base=base.members,
        excluded=exclusions,
        needed=motion.rule.threshold.needed(base.size),
        present=len(voters),
        closes_at=to_text(closes_at),
        if_voting=base.if_voting,
        slip=motion.slip,
        board=motion.box.board if motion.box else board,
        why_ordinary=wording_reason,
        why_unheard=queue_reason,
        box=motion.box.id if motion.box else None,
    )


def repeat_vote(context: CommandContext[OpenVote]) -> Events:
    body = context.body
    state = context.state
    void_motion = motion_of(state, body.motion)
    if void_motion.stage is not MotionStage.VOID or void_motion.repeated_by is not None:
        raise Unlawful("motion_not_void")
    on_devices = _on_devices(context, void_motion)
    require_openable(context, void_motion, on_devices)
    new_proposal = proposal(
        state,
        void_motion.item,
        void_motion.text,
        void_motion.kind.value,
        void_motion.attempt + 1,
        void_motion.id,
    )
    new_proposal = replace(
        new_proposal, matter=void_motion.matter, why_ordinary=void_motion.why_ordinary
    )
    new_proposal = replace(new_proposal, hash=void_motion.hash, draft=void_motion.draft)
    new_motion = replace(void_motion, id=new_proposal.motion, box=None, boxes_requested=0)
    # This is called for a vote on devices too, because it refuses a request that lacks reasons.
    opening_event = opening(context, new_motion, new_proposal.motion)
    if not on_devices:
        return [new_proposal, opening_event]
    _require_seen_without_device(context, void_motion)
    order = events.OpeningOrder(body.seconds, body.why_ordinary, body.why_unheard)
    return [new_proposal, replace(secret_ballots.request(state, new_motion), opens=order)]


def extend_vote(context: CommandContext[ExtendVote]) -> Events:
    body = context.body
    motion = _open_motion(context.state, body.motion)
    new_deadline = max(context.now, motion.closes_at or context.now) + timedelta(
        seconds=body.seconds
    )
    return [events.VoteExtended(motion.id, to_text(new_deadline))]


def _open_motion(state: State, motion_id: str) -> Motion:
    motion = motion_of(state, motion_id)
    if motion.stage is not MotionStage.OPEN:
        raise Unlawful("vote_not_open")
    return motion


def as_opened(state: State, motion: Motion) -> OpenedMotion:
    """Converts a motion to the form that `voting` checks ballots against. Raises Unlawful."""
    if motion.base is None:
        raise Unlawful("vote_not_open")
    if motion.on_paper:
        raise Unlawful("vote_on_paper")
    return OpenedMotion(
        installation=state.convened.installation,
        session=state.session,
        motion=motion.id,
        motion_hash=motion.hash,
        rule_version=motion.rule.rule_version,
        kind=motion.kind,
        threshold=motion.rule.threshold,
        base=motion.base,
        opened_seq=motion.opened_seq,
        is_open=motion.stage is MotionStage.OPEN,
    )


def _as_opened_by_name(state: State, motion: Motion) -> OpenedMotion:
    opened_motion = as_opened(state, motion)
    if motion.box is not None:
        raise Unlawful("vote_on_devices")
    return opened_motion


def read_ballot(
    state: State, person: str, statement: Mapping[str, Any], signature: str
) -> tuple[SignedBallot, Motion, DeviceKey | None]:
    """Parses a member's signed ballot and returns it with its motion and device key."""
    try:
        ballot = Ballot.from_statement(statement)
    except MalformedStatement:
        raise Unlawful("ballot_malformed") from None
    if ballot.member != person:
        raise Unlawful("ballot_of_another")
    motion = motion_of(state, ballot.motion)
    member = present_member(state, person)
    if member.checked_in_by_telephone:
        raise Unlawful("checked_in_by_telephone")
    certificate = member.certificate(ballot.device)
    require_not_revoked(certificate)
    key = DeviceKey(person, PublicKey(certificate.spki)) if certificate else None
    return SignedBallot(ballot, signature), motion, key


def cast_ballot(context: CommandContext[CastBallot]) -> Events:
    body = context.body
    state = context.state
    signed_ballot, motion, key = read_ballot(
        state, context.actor, body.ballot.model_dump(), body.signature
    )
    verdict = accept(
        signed_ballot, state.ledger, _as_opened_by_name(state, motion), key, context.now
    )
    match verdict:
        case Accepted(repeated=True) if motion.ballots[context.actor].by_telephone:
            raise Unlawful("ballot_superseded")
        case Accepted(repeated=True):
            return []
        case Accepted():
            return [
                events.BallotCast(
                    signed_ballot.ballot.to_statement(), body.signature, verdict.ballot_hash
                )
            ]
        case _:
            raise Unlawful(f"ballot_{verdict.code.value}")


def enter_hand(context: CommandContext[EnterHand]) -> Events:
    body = context.body
    state = context.state
    motion = motion_of(state, body.motion)
    member = present_member(state, body.person)
    require_may_enter_hand(context, body.person)
    if member.place is Place.IN_ROOM:
        require_link(state, body.person)
    in_room = [p for p, m in state.members.items() if m.present and m.place is Place.IN_ROOM]
    opened_motion = _as_opened_by_name(state, motion)
    verdict = accept_hand(body.person, body.choice, state.ledger, opened_motion, in_room)
    if not isinstance(verdict, Hand):
        raise Unlawful(f"hand_{verdict.code.value}", name=state.name(body.person))
    if body.person in motion.ballots:
        raise Unlawful("hand_voted_by_telephone", name=state.name(body.person))
    previous_hand = motion.hands.get(body.person)
    if previous_hand is not None and previous_hand.choice is verdict.choice:
        return []
    return [events.HandEntered(motion.id, body.person, body.choice)]


def close_vote(context: CommandContext[CloseVote]) -> Events:
    body = context.body
    motion = _open_motion(context.state, body.motion)
    if box := motion.box:
        secret_ballots.require_closable(context.state, motion, box)
    if not body.despite_disconnected:
        _require_fair_time(context, motion)
    closing_event = events.VoteClosed(motion.id, not_voted_and_dropped(context.state, motion))
    return (
        [closing_event, events.BoxClosed(motion.id, box.id, box.counted)]
        if box
        else [closing_event]
    )


def _require_fair_time(context: CommandContext, motion: Motion) -> None:
    """Raises Unlawful if a voter has no link, or got it back too recently to have voted."""
    state = context.state
    names = [state.name(row.person) for row in kept_from_voting(state, motion, context.now)]
    if names:
        raise Unlawful("voters_disconnected", count=len(names), names=", ".join(names))


def object_to_vote(context: CommandContext[Objection]) -> Events:
    body = context.body
    motion = motion_of(context.state, body.motion)
    present_member(context.state, context.actor)
    if not motion.pending:
        raise Unlawful("objection_too_late")
    if not body.text.strip():
        raise Unlawful("text_missing")
    return [events.ObjectionRaised(motion.id, context.actor, body.text.strip())]


def announce(context: CommandContext[MotionCommand]) -> Events:
    motion = motion_of(context.state, context.body.motion)
    require_announceable(context, motion)
    if motion.slip is not None:
        announcement = paper_ballots.announcement(context.state, motion)
        return [announcement, *drafts.result_events(context.state, motion, announcement.passed)]
    count = tally_of(motion)
    return [
        events.VoteAnnounced(
            motion=motion.id,
            approve=count.approve,
            disapprove=count.disapprove,
            abstain=count.abstain,
            not_voted=count.not_voted,
            base=count.base,
            needed=count.needed,
            passed=count.passed,
            sentence=count.sentence_vi,
        ),
        *(matters.consequence_events(context.state, motion) if count.passed else ()),
        *drafts.result_events(context.state, motion, count.passed),
    ]


def require_announceable(context: CommandContext, motion: Motion) -> None:
    if motion.stage is MotionStage.OPEN:
        raise Unlawful("vote_not_closed")
    if motion.stage is not MotionStage.CLOSED:
        raise Unlawful("nothing_to_announce")
    if motion.box is not None:
        secret_ballots.require_parts(context, motion)
        secret_ballots.require_counted(context.state, motion.box)
    elif motion.slip is not None:
        paper_ballots.require_confirmed(context.state, motion)
    recording.require_recording(context)


def void_vote(context: CommandContext[VoidVote]) -> Events:
    body = context.body
    motion = motion_of(context.state, body.motion)
    if motion.stage is MotionStage.ANNOUNCED:
        raise Unlawful("vote_already_announced")
    if not motion.pending:
        raise Unlawful("vote_not_open")
    if not body.reason.strip():
        raise Unlawful("reason_missing")
    return [events.VoteVoided(motion.id, body.reason.strip())]
