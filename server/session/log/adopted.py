"""The texts that a session has adopted."""

from dataclasses import dataclass

from server.session.log.resolution import ResolutionText
from server.session.log.state import State


@dataclass(frozen=True, slots=True)
class AdoptedText:
    """The version of a draft that passed. The people of its tasks are pseudonyms."""

    item: str
    item_number: int
    motion: str
    version: int
    hash: str
    text: ResolutionText


def adopted_texts(state: State) -> list[AdoptedText]:
    """Returns the resolution texts that the session adopted, in agenda order."""
    adopted = []
    for item_id, item in state.items.items():
        draft = state.drafts.get(item_id)
        if draft and draft.adopted_by and (voted := state.motions[draft.adopted_by].draft):
            version = (voted.version, voted.hash, draft.text_of(voted.version))
            adopted.append(AdoptedText(item_id, item.line.number, draft.adopted_by, *version))
    return adopted
