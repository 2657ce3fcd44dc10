"""Queries for the files that a restore could not take from its backup."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, select

from server.store.tables.meeting import document, session
from server.store.tables.oversight import followed, inbox, inbox_former
from server.store.tables.people import cell

# Prefix in `key_values` of a session whose files a cell has yet to ask its committee for. The
# value has the blobs' hashes by name, and whether the recording is affected.
TO_FETCH = "damaged/"


@dataclass(frozen=True, slots=True, order=True)
class Owner:
    """The session that a file belongs to."""

    starts_at: datetime
    session_id: str
    title: str
    cell_name: str
    peer_id: str = ""  # at a committee, the installation that reported it


def owners(conn: Connection, names: Iterable[str]) -> dict[str, Owner]:
    """Finds files' sessions by the session id, attachment id or report hash in their names."""
    own = select(*session.c["starts_at", "id", "title"], cell.c.name)
    own = own.join(cell, cell.c.id == session.c.cell_id)
    received = select(*followed.c["starts_at", "session_id", "title", "cell_name", "peer_id"])
    sessions: list[Sequence[Any]] = [*conn.execute(own), *conn.execute(received)]
    by_id = {row[1]: Owner(*row) for row in sessions}
    for table, column in ((document, "id"), (inbox, "sha256"), (inbox_former, "sha256")):
        rows = conn.execute(select(table.c[column], table.c.session_id))
        by_id |= {key: by_id[session_id] for key, session_id in rows if session_id in by_id}
    return {
        name: by_id[part]
        for name in names
        for part in reversed(re.split("[-./]", name))
        if part in by_id
    }
