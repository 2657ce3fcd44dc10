"""Rules for when a secret vote may use encrypted ballots, request its key, open and close."""

from dataclasses import replace
from typing import Literal

from server.session.law import matters
from server.session.law.context import (
    CommandContext,
    Events,
    ExternalFacts,
    motion_of,
    present_member,
    require_no_pending_vote,
)
from server.session.law.motions import devices_allowed, require_votable
from server.session.law.paper_ballots import barred_from_counting
from server.session.law.refusal import Unlawful
from server.session.law.requests import MotionCommand, RequestBox
from server.session.log.attendance import base_now
from server.session.log.box_state import Box, BoxStage
from server.session.log.decided import board_of, voters_now, with_device
from server.session.log.events import BoxRequested, SlipHidden, SlipShown
from server.session.log.state import Motion, MotionStage, State
from voting import belenios
from voting.box_limits import fewest_ballots, most_voters
from voting.electorate import Base
from voting.paper import CONFIRMATIONS

MAX_TRUSTEES = 9  # of the board: each phone's work on the key grows with the square of it
EXPOSED_UP_TO = 2  # voters by whom two counts may differ, for the warning to name them

SecretMethod = Literal["paper", "devices", "either"]


def method_for(state: State, motion: Motion) -> SecretMethod:
    """Returns a secret vote's method: "paper", "devices", or "either" if the chair may choose."""
    if motion.stage is not MotionStage.PROPOSED:
        return "devices" if motion.box else "paper"
    if not devices_allowed(state, motion.kind, motion.item):
        return "paper"
    return (
        "either" if not motion.boxes_requested and is_paper_possible(state, motion) else "devices"
    )


def is_paper_possible(state: State, motion: Motion) -> bool:
    """Whether enough voters are in the meeting room to decide the motion on paper."""
    in_room = voters_now(state, replace(motion, box=None))
    needed = motion.rule.threshold.needed(_base(state, motion).size)
    return state.convened.has_room and len(in_room) >= needed


def _base(state: State, motion: Motion) -> Base:
    return motion.base if motion.base and motion.pending else base_now(state, motion.rule.base)


def minimum(state: State, motion: Motion) -> int:
    return fewest_ballots(motion.rule.threshold.needed(_base(state, motion).size), state.rules)


def present_voters(state: State, motion: Motion) -> list[str]:
    return [person for person in _base(state, motion).members if state.members[person].present]


def without_device(state: State, motion: Motion) -> list[str]:
    """Voters who are here and have yet to sign in on a device, their own or a lent one."""
    able = with_device(state)
    here = present_voters(state, motion)
    return [p for p in here if p not in able and not (motion.pending and motion.has_voted(p))]


def trustees_of_board(state: State, motion: Motion) -> tuple[str, ...]:
    """Returns the counting board members who are eligible and have a device for a key part."""
    free = with_device(state) - set(barred_from_counting(state, motion))
    return tuple(person for person in board_of(state) if person in free)


def request_box(context: CommandContext[RequestBox]) -> Events:
    body = context.body
    motion = motion_of(context.state, body.motion)
    require_requestable(context.state, motion)
    return [request(context.state, motion, body.without)]


def require_requestable(state: State, motion: Motion) -> None:
    """Raises Unlawful unless a ballot box key may be requested; this needs no quorum yet."""
    if motion.stage is not MotionStage.PROPOSED:
        raise Unlawful("motion_not_proposed")
    if motion.repeated_by:
        raise Unlawful("motion_replaced")
    require_no_pending_vote(state)
    if state.current != motion.item:
        raise Unlawful("item_not_current", number=state.items[motion.item].label)
    require_votable(state, motion.kind)
    matters.require_settled(state, motion)
    require_allowed(state, motion)


