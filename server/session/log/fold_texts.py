"""Applies events about the texts of agenda items."""

from server.session.log import events
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.item_texts import ItemText, Presentation
from server.session.log.state import State


def apply_text_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies an event that prepares, enters or strikes a text; returns None for any other."""
    match logged.event:
        case events.TextPrepared(item, ""):
            texts = {key: text for key, text in state.texts.items() if key != item}
            return replace(state, texts=texts)
        case events.TextPrepared(item, digest):
            if item in state.texts and state.texts[item].hash == digest:
                return state
            return replace(state, texts={**state.texts, item: ItemText(digest, logged.time)})
        case events.TextPresented(item, person, parts):
            presentations = {**state.presentations, item: Presentation(person, parts, logged.time)}
            return replace(state, presentations=presentations, minutes_stale=True)
        case events.PresentationStruck(item):
            presentations = {key: one for key, one in state.presentations.items() if key != item}
            return replace(state, presentations=presentations, minutes_stale=True)
        case _:
            return None
