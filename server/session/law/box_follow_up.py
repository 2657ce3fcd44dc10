"""Events that the server appends automatically for a secret ballot, to save the chair a click.

It requests the key once the candidates and the counting board are settled, and opens a repeated
vote when its key is ready.
"""

from contextlib import suppress
from dataclasses import asdict
from datetime import datetime, timedelta

from server.session.law import matters, secret_ballots, votes
from server.session.law.context import CommandContext, Events
from server.session.law.refusal import Unlawful
from server.session.law.requests import VoteOpening
from server.session.log.box_state import Box
from server.session.log.decided import board_of
from server.session.log.stages import Stage
from server.session.log.state import Motion, MotionStage, RecorderStage, State

ORDER_HOLDS = timedelta(minutes=2)  # a later automatic opening would surprise the members


def follow_up_events(state: State, now: datetime) -> Events:
    """Returns the automatic key request or vote opening that is due and lawful, if any."""
    if state.stage is not Stage.ITEMS or state.pending is not None:
        return []
    if not state.rules.flag("online.secret_ballot_allowed"):
        return []
    motion = matters.next_to_put(state)
    if motion is None or motion.slip is None or motion.stage is not MotionStage.PROPOSED:
        return []
    with suppress(Unlawful):
        if motion.box and motion.box.elected_board == board_of(state):
            return _opening(state, motion, motion.box, now)
        if secret_ballots.method_for(state, motion) == "devices":
            secret_ballots.require_requestable(state, motion)
            return [secret_ballots.request(state, motion)]
    return []


def order_holds(state: State, box: Box, now: datetime) -> bool:
    """Whether the current chair recently ordered the vote to open once its key is ready."""
    fresh = now - box.requested_at <= ORDER_HOLDS
    return box.opens is not None and fresh and box.requested_by == state.chair


def _opening(state: State, motion: Motion, box: Box, now: datetime) -> Events:
    if box.opens is None or box.keyed_seq != state.seq or not order_holds(state, box, now):
        return []
    # The recorder confirmed when the chair pressed; the log says whether it has stopped since.
    if state.recorder.stage is RecorderStage.STOPPED:
        return []
    votes.require_puttable(state, motion, now, on_devices=True)
    secret_ballots.require_ready(state, motion)
    body = VoteOpening(command_id="follow-up", **asdict(box.opens))
    return [votes.opening(CommandContext(state, body, state.chair, now), motion, motion.id)]
