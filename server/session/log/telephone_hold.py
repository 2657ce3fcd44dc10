"""When telephones are on hold. It follows from the state, so that no command can omit it."""

from typing import Literal

from server.session.log.stages import Stage
from server.session.log.state import State
from voting.telephone import barred_from_telephone

Hold = Literal["", "chair", "matter"]


def item_is_barred(state: State, item: str) -> bool:
    """Whether the item, an attachment of it or any motion on it is barred from the telephone."""
    line = state.items[item].line
    motions = state.motions_on(item)
    attached = (name for doc in state.documents if doc.item_id == item for name in doc.contents)
    decisions = {line.decision, *(motion.kind for motion in motions)}
    secret = any(motion.slip for motion in motions)
    return secret or barred_from_telephone(decisions, (*line.contents, *attached), state.rules)


def paper_is_barred(state: State, document: str) -> bool:
    """Whether the attachment, or the item that it belongs to, is barred from the telephone."""
    paper = state.document(document)
    if paper and paper.item_id and paper.item_id in state.items:
        return item_is_barred(state, paper.item_id)
    return paper is not None and barred_from_telephone((), paper.contents, state.rules)


def hold_of(state: State) -> Hold:
    """Returns why telephones are on hold. The minutes, when read, repeat every item."""
    if (state.resume_to or state.stage) in (Stage.CONCLUDING, Stage.MINUTES):
        heard = [key for key, item in state.items.items() if item.started_at]
    else:
        heard = [state.current] if state.current else []
    if any(item_is_barred(state, item) for item in heard):
        return "matter"
    return "chair" if state.telephones_held else ""
