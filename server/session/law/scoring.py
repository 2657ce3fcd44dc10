"""Commands for a session's quality score: points measured from the log or self-assessed."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime, timedelta

from pydantic import Field

from server.base.revisions import Edit, require_revision, revision_of
from server.base.texts import say
from server.base.times import from_text, vietnam_day
from server.session.law.context import CommandContext, Events, require_no_pending_vote
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command
from server.session.log.events import ScoreAgreed, ScoreClaimed, TaskLine
from server.session.log.stages import Stage
from server.session.log.state import ItemStage, State
from server.session.record.periods import duration, without
from server.session.record.record import SessionRecord
from server.session.record.sittings import (
    WholeSession,
    earlier_outage_minutes,
    earlier_working_time,
    has_only_late_summons,
    paper_leads,
)
from voting.electorate import not_expected
from voting.kinds import MONTHLY, least_minutes
from voting.score import Measure, ScoreLine, grade, score_lines

_MINUTE = timedelta(minutes=1)


class ClaimScore(Command, Edit):
    """Points by the key of each criterion that is not measured."""

    points: dict[str, int] = Field(max_length=80)


class AgreeScore(Command):
    total: int


def duration_counted_from(state: State, now: datetime) -> datetime:
    """Returns the opening plus the time not counted: finished recesses, idle hours, outages.

    The time of the session's earlier sittings is taken off.
    """
    pauses = [
        min(recess.end, now) - recess.start
        for recess in state.recesses
        if recess.end and recess.start <= now
    ]
    # From law 4 on, idle time and server outages do not count towards the session's length.
    if state.opened_at and state.convened.under_law(4):
        record = SessionRecord(state)
        idle_periods = record.idle_until(now)
        pauses.append(duration([*idle_periods, *without(record.outages_until(now), idle_periods)]))
    opened_at = state.opened_at or state.starts_at
    return opened_at + sum(pauses, timedelta()) - earlier_working_time(state)


def minutes_without_quorum(state: State, now: datetime) -> int:
    """Returns this sitting's minutes up to now that its length leaves out for lack of a quorum."""
    if state.opened_at is None:
        return 0
    return SessionRecord(replace(state, time=now)).minutes_without_quorum


def score_sheet(state: State, now: datetime, claimed: Mapping[str, int]) -> tuple[ScoreLine, ...]:
    tasks = measured_tasks(state)
    measures = {
        "length": _length(state, now),
        **_participation(state),
        "papers": _timely_papers(state),
        "tasks": Measure(sum(tasks.values()), len(tasks)),
    }
    return tuple(score_lines(state.rules, measures, claimed))


def _length(state: State, now: datetime) -> Measure:
    """Measures the length. From law 5 on, the time of our outages costs no points."""
    worked = now - duration_counted_from(state, now)
    minutes = worked // _MINUTE
    credit = 0
    if state.opened_at and state.convened.under_law(5):
        down = duration(SessionRecord(state).outages_until(now))
        credit = (worked + down) // _MINUTE - minutes + earlier_outage_minutes(state)
    minutes -= minutes_without_quorum(state, now)
    return Measure(max(0, minutes), least_minutes(state.convened.kind, state.rules), credit=credit)


def _timely_papers(state: State) -> Measure:
    least_lead = timedelta(days=state.rules.number("materials.lead_days"))
    leads = paper_leads(state)
    # From law 5 on, a late first summons without attachments is itself the one late paper.
    if state.convened.under_law(5) and has_only_late_summons(state):
        return Measure(0, 1)
    return Measure(sum(lead >= least_lead for lead in leads), len(leads))


def _participation(state: State) -> dict[str, Measure]:
    """Measures who attended and who spoke. From law 4 on, it counts as the minutes do."""
    if state.opened_at is None:
        return dict.fromkeys(("present", "speakers"), Measure(0, 0))
    record = SessionRecord(state)
    if not state.convened.under_law(4):
        return _participation_by_standing(record)
    return WholeSession(record).participation


