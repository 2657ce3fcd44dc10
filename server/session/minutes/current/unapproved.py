"""Marks what a document states, but the approved minutes do not."""

from collections.abc import Callable

from server.session.log.state import State
from server.session.minutes.current.sentences import joined, text


def marked(words: str, state: State, source: Callable[[State], object]) -> str:
    """Adds the mark if what the words are made from has changed since the approved reading."""
    read = state.at_reading if state.minutes_agreed else None
    if read is None or source(read) == source(state):
        return words
    return joined(words, text("not_in_minutes"))
