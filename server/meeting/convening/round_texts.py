"""Repeats a leader's change to an item's text in the round's groups that have yet to meet.

A group that has written its own version keeps it.
"""

from contextlib import suppress

from server.http.call import Call
from server.meeting.convening.queries.item_texts import replace_text, stored_text
from server.meeting.rounds.waiting import UNLOGGED, waiting_groups
from server.session.law.context import Events
from server.session.law.item_texts import prepare_text
from server.session.law.refusal import Unlawful
from server.session.log.item_texts import Parts, parts_hash
from server.session.log.state import State
from server.store.database import Connection
from server.store.meeting import convening as store


async def share_with_round(call: Call, earlier: Parts, parts: Parts) -> None:
    """Replaces the other groups' copies of `earlier` by `parts`."""
    database = call.services.database
    ids = call.path["session_id"], call.path["item_id"]
    for group, item_id in await database.read(waiting_groups, *ids):
        if item_id:
            with suppress(Unlawful):  # it may have just ended, or started the item
                await _replace_logged(call, group.id, item_id, earlier, parts)
    for group, item_id in await database.read(waiting_groups, *ids, UNLOGGED):
        if item_id:
            await database.write(_replace_unlogged, call, group.id, item_id, earlier, parts)


async def _replace_logged(
    call: Call, session_id: str, item_id: str, earlier: Parts, parts: Parts
) -> None:
    def in_log(state: State, actor: str) -> Events:
        own_hash = state.texts[item_id].hash if item_id in state.texts else ""
        if own_hash != parts_hash(earlier):
            return []
        return prepare_text(state, actor, item_id, parts_hash(parts))

    def store_words(conn: Connection, _state: State) -> None:
        replace_text(conn, session_id, item_id, parts, call.now)

    await call.services.session.change_convened(
        session_id, call.principal.member_id, call.now, in_log, store_words
    )


def _replace_unlogged(
    conn: Connection, call: Call, session_id: str, item_id: str, earlier: Parts, parts: Parts
) -> None:
    """A draft gets the new version, and a cancelled session only loses the old one."""
    stage = store.lock_session(conn, session_id)
    if stage in UNLOGGED and stored_text(conn, session_id, item_id) == earlier:
        replace_text(conn, session_id, item_id, parts if stage == "draft" else (), call.now)
