"""Builds the view of motions: one per visibility level, plus the viewer's own ballot."""

from datetime import datetime
from enum import Enum, auto

from server.session.law.context import CommandContext
from server.session.log.attendance import base_now, not_voted_and_dropped, tally_of
from server.session.log.decided import is_overtaken_by_draft
from server.session.log.sites import site_of_teller
from server.session.log.state import Motion, MotionStage, State
from server.session.record.missing_ballots import MissingBallot, missing_from_count
from server.session.view import models
from server.session.view.paper_ballots import may_see_count, paper_vote_view, rule_text
from server.session.view.secret_ballots import box_view, own_box_view
from voting.paper import needed_on


class MotionVisibility(Enum):
    """How much of a motion somebody may see."""

    TEXT = auto()  # the text and the turnout
    COUNTS = auto()  # also the count of each choice
    NAMES = auto()  # also each voter's choice


def visibility_for(motion: Motion, me: str | None, presides: bool) -> MotionVisibility:
    """Returns how much of a vote the viewer may see: text, counts or names.

    In an open vote, chair and secretary see names, whoever has voted sees counts, and all see names
    once it is closed. A secret vote never shows who chose what.
    """
    if motion.box is not None:  # it has no figures before the count
        is_closed = motion.closed_at is not None
        return MotionVisibility.NAMES if presides or is_closed else MotionVisibility.TEXT
    if motion.slip is not None:
        return MotionVisibility.COUNTS if may_see_count(motion, me) else MotionVisibility.TEXT
    if presides or motion.stage not in (MotionStage.PROPOSED, MotionStage.OPEN):
        return MotionVisibility.NAMES
    has_voted = me is not None and motion.cast_of(me) is not None
    return MotionVisibility.COUNTS if has_voted else MotionVisibility.TEXT


def current_motion_id(state: State) -> str | None:
    """Returns the id of the motion under vote, or else of the current item's latest one."""
    if state.pending is not None:
        return state.pending.id
    if state.current is None:
        return None
    motions = [
        vote for vote in state.motions_on(state.current) if not is_overtaken_by_draft(state, vote)
    ]
    if not motions:
        return None
    # A vote on paper is proposed before its board is elected, and held after.
    last_opened_motion = max(motions, key=lambda motion: motion.opened_seq)
    return (
        last_opened_motion if last_opened_motion.slip and motions[-1].opened_seq else motions[-1]
    ).id


def motion_view(
    state: State, motion: Motion, sight: MotionVisibility, now: datetime
) -> models.Motion:
    """Builds a motion's view at this visibility, without the viewer's own ballot."""
    tally = tally_of(motion) if motion.base and motion.slip is None else None
    sees_counts = tally is not None and sight is not MotionVisibility.TEXT
    base = tally.base if tally else (motion.base or base_now(state, motion.rule.base)).size
    threshold = motion.rule.threshold
    slip = motion.slip
    box_ballot_count = len(motion.box.ballots) if motion.box else 0
    missing = _missing_ballots(state, motion, now)
    # Whoever counts only by voting is not in the tally's base.
    uncounted = motion.base.if_voting if motion.base and tally else ()
    counted_missing = [row for row in missing if row.person not in uncounted]
    is_open = motion.stage is MotionStage.OPEN
    return models.Motion(
        id=motion.id,
        item_id=motion.item,
        text=motion.text,
        hash=motion.hash,
        decision=motion.kind.value,
        rule=rule_text(motion.rule),
        rule_version=motion.rule.rule_version,
        base=base,
        needed=needed_on(slip, base, threshold, state.rules) if slip else threshold.needed(base),
        state=motion.stage.value,
        opened_at=motion.opened_at,
        closes_at=motion.closes_at,
        announced_at=motion.announced_at,
        attempt=motion.attempt,
        approve=tally.approve if tally and sees_counts else None,
        disapprove=tally.disapprove if tally and sees_counts else None,
        abstain=tally.abstain if tally and sees_counts else None,
        not_voted=tally.not_voted if tally else base - box_ballot_count,
        hindered=sum(row.hindered and not (is_open and row.fair_at) for row in counted_missing),
        waiting=sum(is_open and row.waits for row in counted_missing),
        barred_callers=sum(row.outcome == "barred_call" for row in counted_missing),
        absent=sum(row.outcome in ("absent", "left") for row in counted_missing),
        short_of_time=tuple(
            models.ShortOfTime(person=row.person, until=row.fair_at, waits=row.waits)
            for row in missing
            if row.hindered and sight is MotionVisibility.NAMES
        ),
        cast=base - tally.not_voted if tally else box_ballot_count,
        passed=motion.result.passed if motion.result else None,
        arithmetic=motion.result.sentence_vi if motion.result else "",
        ballots=_ballots(motion) if sight is MotionVisibility.NAMES else [],
        disconnected=list(not_voted_and_dropped(state, motion)),
        objections=[f"{state.name(person)}: {text}" for person, text in motion.objections],
        void_reason=motion.void_reason,
        my_choice=None,
        my_ballot_hash=None,
        my_ballot_seq=None,
        my_ballot_at=None,
        paper=paper_vote_view(state, motion, sight is not MotionVisibility.TEXT),
        box=box_view(state, motion, sight is MotionVisibility.NAMES, now),
        draft=motion.draft,
    )


