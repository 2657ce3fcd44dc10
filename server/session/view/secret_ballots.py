"""Builds the view of an encrypted ballot. It has no figures until the box is counted."""

from datetime import datetime

from server.base.texts import say
from server.session.law import secret_ballots
from server.session.law.box_follow_up import order_holds
from server.session.law.context import CommandContext
from server.session.log.box_state import BoxStage
from server.session.log.state import Motion, MotionStage, State
from server.session.view.box_models import BoxVote


def box_view(state: State, motion: Motion, names: bool, now: datetime) -> BoxVote | None:
    """Builds the ballot box's view that all viewers share; None if there is no box."""
    if (box := motion.box) is None:
        return None
    to_vote = motion.stage in (MotionStage.PROPOSED, MotionStage.OPEN)
    return BoxVote(
        id=box.id,
        stage=box.stage.value,
        board=list(box.board),
        threshold=box.threshold,
        opened_by=list(box.opened_by),
        board_away=secret_ballots.trustees_away(state, box),
        without_part=[],
        voted=len(box.ballots),
        voters=sorted(box.ballots) if names else [],
        minimum=secret_ballots.minimum(state, motion),
        marking=sorted(box.marking),
        without_device=secret_ballots.without_device(state, motion) if to_vote else [],
        opens_when_ready=box.stage is BoxStage.KEYING and order_holds(state, box, now),
        exposure_warning="",
    )


def own_box_view(context: CommandContext, motion: Motion, shown: BoxVote) -> BoxVote:
    state = context.state
    me = context.actor
    box = motion.box
    mine = box.ballots.get(me) if box else None
    presides = me in (state.chair, state.secretary)
    own = {
        "my_ballot": mine.ballot if mine else None,
        "without_part": secret_ballots.trustees_without_part(box, context.facts) if box else [],
        "my_slip_shown": me in shown.marking,
        "exposure_warning": exposure_warning(state, motion) if presides else "",
    }
    return shown.model_copy(update=own)


def exposure_warning(state: State, motion: Motion) -> str:
    """Returns a warning if repeating a counted secret vote could reveal somebody's choice."""
    over = motion.repeated_by or motion.stage in (MotionStage.CLOSED, MotionStage.ANNOUNCED)
    exposed = None if over else secret_ballots.exposed_by_repeat(state, motion)
    if exposed is None:
        return ""
    names = ", ".join(map(state.name, exposed))
    return say("boxes.exposure.of", names=names) if names else say("boxes.exposure.possible")
