"""Finds who had the floor without a word on record. Minutes and closing review both state it."""

from server.session.log import events
from server.session.log.state import State

_NOT_SPEECH = ("task", "conclusion")  # such a note names a person, but does not quote them


def unnoted_speakers(state: State) -> list[tuple[str | None, str]]:
    """Returns the item and the speaker of such turns, each pair once."""
    quoted = set(_quotations(state))
    turns = dict.fromkeys((turn.item, turn.person) for turn in state.turns)
    return [turn for turn in turns if turn not in quoted]


def _quotations(state: State) -> list[tuple[str | None, str | None]]:
    """Returns the item and the person of everything that the minutes quote."""
    notes = {note.id: note for note in state.notes if note.kind not in _NOT_SPEECH}
    quotations: list[tuple[str | None, str | None]] = []
    for step in state.history.steps:
        match step.event:
            case events.NoteAdded(id=key) if key in notes:
                quotations.append((notes[key].item or step.item, notes[key].person))
            case events.PetitionMade(id=key) if key in state.work.petitions:
                quotations.append((step.item, state.work.petitions[key].person))
            case _:
                pass
    for item, draft in state.drafts.items():
        quotations += ((item, amendment.person) for amendment in draft.amendments)
        quotations += ((item, version.asked_by) for version in draft.versions)
    return quotations
