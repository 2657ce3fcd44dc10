"""The cell's boxes on which its worker has something left to do."""

from dataclasses import dataclass

from sqlalchemy import Connection, delete, select, update

from server.store.boxes.inserting import insert_if_absent
from server.store.rows import fetch_all
from server.store.tables.boxes import cell_box


@dataclass(frozen=True, slots=True)
class CellBoxRow:
    id: str
    session_id: str
    problem: str


def add(conn: Connection, session_id: str, box: str) -> None:
    insert_if_absent(conn, cell_box, id=box, session_id=session_id)


def all_boxes(conn: Connection) -> list[CellBoxRow]:
    return fetch_all(conn, CellBoxRow, select(cell_box))


def problem(conn: Connection, box: str) -> str | None:
    return conn.scalar(select(cell_box.c.problem).where(cell_box.c.id == box)) or None


def set_problem(conn: Connection, box: str, sentence: str) -> None:
    conn.execute(update(cell_box).where(cell_box.c.id == box).values(problem=sentence))


def remove(conn: Connection, box: str) -> None:
    conn.execute(delete(cell_box).where(cell_box.c.id == box))
