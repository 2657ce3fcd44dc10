"""Applies motion and ballot events to the session's state."""

from typing import Any

from server.base.times import from_text
from server.session.log import events
from server.session.log.attendance import tally_of
from server.session.log.box_state import BoxStage, PaperCountProgress
from server.session.log.copying import replace
from server.session.log.decided import paper_result, voters_now
from server.session.log.events import LoggedEvent
from server.session.log.fold_drafts import with_vote_result
from server.session.log.state import CastChoice, Motion, MotionStage, State
from voting.ballot import Ballot, Choice
from voting.decision import BallotForm, DecisionKind, decision_rule
from voting.electorate import Base, Exclusion
from voting.matter import Matter, Purpose
from voting.paper import CONFIRMATIONS, Slip


def apply_vote_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies a motion or vote event to the state; returns None for any other event."""
    match logged.event:
        case events.MotionProposed():
            return _add_motion(state, logged.event)
        case events.VoteOpened():
            return _open_vote(state, logged.event, logged)
        case events.VoteExtended(motion, closes_at):
            return _update_motion(state, motion, closes_at=from_text(closes_at))
        case events.BallotCast(ballot):
            return _cast(state, Ballot.from_statement(ballot), logged)
        case events.HandEntered(motion, person, choice):
            previous_hand = state.motions[motion].hands.get(person)
            by_chair = logged.actor == state.chair
            hand = CastChoice(
                choice=Choice(choice),
                at=logged.time,
                seq=logged.seq,
                ballot_hash=None,
                changed=previous_hand is not None,
                by_chair=by_chair,
                teller=None if by_chair or logged.actor == state.secretary else logged.actor,
            )
            return _update_motion(
                state, motion, hands={**state.motions[motion].hands, person: hand}
            )
        case events.HandStruck(motion, person):
            hands = {p: hand for p, hand in state.motions[motion].hands.items() if p != person}
            return _update_motion(state, motion, hands=hands)
        case events.VoteClosed(motion):
            closed_state = _update_motion(
                state, motion, stage=MotionStage.CLOSED, closed_at=logged.time
            )
            return _asking_recorder(_with_voters(closed_state, motion), logged)
        case events.ObjectionRaised(motion, person, text):
            objections = (*state.motions[motion].objections, (person, text))
            return replace(_update_motion(state, motion, objections=objections), minutes_stale=True)
        case events.VoteAnnounced(motion):
            result = tally_of(state.motions[motion])
            state = _update_motion(
                state, motion, stage=MotionStage.ANNOUNCED, result=result, announced_at=logged.time
            )
            state = with_vote_result(state, motion)
            return (
                _carry_out_procedure(state, state.motions[motion].matter)
                if result.passed
                else state
            )
        case events.VoteVoided(motion, reason):
            box = state.motions[motion].box
            box = box and replace(box, marking=frozenset())
            return _update_motion(
                state, motion, stage=MotionStage.VOID, void_reason=reason, box=box
            )
        case _:
            return _apply_paper_event(state, logged)


def _apply_paper_event(state: State, logged: LoggedEvent) -> State | None:
    confirmation_reset = {"changed_seq": logged.seq, "confirmed": {}}
    match logged.event:
        case events.CountEntered(motion, sheet):
            return _update_counting(state, motion, sheet=sheet, **confirmation_reset)
        case events.SheetPhotographed(motion, photo):
            photo_count = state.motions[motion].counting.photos + 1
            return _update_counting(
                state,
                motion,
                photo=photo,
                photo_seq=logged.seq,
                photos=photo_count,
                **confirmation_reset,
            )
        case events.CountConfirmed(motion, person, statement):
            return _confirm_count(state, motion, person, statement["device"])
        case events.CountAnnounced(motion):
            result = paper_result(state, state.motions[motion])
            state = _update_motion(
                state, motion, stage=MotionStage.ANNOUNCED, result=result, announced_at=logged.time
            )
            return with_vote_result(state, motion)
        case _:
            return None


def _confirm_count(state: State, motion: str, person: str, device: str) -> State:
    counting = state.motions[motion].counting
    confirmations = {**counting.confirmed, person: device}
    shown_sheets = counting.shown
    if (
        len(confirmations) >= CONFIRMATIONS
        and counting.sheet
        and counting.sheet not in shown_sheets
    ):
        shown_sheets = (*shown_sheets, counting.sheet)
    return _update_counting(state, motion, confirmed=confirmations, shown=shown_sheets)


def _update_counting(state: State, motion: str, **change: Any) -> State:
    return _update_motion(state, motion, counting=replace(state.motions[motion].counting, **change))


def _with_voters(state: State, motion_id: str) -> State:
    motion = state.motions[motion_id]
    if motion.slip is None:
        return state
    voters = motion.counting.voters.union(voters_now(state, motion))
    return _update_counting(state, motion_id, voters=voters)


def _carry_out_procedure(state: State, procedure: Matter | None) -> State:
    """Applies a passed procedural motion to its target: secrecy, a nomination or a withdrawal."""
    if procedure is None or procedure.of is None:
        return state
    target_matter = state.motions[procedure.of].matter
    match procedure.purpose:
        case Purpose.SECRET:
            return _update_motion(state, procedure.of, slip=Slip("question"))
        case Purpose.NOMINATE if target_matter:
            target_matter = replace(target_matter, names=(*target_matter.names, *procedure.names))
        case Purpose.WITHDRAW if target_matter:
            target_matter = replace(
                target_matter,
                names=tuple(p for p in target_matter.names if p not in procedure.names),
            )
        case _:
            return state
    # A ballot box's key is made for one list of names, so a changed list discards the box.
    return _update_motion(
        state, procedure.of, matter=target_matter, slip=target_matter.slip, box=None
    )


def _update_motion(state: State, motion: str, **change: Any) -> State:
    return replace(
        state, motions={**state.motions, motion: replace(state.motions[motion], **change)}
    )


def proposed_motion(state: State, event: events.MotionProposed) -> Motion:
    rule = decision_rule(DecisionKind(event.decision), state.rules)
    motion = Motion(
        id=event.motion,
        item=event.item,
        text=event.text,
        hash=event.hash,
        rule=rule,
        attempt=event.attempt,
    )
    # A question that was to be decided by secret ballot stays secret when it is put again.
    was_secret = any(
        earlier_motion.slip and _is_same_question(earlier_motion, event)
        for earlier_motion in state.motions_on(event.item)
    )
    slip = None
    if was_secret or rule.ballot is BallotForm.SECRET:
        slip = event.matter.slip if event.matter else Slip("question")
    motion = replace(motion, matter=event.matter, draft=event.draft)
    return replace(motion, slip=slip, why_ordinary=event.why_ordinary)


def _is_same_question(earlier_motion: Motion, event: events.MotionProposed) -> bool:
    """Whether two motions ask the same question, ignoring the draft's version."""
    if earlier_motion.draft and event.draft:
        return (
            replace(earlier_motion.draft, version=event.draft.version, hash=event.draft.hash)
            == event.draft
        )
    return earlier_motion.hash == event.hash


