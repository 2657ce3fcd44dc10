"""What a session's screens are told about the texts of its agenda items."""

from server.base.model import Model
from server.session.log.item_texts import Parts
from server.session.log.personal_matters import is_personal_item
from server.session.log.resolution import Part
from server.session.log.state import State


class ItemTextState(Model):
    presenter: str  # as entered; until then the planned one if they came, or else the chair
    presented: bool


class ShownItemText(Model):
    """The text of the item under way."""

    parts: list[Part]
    presenter_name: str  # as entered or planned; empty if neither
    personal: bool  # it is about people: members open it themselves, and no hall shows it


def item_text_state(state: State, item: str) -> ItemTextState | None:
    if item not in state.texts:
        return None
    presenter = _known_presenter(state, item) or state.chair
    return ItemTextState(presenter=presenter, presented=item in state.presentations)


def shown_item_text(state: State, parts: Parts) -> ShownItemText | None:
    item = state.current
    if item is None or not parts:
        return None
    return ShownItemText(
        parts=list(parts),
        presenter_name=state.name(_known_presenter(state, item)),
        personal=is_personal_item(state, item),
    )


def _known_presenter(state: State, item: str) -> str | None:
    if entered := state.presentations.get(item):
        return entered.person
    planned = state.planned(state.items[item].line.presenter_id)
    return planned if planned and state.members[planned].attended else None
