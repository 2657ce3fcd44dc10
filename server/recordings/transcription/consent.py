"""Transcription policy: which sessions may be transcribed, and during which periods."""

from datetime import datetime

from server.base.times import VIETNAM, epoch_ms
from server.recordings.transcription.protocol import Span
from server.session.log.state import State
from server.store.accounts.rulings import rules_of_cell
from server.store.core import CoreServices

RULE = "words.recognised"


async def transcription_allowed(services: CoreServices, state: State, now: datetime) -> bool:
    """Returns whether both the summons' rules and today's rules allow transcription.

    A new ruling stops transcription at once, but cannot start it for a session whose
    summons did not announce it.
    """
    if not services.config.words.recognises or not state.rules.flag(RULE):
        return False
    day = now.astimezone(VIETNAM).date()
    today = await services.database.read(rules_of_cell, state.convened.cell_id, day)
    return today.flag(RULE) and not state.convened.one_room


def transcribable_spans(state: State, now: datetime) -> list[Span]:
    """Returns the time spans to transcribe: from the opening to the end, without recesses."""
    if state.opened_at is None:
        return []
    spans = []
    start = state.opened_at
    end = state.ended_at or now
    for recess in state.recesses:
        spans.append((start, recess.start))
        start = recess.end or end
    return [
        (epoch_ms(first), epoch_ms(last)) for first, last in (*spans, (start, end)) if first < last
    ]
