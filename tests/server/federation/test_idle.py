"""Paired installations that nobody uses write nothing that would cause an interim backup."""

import asyncio

from server.ops.backup.schedule import CONTENT_TABLES
from server.store import changes
from tests.support.handover import SILENT, handed_over, reported
from tests.support.installations import Pair
from tests.support.waiting import until


async def test_idle_workers_write_no_content_tables(pair: Pair, monkeypatch) -> None:
    written, publish = set[str](), changes.write_to_pipe

    def watch(url, change: changes.Change) -> None:
        written.update(change.topics)
        publish(url, change)

    async def is_idle() -> bool:
        written.clear()
        async with pair[0].worker(), pair[1].worker():  # a new worker runs every job and poll
            await asyncio.sleep(4)
        return bool(written) and written.isdisjoint(CONTENT_TABLES)

    monkeypatch.setattr(changes, "write_to_pipe", watch)
    await reported(pair, SILENT)
    await handed_over(pair)
    assert not written.isdisjoint(CONTENT_TABLES)
    await until(is_idle)
