"""Concurrent reads and writes share transactions, and each behaves as if it ran alone."""

import asyncio
import threading

from sqlalchemy import event, insert, select

from server.store.batching import Batcher
from server.store.changes import current_writer
from server.store.database import Connection, Database
from server.store.tables.people import cell
from tests.support.desk import NOW


def add(conn: Connection, name: str) -> str:
    conn.execute(insert(cell).values(id=name, name=name, created_at=NOW))
    if name == "bad":
        raise ValueError(name)
    return name


def exist(conn: Connection, names: list[str]) -> list[bool]:
    ids = set(conn.scalars(select(cell.c.id)))
    return [name in ids for name in names]


async def test_concurrent_writes_share_one_commit_on_sqlite(database: Database) -> None:
    names, commits = [f"c{n}" for n in range(30)], list[Connection]()
    event.listen(database.engine, "commit", commits.append)
    assert await asyncio.gather(*(database.write_batched(add, name) for name in names)) == names
    assert len(commits) == (1 if database.sqlite else 30)
    assert all(await database.read(exist, names))


async def test_failed_write_is_rolled_back_without_affecting_batch(database: Database) -> None:
    names = ["a", "b", "bad", "c"]
    writes = (database.write_batched(add, name) for name in names)
    outcomes = await asyncio.gather(*writes, return_exceptions=True)
    assert [type(outcome) for outcome in outcomes] == [str, str, ValueError, str]
    stored = await asyncio.gather(*(database.read_batched(exist, name) for name in names))
    assert stored == [True, True, False, True]


async def test_batched_read_sees_commit_made_during_earlier_batch(database: Database):
    has_read, go_on = threading.Event(), threading.Event()

    def slowly(conn: Connection, names: list[str]) -> list[bool]:
        stored = exist(conn, names)
        has_read.set()
        go_on.wait(10)
        return stored

    early = asyncio.create_task(database.read_batched(slowly, "a"))
    await asyncio.to_thread(has_read.wait, 10)
    await database.write(add, "a")
    asyncio.get_running_loop().call_soon(go_on.set)
    assert await database.read_batched(slowly, "a")
    assert not await early


async def test_cancelled_caller_does_not_affect_rest_of_batch(database: Database) -> None:
    first, second = (asyncio.create_task(database.write_batched(add, name)) for name in "ab")
    await asyncio.sleep(0)
    first.cancel()
    assert await second == "b"


async def test_batch_does_not_inherit_first_callers_context() -> None:
    async def writers(items: list[int]) -> list[str]:
        return [current_writer.get() for _ in items]

    async def as_job() -> str:
        current_writer.set("reports")
        return await batcher.submit(1)

    batcher = Batcher(writers)
    assert await asyncio.gather(as_job(), batcher.submit(2)) == ["", ""]
