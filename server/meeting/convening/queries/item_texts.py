"""Queries for the words of agenda items' texts.

A row holds only the current version. After the convening, the session's log has its hash.
"""

from collections.abc import Mapping
from datetime import datetime

from pydantic import TypeAdapter
from sqlalchemy import Connection, delete, insert, select

from server.session.log.item_texts import Parts, parts_hash
from server.session.log.state import State
from server.store import revocations
from server.store.tables.meeting import item_text

_PARTS = TypeAdapter(Parts)


def texts(conn: Connection, session_id: str) -> dict[str, Parts]:
    """Returns a session's stored texts by agenda item."""
    rows = conn.execute(select(item_text).filter_by(session_id=session_id))
    return {row.item_id: _PARTS.validate_python(row.parts) for row in rows}


def stored_text(conn: Connection, session_id: str, item_id: str) -> Parts:
    query = select(item_text.c.parts).filter_by(session_id=session_id, item_id=item_id)
    return _PARTS.validate_python(conn.scalar(query) or ())


def logged_text(conn: Connection, state: State, item_id: str) -> Parts:
    """Returns the words whose hash the log has for an item; () if they are lost or destroyed."""
    if presentation := state.presentations.get(item_id):
        return presentation.parts
    text = state.texts.get(item_id)
    parts = stored_text(conn, state.session, item_id)
    return parts if text and text.hash == parts_hash(parts) else ()


def logged_item_texts(conn: Connection, state: State) -> dict[str, Parts]:
    """Returns a convened session's texts by agenda item."""
    return {item: parts for item in state.texts if (parts := logged_text(conn, state, item))}


def add_texts(conn: Connection, session_id: str, by_item: Mapping[str, Parts]) -> None:
    """Stores the texts of items that have none. One without parts is not stored."""
    for item_id, parts in by_item.items():
        if parts:
            data = _PARTS.dump_python(parts, mode="json")
            row = {"session_id": session_id, "item_id": item_id, "parts": data}
            conn.execute(insert(item_text).values(row))


def replace_text(
    conn: Connection, session_id: str, item_id: str, parts: Parts, now: datetime
) -> None:
    """Stores an item's text, and deletes the one before so that a restore does not bring it back.

    Call `Database.clear_journal` after the commit.
    """
    earlier = stored_text(conn, session_id, item_id)
    if earlier and earlier != parts:
        digest = parts_hash(earlier)
        revocations.record(conn, "item_text", item_id, now, session=session_id, hash=digest)
    delete_texts(conn, session_id, item_id=item_id)
    add_texts(conn, session_id, {item_id: parts})


def delete_texts(conn: Connection, session_id: str, **key: str) -> None:
    """Deletes a session's texts, or only that of `item_id`."""
    conn.execute(delete(item_text).filter_by(session_id=session_id, **key))


def delete_unlogged_texts(conn: Connection, state: State) -> None:
    """Deletes the versions that were replaced or removed according to the log."""
    logged = logged_item_texts(conn, state)
    for item_id, parts in texts(conn, state.session).items():
        if parts != logged.get(item_id):
            delete_texts(conn, state.session, item_id=item_id)


def copy_texts(
    conn: Connection, session_id: str, by_item: Mapping[str, Parts], item_ids: Mapping[str, str]
) -> None:
    """Gives a new session the texts of those items that `item_ids` maps to its own."""
    copies = {item_ids[item]: parts for item, parts in by_item.items() if item in item_ids}
    add_texts(conn, session_id, copies)
