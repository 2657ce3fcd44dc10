"""Assigning document numbers under concurrent writes."""

import asyncio

from server.documents.issuing.queries import register
from server.store.database import Database

YEARS = range(2025, 2027)


async def test_concurrent_writers_get_consecutive_document_numbers(database: Database):
    writes = (database.write(register.take, "s1", "c1", YEARS, "decision") for _ in range(24))
    assert sorted(await asyncio.gather(*writes)) == list(range(1, 25))


async def test_concurrent_numbering_of_one_session_assigns_one_number(database: Database):
    writes = (database.write(register.assign, "s1", "c1", YEARS, ["minutes"]) for _ in range(8))
    assert set(await asyncio.gather(*writes)) == {(("minutes", 1),)}
