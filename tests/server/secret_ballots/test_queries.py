"""The tables of encrypted ballots and key parts, on both databases."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

from server.base.keys import Keyring
from server.secret_ballots.queries import ballots, secrets
from server.store.database import Connection, Database
from server.store.meeting import cell_boxes

NOW = datetime(2027, 1, 5, tzinfo=UTC)


async def test_ballot_box_secret_is_write_once_until_erased(database: Database, tmp_path: Path):
    keys = Keyring.open(tmp_path / "keys")
    for box, text, stored in (("a", "1", "1"), ("a", "2", "1"), ("b", "3", "3")):
        assert await database.write(secrets.put, keys, "s1", box, "part", text, NOW) == stored
    await secrets.erase(database, "a")
    assert await database.read(secrets.of_box, keys, "a") == {}
    assert await database.read(secrets.of_box, keys, "b") == {"part": "3"}


async def test_session_query_returns_only_counted_ballots(database: Database) -> None:
    def work(conn: Connection) -> None:
        for box, digest in (("a", "1"), ("a", "1"), ("a", "2"), ("b", "3"), ("c", "4")):
            ballots.add(conn, "s1", box, digest, f"ballot {digest}", NOW)
        ballots.keep_counted(conn, "a", ["2"])
        ballots.drop_box(conn, "a")  # a void after the count
        cell_boxes.add(conn, "s1", "b")
        ballots.drop_uncounted(conn, NOW + timedelta(days=1))
        assert [ballots.hashes(conn, box) for box in "abc"] == [{"2"}, {"3"}, set()]
        assert ballots.of_session(conn, "s1") == {"2": "ballot 2"}

    await database.write(work)
