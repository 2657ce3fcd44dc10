"""Queries for the ballot boxes for which the cell's worker has pending work."""

from sqlalchemy import Connection, delete, select, update

from server.store.rows import KEYS, fetch_all, fetch_grouped, insert_if_absent
from server.store.tables.meeting import CellBoxRow, cell_box


def add(conn: Connection, session_id: str, box: str) -> None:
    insert_if_absent(conn, cell_box, {"id": box, "session_id": session_id})


def all_boxes(conn: Connection) -> list[CellBoxRow]:
    return fetch_all(conn, CellBoxRow, select(cell_box))


def problem(conn: Connection, box: str) -> str | None:
    return conn.scalar(select(cell_box.c.problem).where(cell_box.c.id == box)) or None


def set_problem(conn: Connection, box: str, sentence: str) -> None:
    conn.execute(update(cell_box).where(cell_box.c.id == box).values(problem=sentence))


def note_part(conn: Connection, box: str, person: str, held: bool) -> None:
    """Records whether a vote counter's device still has its part of a ballot box's key."""
    row = cell_box.c.id == box
    known = conn.scalar(select(cell_box.c.without_part).where(row).with_for_update()) or ""
    people = set(known.split()) - {person} if held else {*known.split(), person}
    conn.execute(update(cell_box).where(row).values(without_part=" ".join(sorted(people))))


def without_part(conn: Connection, session_ids: list[str]) -> dict[str, frozenset[tuple[str, str]]]:
    """Returns, by session, the (ballot box, vote counter) pairs whose key part is lost."""
    query = select(*cell_box.c["session_id", "id", "without_part"])
    rows = fetch_grouped(conn, query.where(cell_box.c.session_id.in_(KEYS)), session_ids)
    return {
        id_: frozenset((box, person) for box, people in rows[id_] for person in people.split())
        for id_ in session_ids
    }


def remove(conn: Connection, box: str) -> None:
    conn.execute(delete(cell_box).where(cell_box.c.id == box))
