"""What is due to be read again, and what was asked twice, on both databases."""

from datetime import UTC, datetime, timedelta

from server.store import archive, films
from server.store import tables as t
from server.store.database import Connection, Database

NOW = datetime(2027, 1, 5, tzinfo=UTC)
LATER = NOW + timedelta(days=1)


async def test_what_is_damaged_is_due_sooner_and_twice_is_once(database: Database):
    def work(conn: Connection) -> None:
        conn.execute(t.cell.insert(), {"id": "c", "name": "Chi bộ", "created_at": NOW})
        held = dict.fromkeys(("starts_at", "created_at", "closed_at"), NOW)
        held |= {"id": "s", "cell_id": "c", "mode": "online", "stage": "closed"}
        conn.execute(t.session.insert(), held)
        assert archive.unchecked(conn, NOW, LATER, LATER) == []
        assert archive.unchecked(conn, LATER, NOW, NOW) == ["s"]
        archive.checked(conn, "s", 3, [], NOW)
        assert archive.unchecked(conn, LATER, NOW, LATER) == []
        archive.checked(conn, "s", 3, ["Mất."], NOW)
        assert archive.unchecked(conn, LATER, NOW, LATER) == ["s"]
        assert (archive.count_damaged(conn), archive.damaged(conn)[0]["faults"]) == (1, ["Mất."])
        assert archive.sums(conn, None) == {"sessions": 1, "waiting": 0, "files": 3, "last_at": NOW}
        assert [len(archive.sessions(conn, cell)) for cell in ("c", "other")] == [1, 0]
        for at in (NOW, LATER):
            archive.add_filing(conn, "s", {"place": "archive", "reference": "3", "at": at})
            films.ask(conn, "s", "video", "Chung", at)
        assert archive.transferred(conn)["s"]["at"] == films.first_in_line(conn)["asked_at"] == NOW

    await database.write(work)
