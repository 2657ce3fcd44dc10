"""Numbers of documents that are fixed at the same moment."""

import asyncio

from server.store.database import Database
from server.store.documents import register

YEARS = range(2025, 2027)


async def test_writers_at_once_each_get_the_next_number(database: Database):
    asked = (database.write(register.take, "s1", "c1", YEARS, "decision") for _ in range(24))
    assert sorted(await asyncio.gather(*asked)) == list(range(1, 25))


async def test_a_session_that_is_numbered_twice_at_once_has_one_number(database: Database):
    asked = (database.write(register.assign, "s1", "c1", YEARS, ["minutes"]) for _ in range(8))
    assert set(await asyncio.gather(*asked)) == {(("minutes", 1),)}
