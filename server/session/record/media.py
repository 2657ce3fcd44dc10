"""What a session's recording lacks: sound at the roll call, a vote or the discussion, or a picture.

`server/verify/verdict/media.py` judges the same with its own code.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from server.session.log import events
from server.session.log.stages import RUNNING, Stage
from server.session.log.state import State
from server.session.record.periods import Period, duration, merged, within, without
from server.session.record.record import SessionRecord, confirmed_periods

_NO_WORK = (
    *(events.Left, events.FloorEnded, events.ChairAsked, events.VoteVoided),
    *(events.Closed, events.Adjourned, events.Abandoned),
)
_RESULTS = (events.VoteAnnounced, events.CountAnnounced)


@dataclass(frozen=True, slots=True)
class MissingMedia:
    roll_call: bool = False  # it has no sound
    votes: tuple[str, ...] = ()  # the motions that were decided without sound
    discussion: bool = False  # too much of it has no sound
    picture: bool = False  # the whole session has none


def missing_media(record: SessionRecord) -> MissingMedia:
    state = record.state
    roll_ends = record.steps(events.RollCallFinished)
    if not (state.rules.flag("recording.required") and roll_ends):
        return MissingMedia()
    end = state.ended_at or state.time
    sound = confirmed_periods(state, "sound", end)
    near = timedelta(seconds=state.rules.number("recording.near_seconds"))

    def is_heard(period: Period) -> bool:
        return bool(within(sound, [Period(period.start - near, period.end + near)]))

    roll_start = record.steps(events.RollCallStarted)[0].at
    votes = _vote_periods(record, end)
    decided_motions = (motion for motion in votes if state.motions[motion].result)
    return MissingMedia(
        roll_call=not is_heard(Period(roll_start, roll_ends[0].at)),
        votes=tuple(motion for motion in decided_motions if not is_heard(votes[motion])),
        discussion=_is_too_silent(state, _discussion(record, list(votes.values())), sound),
        picture=not confirmed_periods(state, "picture", end),
    )


def silent_step(state: State) -> Literal["roll_call", "vote"] | None:
    """Returns the step that is under way, if it would have no sound were it to end now."""
    if not state.rules.flag("recording.required") or state.stage not in RUNNING:
        return None
    if state.stage is Stage.ROLL_CALL:
        steps = (s for s in state.history.steps if isinstance(s.event, events.RollCallStarted))
        return None if _has_sound_since(state, next(steps).at) else "roll_call"
    motion = state.pending
    if motion and motion.opened_at and not _has_sound_since(state, motion.opened_at):
        return "vote"
    return None


def lacks_picture(state: State) -> bool:
    """Whether the running session would have no picture were it to end now."""
    if not state.rules.flag("recording.required") or state.stage not in RUNNING:
        return False
    has_picture_now = "picture" in (state.history.media_now or ())
    return not (has_picture_now or confirmed_periods(state, "picture", state.time))


def _has_sound_since(state: State, start: datetime) -> bool:
    if "sound" in (state.history.media_now or ()):
        return True
    earliest = start - timedelta(seconds=state.rules.number("recording.near_seconds"))
    return any(period.end > earliest for period in confirmed_periods(state, "sound", state.time))


def _vote_periods(record: SessionRecord, end: datetime) -> dict[str, Period]:
    """Returns each vote's time from its opening until its result was announced, or it was void."""
    endings = record.steps(*_RESULTS, events.VoteVoided)
    ended_at = {getattr(step.event, "motion", ""): step.at for step in endings}
    return {
        motion: Period(vote.period.start, ended_at.get(motion, end))
        for motion, vote in record.votes.items()
    }


def _discussion(record: SessionRecord, votes: list[Period]) -> list[Period]:
    """Returns the working time under agenda items, without votes."""
    state = record.state
    end = _discussion_end(record)
    spans = (span for item in state.items.values() for span in item.spans)
    items = merged(Period(span.start, min(span.end or end, end)) for span in spans)
    return without(within(items, record.working), votes)


def _discussion_end(record: SessionRecord) -> datetime:
    """Returns until when an item lasts that was never finished.

    That is the sitting's end, unless whoever ended it lost their link after the last step.
    """
    state = record.state
    last_step_at = max(
        step.at
        for step in state.history.steps
        if step.actor in state.members and not isinstance(step.event, _NO_WORK)
    )
    endings = record.steps(events.Adjourned, events.Abandoned)
    if not endings or endings[0].actor not in state.members or state.leaderless_since:
        return last_step_at
    lost_at = state.members[endings[0].actor].cut_off_at
    return lost_at if lost_at and lost_at >= last_step_at else endings[0].at


def _is_too_silent(state: State, discussion: list[Period], sound: list[Period]) -> bool:
    pause = timedelta(seconds=state.rules.number("recording.pause_seconds"))
    silences = [period for period in without(discussion, sound) if duration([period]) > pause]
    most_percent = state.rules.number("recording.silent_percent")
    return 100 * duration(silences) > most_percent * duration(discussion)
