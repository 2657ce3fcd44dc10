"""Limits the replies to one dispatch."""

from server.base.errors import Conflict
from server.store.database import Connection
from server.store.federation import dispatches

MAX_REPLIES = 20  # of one kind to one dispatch


def require_reply_quota(conn: Connection, about: str, kind: str) -> None:
    if len(dispatches.find(conn, about=about, kind=kind)) >= MAX_REPLIES:
        raise Conflict("dispatch_answers", most=MAX_REPLIES)
