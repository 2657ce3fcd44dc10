"""Queries that store a notice to members and list its recipients."""

from collections.abc import Collection, Mapping
from dataclasses import asdict, dataclass
from datetime import datetime

from sqlalchemy import Connection, delete, insert, select, update

from server.store.rows import Values, fetch_all, fetch_first, insert_if_absent
from server.store.tables.messages import CellNoticeRow, cell_notice, notice_recipient
from server.store.tables.papers import NoticeFileRow, notice_enclosure, notice_file
from server.store.tables.people import member

IS_CURRENT = member.c.left_at.is_(None)
HAS_READ = notice_recipient.c.read_at.is_not(None)


@dataclass(frozen=True, slots=True)
class Recipient:
    notice_id: str
    member_id: str
    name: str
    read_at: datetime | None


def create(conn: Connection, row: CellNoticeRow, member_ids: Collection[str]) -> None:
    conn.execute(insert(cell_notice).values(**asdict(row)))
    if rows := [{"notice_id": row.id, "member_id": member_id} for member_id in member_ids]:
        conn.execute(insert(notice_recipient), rows)


def add_file(conn: Connection, row: NoticeFileRow) -> None:
    insert_if_absent(conn, notice_file, asdict(row))


def enclose(conn: Connection, notice_id: str, names: Mapping[str, str]) -> None:
    """Adds files to a notice. `names` has their names by id, in order."""
    for number, (file_id, name) in enumerate(names.items()):
        link = {"notice_id": notice_id, "file_id": file_id, "number": number, "name": name}
        conn.execute(insert(notice_enclosure).values(link))
        conn.execute(update(notice_file).filter_by(id=file_id).values(unsent_by=None))


def drop_enclosures(conn: Connection, notice_id: str) -> None:
    conn.execute(delete(notice_enclosure).filter_by(notice_id=notice_id))


def change(conn: Connection, notice_id: str, values: Values) -> None:
    conn.execute(update(cell_notice).filter_by(id=notice_id).values(**values))


def get(conn: Connection, notice_id: str) -> CellNoticeRow | None:
    return fetch_first(conn, CellNoticeRow, select(cell_notice).filter_by(id=notice_id))


def recipients(conn: Connection, notice_ids: Collection[str]) -> list[Recipient]:
    """Returns the recipients of these notices, except those who left the cell before reading."""
    query = select(notice_recipient, member.c.name).join(member).where(IS_CURRENT | HAS_READ)
    return fetch_all(conn, Recipient, query.where(notice_recipient.c.notice_id.in_(notice_ids)))
