"""Which items and attachments concern individuals."""

from collections.abc import Sequence

from server.session.log.events import DocumentLine
from server.session.log.state import State
from voting.decision import DecisionKind


def is_general(state: State, paper: DocumentLine) -> bool:
    """Whether neither the attachment nor its item is declared to concern individuals."""
    item = state.items.get(paper.item_id or "")
    personal = item is not None and concerns_people(item.line.contents, item.line.decision)
    return not paper.contents and not personal


def concerns_people(contents: Sequence[str], decision: str | None) -> bool:
    """Whether an agenda item with these declared contents and this decision is about people."""
    return bool(contents) or decision not in (None, DecisionKind.ORDINARY, DecisionKind.RESOLUTION)


def is_personal_item(state: State, item: str) -> bool:
    """Whether the item, its present step, an attachment or a motion on it concerns individuals."""
    line = state.items[item].line
    return (
        concerns_people(line.contents, line.decision)
        or state.work.step_of(item) == "self_criticism"
        or any(paper.contents for paper in state.documents if paper.item_id == item)
        or any(m.matter or concerns_people((), m.kind) for m in state.motions_on(item))
    )
