"""Fills an installation with copies of its one packed session, for measuring backups.

A copy has the session's bulky rows, its manifest, and its packs with every segment emptied.
"""

import io
import zipfile
from dataclasses import replace
from pathlib import Path

from sqlalchemy import literal, select

from server.base.keys import new_id
from server.session.log.chain import GENESIS
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.meeting import events
from server.store.tables.meeting import session
from server.store.tables.oversight import followed, followed_header
from server.store.tables.recordings import checkpoint, handed_file, received_file
from tests.support.installations import SESSION
from voting.signing import statement_hash


async def multiply_session(services: CoreServices, sessions: int) -> None:
    ids = [new_id() for _ in range(sessions - 1)]
    for session_id in ids:
        await services.database.write(copy_session_rows, session_id)
    _copy_files(services.config.data_dir, ids)


def copy_session_rows(conn: Connection, session_id: str) -> None:
    _copy_log(conn, session_id)
    _copy_rows(conn, session_id)


def _copy_log(conn: Connection, session_id: str) -> None:
    if row := conn.execute(select(session).filter_by(id=SESSION)).first():
        conn.execute(
            session.insert(), row._asdict() | {"id": session_id, "head_seq": 0, "head_hash": ""}
        )
        entries, prev = [], GENESIS
        for entry in events.entries_after(conn, SESSION, 0):
            moved = replace(entry, session=session_id, prev=prev)
            prev = statement_hash(moved.header())
            entries.append(replace(moved, hash=prev))
        events.append(conn, session_id, entries, row.stage, row.opened_at, row.closed_at)


def _copy_rows(conn: Connection, session_id: str) -> None:
    for table in (checkpoint, followed, followed_header, handed_file, received_file):
        same = [column for column in table.c if column.name not in ("n", "session_id")]
        rows = select(*same, literal(session_id)).where(table.c.session_id == SESSION)
        conn.execute(table.insert().from_select([*same, table.c.session_id], rows))


def _copy_files(data: Path, ids: list[str]) -> None:
    for path in [*data.glob("recordings/**/*"), *data.glob("blobs/**/*")]:
        name = path.relative_to(data).as_posix()
        if path.is_file() and f"/{SESSION}" in name:
            content = _emptied(path) if path.parent.name == "packs" else path.read_bytes()
            for session_id in ids:
                copy = data / name.replace(f"/{SESSION}", f"/{session_id}", 1)
                copy.parent.mkdir(parents=True, exist_ok=True)
                copy.write_bytes(content + session_id.encode())  # equal files are backed up once


def _emptied(pack: Path) -> bytes:
    content = io.BytesIO()
    with zipfile.ZipFile(pack) as full, zipfile.ZipFile(content, "w") as empty:
        for name in full.namelist():
            empty.writestr(name, b"")
    return content.getvalue()
