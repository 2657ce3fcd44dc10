"""The insert that leaves an existing row alone, on both databases."""

from sqlalchemy import select

from server.store import changes
from server.store.database import Connection, Database
from server.store.rows import insert_if_absent
from server.store.tables.ops import stored_file


async def test_duplicate_insert_keeps_first_row_and_signals_no_change(database: Database) -> None:
    def add(conn: Connection, *rows: tuple[str, str]) -> tuple[bool, bool]:
        new = insert_if_absent(conn, stored_file, *({"name": n, "sha256": s} for n, s in rows))
        return new, stored_file.name in changes.collect(conn).topics

    assert await database.write(add) == (False, False)
    assert await database.write(add, ("a", "1")) == (True, True)
    assert await database.write(add, ("a", "2")) == (False, False)
    assert await database.write(add, ("b", "3"), ("a", "4")) == (True, True)
    assert await database.write(add, ("b", "5"), ("a", "6")) == (False, False)
    query = select(*stored_file.c["name", "sha256"]).order_by("name")
    assert await database.read(lambda conn: conn.execute(query).all()) == [("a", "1"), ("b", "3")]
