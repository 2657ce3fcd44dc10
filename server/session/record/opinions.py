"""Who has an opinion on record: whoever had the floor, and whoever the minutes quote."""

from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple

from server.session.log import events
from server.session.log.state import State


class Opinion(NamedTuple):
    person: str | None  # None: the note names nobody
    at: datetime


def opinions(state: State) -> Iterator[Opinion]:
    """Yields the opinions of members and guests, in no particular order."""
    for turn in state.turns:
        yield Opinion(turn.person, turn.began_at)
    for note in state.notes:
        if note.kind not in ("task", "conclusion"):
            yield Opinion(note.person, note.at)
    # The score of an earlier session was logged with turns and notes only.
    if state.convened.under_law(5):
        for step in state.history.steps:
            if person := _quoted_person(state, step.event):
                yield Opinion(person, step.at)


def _quoted_person(state: State, event: events.Event) -> str | None:
    match event:
        case events.AmendmentProposed() | events.ObjectionRaised():
            return event.person
        case events.DraftRevised():
            return event.asked_by
        case events.PetitionMade() if event.id in state.work.petitions:
            return event.person
        case _:
            return None
