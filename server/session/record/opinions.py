"""Who has an opinion on record: whoever had the floor, and whoever the minutes quote."""

from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple

from server.session.log import events
from server.session.log.state import State


class Opinion(NamedTuple):
    person: str | None  # None: the note names nobody
    at: datetime
    item: str | None


def opinions(state: State) -> Iterator[Opinion]:
    """Yields the opinions of members and guests, in no particular order."""
    for turn in state.turns:
        yield Opinion(turn.person, turn.began_at, turn.item)
    yield from _quotations(state)


def unnoted_speakers(state: State) -> list[tuple[str | None, str]]:
    """Returns each item and person of a turn, if nothing of that person is quoted in the item."""
    quoted = {(quotation.item, quotation.person) for quotation in _quotations(state)}
    quoted |= {(item, presented.person) for item, presented in state.presentations.items()}
    turns = dict.fromkeys((turn.item, turn.person) for turn in state.turns)
    return [turn for turn in turns if turn not in quoted]


def _quotations(state: State) -> Iterator[Opinion]:
    steps = state.history.steps
    noted_in = {s.event.id: s.item for s in steps if isinstance(s.event, events.NoteAdded)}
    for note in state.notes:
        if note.kind not in ("task", "conclusion"):
            yield Opinion(note.person, note.at, note.item or noted_in.get(note.id))
    # The score of an earlier session was logged with turns and notes only.
    if state.convened.under_law(5):
        for step in steps:
            if person := _quoted_person(state, step.event):
                yield Opinion(person, step.at, step.item)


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
