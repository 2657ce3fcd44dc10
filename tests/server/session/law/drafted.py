"""Sessions at a draft resolution, and what a command does to them."""

from functools import cache
from typing import Any

from server.session.law.commands import allowed_commands
from server.session.law.context import CommandContext
from server.session.log.events import Event
from server.session.log.resolution import ResolutionText, text_data
from tests.support.drafting import TEXT, at_flat_draft, seen
from tests.support.meeting import Meeting, at_vote

_flat_opening = cache(at_flat_draft)


def drafted(text: ResolutionText = TEXT) -> Meeting:
    """Returns a session at item 2, whose draft the session secretary has just begun."""
    return at_vote().give("p03", "edit-draft", item="i2", version=0, text=text_data(text))


def drafted_flat(text: ResolutionText) -> Meeting:
    return _flat_opening(text).copy()


def with_second_draft(m: Meeting) -> Meeting:
    """Adds the item `added-4` with a draft of its own."""
    m.give("p01", "add-item", title="Việc khác", agreed=True)
    return m.give("p03", "edit-draft", item="added-4", version=0, text=text_data(TEXT))


def rewritten(m: Meeting, text: ResolutionText, **more: Any) -> Meeting:
    return m.give("p03", "edit-draft", **seen(m), text=text_data(text), **more)


def suspended(m: Meeting, person: str) -> Meeting:
    decision = {"standing": "suspended", "since": "2026-12-01", "document": "15-QĐ/ĐU"}
    return m.give("p01", "note-standing", person=person, **decision)


def logged(m: Meeting, actor: str, command: str, **body: Any) -> list[Event]:
    """Gives a command and returns the events that it logged."""
    before = len(m.entries)
    return [entry.logged().event for entry in m.give(actor, command, **body).entries[before:]]


def offered(m: Meeting, actor: str, command: str) -> bool:
    return bool(allowed_commands(CommandContext(m.state, None, actor, m.now), [command]))
