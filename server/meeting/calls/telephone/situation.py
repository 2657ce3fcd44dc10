"""What a session's state means for one telephone call."""

from dataclasses import dataclass
from typing import Literal

from server.session.law import telephone
from server.session.log.stages import Stage
from server.session.log.state import MotionStage, State


@dataclass(frozen=True, slots=True)
class Situation:
    place: Literal["waiting", "admitted", "held"]  # also the code of its prompt
    vouched: bool = False
    muted: bool = True
    hand: bool = False
    floor: bool = False
    motion: str = ""  # the open vote in which the caller has a ballot
    voted: bool = False
    secret_vote: bool = False  # the reason for a hold
    recess: bool = False


def situation_of(state: State, person: str, call_id: str, unmuted_seq: int) -> Situation | None:
    """Returns None once the call is over. `unmuted_seq` is as in the code's row."""
    call = telephone.call_of(state, person, call_id)
    if call is None:
        return None
    vote = state.pending if state.pending and state.pending.stage is MotionStage.OPEN else None
    secret = vote is not None and vote.slip is not None
    if not call.in_room:
        told = secret and call.identified
        return Situation("held" if call.stage == "held" else "waiting", secret_vote=told)
    # Not `call.counts`: a short interruption must not be announced as the vote's end.
    votes = call.identified and vote and not secret and vote.base and person in vote.base
    recess = state.stage is Stage.RECESS
    return Situation(
        "admitted",
        vouched=call.identified,
        muted=recess or not unmuted_seq or unmuted_seq < _last_mute_seq(state, person),
        hand=person in state.queue,
        floor=state.floor is not None and state.floor.person == person,
        motion=vote.id if vote and votes else "",
        voted=vote is not None and vote.cast_of(person) is not None,
        recess=recess,
    )


def _last_mute_seq(state: State, person: str) -> int:
    seq = max(state.recess_seq, state.muted.get((person, "microphone"), 0))
    if state.all_muted and person not in state.all_muted[1].spared:
        return max(seq, state.all_muted[0])
    return seq
