"""A session's roll call and votes as a recording shows them: who was counted when. Pure.

This module alone decides which choices the player and the film get.
"""

from collections.abc import Iterator
from datetime import datetime
from typing import Literal

from server.recordings.clock import RecordingClock
from server.recordings.models import RecordedCount, RecordedVoter
from server.session.log import events
from server.session.log.attendance import base_now
from server.session.log.personal_matters import is_personal_item
from server.session.log.state import Member, Motion, MotionStage, State
from server.session.record.record import SessionRecord
from server.session.view.motions import MotionVisibility, visibility_for


def recorded_counts(state: State, clock: RecordingClock) -> tuple[RecordedCount, ...]:
    """Returns the finished roll call and every vote that was opened, in order of time."""
    if state.opened_at is None:
        return ()
    record = SessionRecord(state)
    counts = (*_roll_calls(record, clock), *_votes(record, clock))
    recorded = (count for count in counts if count.at_ms < count.end_ms)
    return tuple(sorted(recorded, key=lambda count: count.at_ms))


def _roll_calls(record: SessionRecord, clock: RecordingClock) -> Iterator[RecordedCount]:
    starts = record.steps(events.RollCallStarted)
    for start, finish in zip(starts, record.steps(events.RollCallFinished), strict=False):
        headcount = record.count_at(finish)
        base = headcount.voters.union(base_now(record.state).members)
        voters = []
        for person, member in record.state.members.items():
            if person in headcount.voters:
                # Whom the roll call overlooked is counted at its end.
                counted_at = min([finish.at, *(arrival.at for arrival in member.arrivals)])
                at_ms = clock.at(counted_at)
                voters.append(
                    RecordedVoter(person=person, name=member.line.name, absent=False, at_ms=at_ms)
                )
            elif person in base and not member.line.exempt:  # the exempt count only when present
                voters.append(RecordedVoter(person=person, name=member.line.name, absent=True))
        yield RecordedCount(
            kind="roll",
            at_ms=clock.at(start.at),
            end_ms=clock.at(finish.at),
            text="",
            base=headcount.base,
            needed=headcount.needed,
            voters=tuple(voters),
        )


def _votes(record: SessionRecord, clock: RecordingClock) -> Iterator[RecordedCount]:
    state = record.state
    voided_at = {
        step.event.motion: step.at
        for step in state.history.steps
        if isinstance(step.event, events.VoteVoided)
    }
    for motion in state.motions.values():
        if motion.opened_at is None or motion.base is None:
            continue
        ended_at = motion.announced_at or voided_at.get(motion.id) or state.ended_at or state.time
        kind = _kind_of(state, motion)
        ballot_times = _ballot_times(motion)
        voters = []
        for person in motion.base.members:
            member = state.member(person)
            cast_at = ballot_times.get(person)
            if member is None or (cast_at is None and person in motion.base.if_voting):
                continue
            cast = motion.cast_of(person) if kind == "named" else None
            attended = _attended(member, motion.opened_at, motion.closed_at or ended_at)
            voters.append(
                RecordedVoter(
                    person=person,
                    name=member.line.name,
                    absent=cast_at is None and not attended,
                    at_ms=clock.until(cast_at),
                    choice=cast.choice if cast else None,
                )
            )
        if voters:
            yield RecordedCount(
                kind=kind,
                at_ms=clock.at(motion.opened_at),
                end_ms=clock.at(ended_at),
                text=motion.text,
                base=len(voters),
                needed=motion.rule.threshold.needed(len(voters)),
                voters=tuple(voters),
            )


def _kind_of(state: State, motion: Motion) -> Literal["named", "unnamed", "secret", "paper"]:
    """Choices are shown only where the minutes name them, and never for a vote about people."""
    if motion.on_paper:
        return "paper"
    if motion.box is not None:
        return "secret"
    is_about_people = (
        bool(motion.why_ordinary)
        or motion.item not in state.items
        or is_personal_item(state, motion.item)
    )
    is_announced = motion.stage is MotionStage.ANNOUNCED
    return "named" if is_announced and not is_about_people else "unnamed"


def _ballot_times(motion: Motion) -> dict[str, datetime]:
    """Returns when each voter cast their last ballot, once every member may see who voted."""
    if visibility_for(motion, None, presides=False) is not MotionVisibility.NAMES:
        return {}
    if motion.box is not None:
        return {person: cast.at for person, cast in motion.box.ballots.items()}
    return {person: cast.at for person, cast in {**motion.hands, **motion.ballots}.items()}


def _attended(member: Member, start: datetime, end: datetime) -> bool:
    return any(
        stay.start <= end and (stay.end is None or stay.end > start) for stay in member.intervals
    )
