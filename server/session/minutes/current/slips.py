"""Tells a mistaken press, which only the annex states, from the same step when it was meant."""

from collections.abc import Iterator
from datetime import timedelta

from server.session.log import events
from server.session.log.history import BRIEF
from server.session.log.state import CorrectedStep, State
from server.session.minutes.current.sentences import period_text, text
from server.session.record.periods import Period, duration
from server.session.record.record import SessionRecord


def recess_sentence(record: SessionRecord, recess: Period) -> str:
    is_running = not record.state.recesses[-1].end
    return text("recess", when=period_text(record, recess, holds_now=is_running))


def is_mistaken_recess(record: SessionRecord, recess: Period) -> bool:
    """Whether the chair ended a recess within a minute."""
    was_ended = any(pause.end == recess.end for pause in record.state.recesses)
    return was_ended and duration([recess]) < timedelta(minutes=1)


def denied_requests(state: State) -> Iterator[CorrectedStep]:
    """Yields each lowering of a hand, unless the member was given the floor at once."""
    for step in state.corrected_steps:
        if isinstance(step.event, events.HandLowered):
            turns = (turn for turn in state.turns if turn.person == step.event.person)
            if not any(step.at <= turn.began_at < step.at + BRIEF for turn in turns):
                yield step