def _missing_ballots(state: State, motion: Motion, now: datetime) -> list[MissingBallot]:
    if motion.stage is MotionStage.VOID:
        return []
    return missing_from_count(state, motion, motion.closed_at or now)


def still_to_vote(motion: Motion) -> list[str]:
    """Returns the voters who have not yet voted in a running vote; empty for paper."""
    if motion.stage is not MotionStage.OPEN or motion.base is None or motion.on_paper:
        return []
    return [person for person in motion.base.members if not motion.has_voted(person)]


def with_own_ballot(context: CommandContext, motion: Motion, view: models.Motion) -> models.Motion:
    own_fields = _own_ballot(motion, context.actor)
    if view.box and context.actor:
        own_fields["box"] = own_box_view(context, motion, view.box)
    is_hidden = motion.stage is MotionStage.OPEN and motion.slip is None and not view.ballots
    if is_hidden and (people := _members_of_teller(context)):
        own_fields["ballots"] = [ballot for ballot in _ballots(motion) if ballot.person in people]
    return view.model_copy(update=own_fields)


def _members_of_teller(context: CommandContext) -> tuple[str, ...]:
    """Returns the members whose hands the viewer enters as a teller, and therefore sees."""
    state = context.state
    site = site_of_teller(state, context.actor) if state.sites and context.actor else None
    return state.sites[site].people if site else ()


def _own_ballot(motion: Motion, me: str | None) -> dict[str, object]:
    """The fields of a motion that tell the viewer of their own ballot."""
    if motion.box and (cast := motion.box.ballots.get(me or "")):
        return {
            "my_ballot_hash": cast.statement,
            "my_ballot_seq": cast.seq,
            "my_ballot_at": cast.at,
        }
    own_cast = motion.cast_of(me) if me else None
    if own_cast is None:
        return {}
    return {
        "my_choice": own_cast.choice.value,
        "my_ballot_hash": own_cast.ballot_hash,
        "my_ballot_seq": own_cast.seq,
        "my_ballot_at": own_cast.at,
        "my_by_telephone": own_cast.by_telephone,
    }


def _ballots(motion: Motion) -> list[models.BallotShown]:
    ballots = []
    for person in motion.base.members if motion.base else ():
        cast = motion.cast_of(person)
        if cast is not None:
            ballots.append(
                models.BallotShown(
                    person=person,
                    choice=cast.choice.value,
                    at=cast.at,
                    by_hand=person not in motion.ballots,
                    by_telephone=cast.by_telephone,
                    changed=cast.changed,
                    seq=cast.seq,
                )
            )
    return ballots
