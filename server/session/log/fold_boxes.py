"""Applies the log events of an encrypted vote to the session's state."""

from typing import Any

from server.session.log import events
from server.session.log.box_state import Box, BoxStage, CastInBox
from server.session.log.copying import replace
from server.session.log.decided import board_of
from server.session.log.events import LoggedEvent
from server.session.log.state import State
from voting.ballot import Ballot


def apply_box_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies a ballot box event to the state; returns None for any other event."""
    match logged.event:
        case events.BoxRequested(motion, name, attempt, _, slip, board, threshold, opens):
            box = Box(
                id=name,
                attempt=attempt,
                slip=slip,
                board=board,
                threshold=threshold,
                requested_seq=logged.seq,
                requested_at=logged.time,
                requested_by=logged.actor,
                elected_board=board_of(state),
                opens=opens,
            )
            return _motion(state, motion, box=box, boxes_requested=attempt)
        case events.BoxKeyed(motion, _, election, trustees):
            key = {"election": election, "trustees": trustees, "keyed_seq": logged.seq}
            return _change_box(state, motion, stage=BoxStage.READY, **key)
        case events.SlipShown(motion, person):
            box = _box(state, motion)
            marking = box.marking | {person}
            paused = box.paused | {person}
            return _change_box(state, motion, marking=marking, paused=paused)
        case events.SlipHidden(motion, person):
            return _change_box(state, motion, marking=_box(state, motion).marking - {person})
        case events.BoxBallot():
            return _cast_encrypted(state, logged.event, logged)
        case events.BoxClosed(motion):
            return _change_box(state, motion, stage=BoxStage.CLOSED, marking=frozenset())
        case events.BoxShare(motion, _, trustee) as share:
            box = _box(state, motion)
            box = replace(box, shares={**box.shares, trustee: share})
            stage = BoxStage.COUNTING if len(box.opened_by) >= box.threshold else box.stage
            return _motion(state, motion, box=replace(box, stage=stage))
        case events.BoxCounted(motion, sheet=sheet):
            counting = replace(state.motions[motion].counting, sheet=sheet, shown=(sheet,))
            return _motion(
                _change_box(state, motion, stage=BoxStage.COUNTED), motion, counting=counting
            )
        case _:
            return None


def _cast_encrypted(state: State, event: events.BoxBallot, logged: LoggedEvent) -> State:
    ballot = Ballot.from_statement(event.ballot)
    box = _box(state, event.motion)
    person = ballot.member
    ballots = dict(box.ballots)
    before = ballots.pop(person, None)
    number = before.number + 1 if before else 1
    ballots[person] = CastInBox(
        ballot=ballot.choice,
        statement=ballot.ballot_hash,
        seq=logged.seq,
        at=logged.time,
        number=number,
    )
    box = replace(box, ballots=ballots, credentials={event.credential: person, **box.credentials})
    counting = state.motions[event.motion].counting
    counting = replace(counting, voters=counting.voters | {person})
    state = _motion(state, event.motion, box=box, counting=counting)
    return replace(state, ledger=state.ledger.with_ballot(ballot))


def _box(state: State, motion: str) -> Box:
    box = state.motions[motion].box
    if box is None:
        raise KeyError(f"{motion} has no box")
    return box


def _change_box(state: State, motion: str, **change: Any) -> State:
    return _motion(state, motion, box=replace(_box(state, motion), **change))


def _motion(state: State, motion: str, **change: Any) -> State:
    changed = replace(state.motions[motion], **change)
    return replace(state, motions={**state.motions, motion: changed})
