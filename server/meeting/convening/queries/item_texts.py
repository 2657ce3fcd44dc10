"""Queries for the texts of agenda items before the convening."""

from collections.abc import Mapping

from pydantic import TypeAdapter
from sqlalchemy import Connection, delete, insert, select

from server.session.log.resolution import Part
from server.store.tables.meeting import item_text

Parts = tuple[Part, ...]
_PARTS = TypeAdapter(Parts)


def texts(conn: Connection, session_id: str) -> dict[str, Parts]:
    """Returns a draft session's texts by agenda item."""
    rows = conn.execute(select(item_text).filter_by(session_id=session_id))
    return {row.item_id: _PARTS.validate_python(row.parts) for row in rows}


def put_texts(conn: Connection, session_id: str, by_item: Mapping[str, Parts]) -> None:
    """Replaces all of a session's texts. One without parts is not stored."""
    conn.execute(delete(item_text).filter_by(session_id=session_id))
    for item_id, parts in by_item.items():
        if parts:
            data = _PARTS.dump_python(parts, mode="json")
            row = {"session_id": session_id, "item_id": item_id, "parts": data}
            conn.execute(insert(item_text).values(row))


def copy_texts(
    conn: Connection, session_id: str, by_item: Mapping[str, Parts], item_ids: Mapping[str, str]
) -> None:
    """Gives a new session the texts of those items that `item_ids` maps to its own."""
    copies = {item_ids[item]: parts for item, parts in by_item.items() if item in item_ids}
    put_texts(conn, session_id, copies)