def _participation_by_standing(record: SessionRecord) -> dict[str, Measure]:
    """Before law 4, a member's standing alone decided whether they were expected."""
    expected_people = [p for p in record.people.values() if not not_expected(p.member.standing)]
    attendees = [p for p in record.people.values() if p.attended]
    has_unexcused = any(person.unexcused for person in expected_people)
    return {
        "present": Measure(
            sum(person.attended for person in expected_people), len(expected_people), has_unexcused
        ),
        "speakers": Measure(
            sum(person.id in record.speakers for person in attendees), len(attendees)
        ),
    }


def measured_tasks(state: State) -> dict[TaskLine, bool]:
    """Says of each task done or due whether it is done. Dropping or postponing earns nothing."""
    outcomes = {task: review.outcome for task, review in state.work.reviews.items()}
    tasks = [
        (review.task, review.outcome == "done", from_text(sitting.starts_at))
        for sitting in state.convened.sittings
        for review in sitting.reviews
    ]
    tasks += [
        (line, outcomes.get(line.id) == "done", state.starts_at) for line in state.convened.tasks
    ]
    return {
        line: is_done
        for line, is_done, starts_at in tasks
        if is_done or line.due <= vietnam_day(starts_at).isoformat()
    }


def require_votes_over(context: CommandContext) -> None:
    """Raises Unlawful if votes remain on the agenda, as scoring comes after them."""
    state = context.state
    if state.stage is not Stage.ITEMS:
        return
    unfinished_stages = (ItemStage.WAITING, ItemStage.CURRENT)
    has_votes_ahead = any(
        item.line.kind == "vote" and item.stage in unfinished_stages
        for item in state.items.values()
    )
    # From law 2 on, scoring may precede the conclusion once no item with a vote remains.
    if has_votes_ahead or not state.convened.under_law(2):
        raise Unlawful("wrong_stage", stage=say(f"session.stage.{state.stage}"))
    require_no_pending_vote(state)


def ready_to_score(context: CommandContext) -> None:
    require_votes_over(context)
    if context.state.convened.kind not in MONTHLY:
        raise Unlawful("kind_not_scored")


def score_revision(state: State) -> str:
    score = state.work.score
    return revision_of(score and dict(score.points))


def claim_score(context: CommandContext[ClaimScore]) -> Events:
    body = context.body
    lines = score_sheet(context.state, context.now, body.points)
    self_assessed_lines = [line for line in lines if not line.whole]
    if body.points.keys() - {line.key for line in self_assessed_lines}:
        raise Unlawful("score_is_measured")
    for line in self_assessed_lines:
        if not 0 <= body.points.get(line.key, -1) <= line.most:
            raise Unlawful("points_unfit", label=line.label, most=line.most)
    total = sum(line.points for line in lines)
    uncounted_minutes = minutes_without_quorum(context.state, context.now)
    claim = ScoreClaimed(lines, total, grade(total, context.state.rules), uncounted_minutes or None)
    if claim == context.state.work.score:
        return []
    require_revision(body.revision, score_revision(context.state))
    return [claim]


def has_score_to_agree(context: CommandContext) -> bool:
    return context.state.work.score is not None and not context.state.work.score_agreed


def is_score_outdated(context: CommandContext) -> bool:
    """Whether the session's measured quality points changed since its score was proposed.

    The time that passes after its approval does not count.
    """
    score = context.state.work.score
    if score is None:
        return False
    current_lines = score_sheet(context.state, context.now, score.points)
    changed_keys = {
        new.key
        for new, old in zip(current_lines, score.lines, strict=True)
        if new.points != old.points
    }
    return bool(changed_keys - {"length"} if context.state.work.score_agreed else changed_keys)


def agree_score(context: CommandContext[AgreeScore]) -> Events:
    body = context.body
    work = context.state.work
    if work.score is None or work.score.total != body.total:
        raise Unlawful("score_changed")
    if work.score_agreed:
        return []
    if is_score_outdated(context):
        raise Unlawful("score_changed")
    return [ScoreAgreed(body.total)]