def _add_motion(state: State, event: events.MotionProposed) -> State:
    motion = proposed_motion(state, event)
    if event.repeats is not None:
        state = _update_motion(state, event.repeats, repeated_by=event.motion)
    return replace(state, motions={**state.motions, event.motion: motion})


def _open_vote(state: State, event: events.VoteOpened, logged: LoggedEvent) -> State:
    exclusions = tuple((person, Exclusion(reason)) for person, reason in event.excluded)
    box = state.motions[event.motion].box if event.box else None
    opened_state = _update_motion(
        state,
        event.motion,
        stage=MotionStage.OPEN,
        base=Base(event.base, exclusions, event.if_voting),
        opened_at=logged.time,
        opened_seq=logged.seq,
        closes_at=from_text(event.closes_at),
        counting=PaperCountProgress(board=event.board),
        why_ordinary=event.why_ordinary or state.motions[event.motion].why_ordinary,
        unheard=state.queue if state.rules.flag("vote.hears_queue") else (),
        why_unheard=event.why_unheard,
        box=box and replace(box, stage=BoxStage.OPEN),
    )
    return _asking_recorder(_with_voters(opened_state, event.motion), logged)


def _asking_recorder(state: State, logged: LoggedEvent) -> State:
    recorder = replace(state.recorder, nonce=logged.hash[:16], nonce_answered=False)
    return replace(state, recorder=recorder)


def _cast(state: State, ballot: Ballot, logged: LoggedEvent) -> State:
    motion = state.motions[ballot.motion]
    changed = motion.cast_of(ballot.member) is not None
    cast = CastChoice(
        choice=Choice(ballot.choice),
        at=logged.time,
        seq=logged.seq,
        ballot_hash=ballot.ballot_hash,
        changed=changed,
    )
    motion = replace(motion, ballots={**motion.ballots, ballot.member: cast})
    motions = {**state.motions, motion.id: motion}
    return replace(state, motions=motions, ledger=state.ledger.with_ballot(ballot))
