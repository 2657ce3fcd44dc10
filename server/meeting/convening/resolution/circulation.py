"""Moves draft resolutions from their database rows into the session log, and logs items' texts.

Until the convening a row holds each draft, with member ids. From then on only the log does, with
pseudonyms. An item's text stays in its row, and the log gets its hash.
"""

from collections.abc import Mapping
from dataclasses import replace

from server.base.errors import Conflict
from server.base.texts import say
from server.meeting.convening.preparation import Preparation
from server.meeting.convening.queries import drafts, item_texts
from server.session.law.carried_amendments import carried_amendments
from server.session.law.context import Events
from server.session.law.drafts import circulate
from server.session.law.item_texts import prepare_text
from server.session.log.events import LoggedEvent
from server.session.log.fold import apply
from server.session.log.item_texts import parts_hash
from server.session.log.resolution import ResolutionText
from server.session.log.state import State
from server.store.database import Connection


def with_persons(text: ResolutionText, persons: Mapping[str, str]) -> ResolutionText:
    """Returns a resolution with its task assignees mapped by `persons`; unknown ones are None."""
    tasks = (replace(task, person=persons.get(task.person or "")) for task in text.tasks)
    return replace(text, tasks=tuple(tasks))


def member_ids(state: State) -> dict[str, str]:
    """Maps pseudonyms to member ids, including members removed from the summons."""
    return {p: member.line.member_id for p, member in {**state.former, **state.members}.items()}


def logged_texts(state: State) -> dict[str, ResolutionText]:
    """Returns each agenda item's current draft resolution from the log, with member ids."""
    standing = ((item, draft) for item, draft in state.drafts.items() if not draft.withdrawn)
    return {item: with_persons(draft.current.text, member_ids(state)) for item, draft in standing}


def circulated(state: State, actor: str, item_id: str, text: ResolutionText | None) -> Events:
    """Returns the events that log `text` as an agenda item's new draft resolution.

    The member ids in `text` are replaced by pseudonyms.
    """
    pseudonyms = {member_id: person for person, member_id in member_ids(state).items()}
    return circulate(state, actor, item_id, text and with_persons(text, pseudonyms))


def first_versions(prepared: Preparation, actor: str, state: State) -> Events:
    """Returns the events that log each draft resolution's first version at the convening.

    The amendments that the session's last sitting left open follow them, and then the items' texts.
    """
    items = (item.id for item in prepared.items if item.id in prepared.drafts)
    versions = [
        event for item in items for event in circulated(state, actor, item, prepared.drafts[item])
    ]
    for version in versions:
        state = apply(state, LoggedEvent(state.seq + 1, state.time, actor, version, None, ""))
    texts = [
        event
        for item in prepared.items
        if item.id in prepared.texts
        for event in prepare_text(state, actor, item.id, parts_hash(prepared.texts[item.id]))
    ]
    return [*versions, *carried_amendments(state), *texts]


def drop_circulated_rows(conn: Connection, prepared: Preparation) -> None:
    """Deletes draft resolutions from their table once the session log holds them.

    Raises Conflict if they or the items' texts were edited during the convening.
    """
    if drafts.texts(conn, prepared.session.id) != prepared.drafts:
        raise Conflict("cannot_convene", why=say("convening.draft_saved_meanwhile"))
    if item_texts.texts(conn, prepared.session.id) != prepared.texts:
        raise Conflict("cannot_convene", why=say("convening.text_saved_meanwhile"))
    drafts.put_texts(conn, prepared.session.id, {})