def require_allowed(state: State, motion: Motion) -> None:
    if motion.slip is None:
        raise Unlawful("box_not_secret")
    if not devices_allowed(state, motion.kind, motion.item):
        raise Unlawful("box_not_allowed")
    voters = _base(state, motion).size
    most = most_voters(motion.slip, state.rules)
    if voters > most:
        rows = motion.slip.rows
        fitting = max(1, rows * most // voters)
        raise Unlawful("box_too_large", voters=voters, most=most, names=rows, fitting=fitting)


def request(state: State, motion: Motion, without: list[str] | None = None) -> BoxRequested:
    """Builds the event that requests a ballot box key. Raises Unlawful if counters are too few."""
    assert motion.slip is not None
    able = (person for person in trustees_of_board(state, motion) if person not in (without or ()))
    board = tuple(able)[:MAX_TRUSTEES]
    if len(board) < CONFIRMATIONS:
        raise Unlawful("box_board_missing", needed=CONFIRMATIONS)
    attempt = motion.boxes_requested + 1
    name = belenios.box_id(state.convened.installation, state.session, motion.id, attempt)
    threshold = belenios.threshold(len(board))
    return BoxRequested(
        motion=motion.id,
        box=name,
        attempt=attempt,
        format=belenios.FORMAT,
        slip=motion.slip,
        board=board,
        threshold=threshold,
    )


def require_enough_devices(state: State, motion: Motion) -> None:
    able = len(present_voters(state, motion)) - len(without_device(state, motion))
    if able < (needed := minimum(state, motion)):
        raise Unlawful("box_too_few_devices", found=able, needed=needed)


def require_ready(state: State, motion: Motion) -> None:
    """Raises Unlawful unless the box's key is ready and enough of its holders are present."""
    box = motion.box
    if box is None or box.elected_board != board_of(state):
        request(state, motion)
        raise Unlawful("box_not_requested")
    if box.stage is BoxStage.KEYING:
        raise Unlawful("box_keying")
    if gone := _missing_trustees(state, box):
        raise Unlawful("box_key_holders_gone", needed=box.threshold, names=gone)


def trustees_away(state: State, box: Box) -> list[str]:
    """Returns vote counters who owe a decryption share and are absent, offline or signed out."""
    able = with_device(state).union(box.opened_by)
    return [person for person in box.board if person not in able]


def trustees_without_part(box: Box, facts: ExternalFacts) -> list[str]:
    """Returns vote counters who owe a decryption share and whose device has lost its key part."""
    return [p for p in box.board if (box.id, p) in facts.without_part and p not in box.opened_by]


def require_parts(context: CommandContext, motion: Motion) -> None:
    """Raises Unlawful if lost key parts leave too few trustees to make the key or decrypt."""
    state = context.state
    box = motion.box
    if box is None or box.stage in (BoxStage.COUNTING, BoxStage.COUNTED):
        return
    lost = trustees_without_part(box, context.facts)
    unable = {*lost, *trustees_away(state, box)}
    needed = len(box.board) if box.stage is BoxStage.KEYING else box.threshold
    if lost and len(box.board) - len(unable) < needed:
        code = "box_parts_lost_closed" if motion.pending else "box_parts_lost"
        raise Unlawful(code, names=", ".join(state.name(p) for p in box.board if p in unable))


def _missing_trustees(state: State, box: Box) -> str:
    """Returns the absent trustees' names if too few remain to decrypt, else ""."""
    gone = [state.name(person) for person in trustees_away(state, box)]
    return ", ".join(gone) if len(box.board) - len(gone) < box.threshold else ""


def require_closable(state: State, motion: Motion, box: Box) -> None:
    """Raises Unlawful while the box holds fewer ballots than the minimum."""
    if len(box.ballots) < (needed := minimum(state, motion)):
        raise Unlawful("box_too_few", found=len(box.ballots), needed=needed)


def require_counted(state: State, box: Box) -> None:
    if box.stage is BoxStage.COUNTING:
        raise Unlawful("box_counting")
    if box.stage is BoxStage.COUNTED:
        return
    if gone := _missing_trustees(state, box):
        raise Unlawful("box_board_gone", needed=box.threshold, names=gone)
    raise Unlawful("box_not_opened", found=len(box.opened_by), needed=box.threshold)


def exposed_by_repeat(state: State, motion: Motion) -> list[str] | None:
    """Returns voters whose secret choice would leak by comparing a revote with a voided count.

    Empty if the voters are the same or differ widely; None if there was no such count.
    """
    counts = [
        set(earlier.box.ballots if earlier.box else earlier.counting.voters)
        for earlier in state.motions_on(motion.item)
        if earlier.stage is MotionStage.VOID
        and earlier.counting.shown
        and (earlier.hash, earlier.slip) == (motion.hash, motion.slip)
    ]
    if not counts:
        return None
    if motion.box and motion.pending:
        voters = set(motion.box.ballots)
    else:
        voters = set(present_voters(state, motion)) - set(without_device(state, motion))
    differences = (before ^ voters for before in counts)
    return sorted({p for few in differences if len(few) <= EXPOSED_UP_TO for p in few})


def open_box(state: State) -> Box | None:
    """Returns the encrypted ballot box of the vote that is open now, if any."""
    motion = state.pending
    return motion.box if motion and motion.stage is MotionStage.OPEN else None


def may_mark(context: CommandContext) -> bool:
    motion = context.state.pending
    counted = motion is not None and motion.base is not None and context.actor in motion.base
    return (
        counted
        and bool(open_box(context.state))
        and context.state.members[context.actor].checked_in
    )


def is_marking(context: CommandContext) -> bool:
    box = open_box(context.state)
    return box is not None and context.actor in box.marking


def show_slip(context: CommandContext[MotionCommand]) -> Events:
    """Logs that a voter's screen is showing the secret ballot. Ignored after the vote closes."""
    motion = motion_of(context.state, context.body.motion)
    if motion.box is None or motion.base is None:
        raise Unlawful("vote_not_open")
    if motion.stage is not MotionStage.OPEN or context.actor in motion.box.marking:
        return []
    present_member(context.state, context.actor)
    if context.actor not in motion.base:
        raise Unlawful("ballot_not_in_base")
    return [SlipShown(motion.id, context.actor)]


def hide_slip(context: CommandContext[MotionCommand]) -> Events:
    motion = motion_of(context.state, context.body.motion)
    shown = motion.box is not None and context.actor in motion.box.marking
    return [SlipHidden(motion.id, context.actor)] if shown else []


def may_request(context: CommandContext) -> bool:
    state = context.state
    return state.pending is None and any(
        motion.slip
        and motion.stage is MotionStage.PROPOSED
        and method_for(state, motion) != "paper"
        for motion in matters.waiting_motions(state)
    )
