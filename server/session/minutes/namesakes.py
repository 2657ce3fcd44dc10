"""Tells members of the same name apart."""

from collections.abc import Iterable

from server.base.texts import say, wording_before
from server.session.log.state import State


def listed_name(state: State, person: str) -> str:
    """Returns a member's name, with their roster number if another has the same name."""
    name, roster = state.name(person), list(state.members)
    if wording_before(2) or person not in roster or list(map(state.name, roster)).count(name) < 2:
        return name
    return say("ballots.minutes.namesake", name=name, n=roster.index(person) + 1)


def listed_names(state: State, people: Iterable[str]) -> tuple[str, ...]:
    return tuple(listed_name(state, person) for person in people)
