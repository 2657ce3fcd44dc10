"""Concurrent log appends by eight writers in two processes, one of which is killed."""

import asyncio
import signal
import sys
from pathlib import Path

from server.app import build_services
from server.config import Config
from server.session.log.chain import GENESIS
from server.session.log.fold import fold
from server.store.meeting import events as store
from tests.support.live_session import SESSION, settle
from tests.support.settings import settings
from voting.signing import statement_hash

NOTES = 8  # by each writer
ENDLESS = 10**6  # by each writer of the process that is killed long before


async def writers(folder: Path, url: str, name: str, notes: int) -> asyncio.subprocess.Process:
    return await asyncio.create_subprocess_exec(
        sys.executable,
        "-m",
        "tests.server.meeting.live.writer",
        str(folder),
        url,
        name,
        str(notes),
        stdout=asyncio.subprocess.PIPE,
    )


async def acknowledged(process: asyncio.subprocess.Process, at_most: int = 10**6) -> list[str]:
    notes: list[str] = []
    assert process.stdout
    while len(notes) < at_most and (line := await process.stdout.readline()):
        notes.append(line.decode().strip())
    return notes


async def test_acknowledged_log_appends_survive_killed_writer_process(
    tmp_path: Path, database_url: str
) -> None:
    config = Config.load(settings(tmp_path, database_url))
    await settle(config)
    first = await writers(tmp_path, database_url, "first", NOTES)
    second = await writers(tmp_path, database_url, "second", ENDLESS)
    async with asyncio.timeout(100):
        acked = await acknowledged(second, 10)
        second.kill()
        acked += await acknowledged(second)  # what it had printed before it died
        acked += await acknowledged(first)
        assert await first.wait() == 0
        assert await second.wait() == -signal.SIGKILL
    services = build_services(config)
    lines = await services.database.read(store.entries_after, SESSION, 0)
    head = await services.database.read(store.head, SESSION)
    services.database.close()

    assert [line.seq for line in lines] == list(range(1, len(lines) + 1))
    assert [line.prev for line in lines] == [GENESIS, *(line.hash for line in lines[:-1])]
    assert all(statement_hash(line.header()) == line.hash for line in lines)
    assert head == (lines[-1].seq, lines[-1].hash)
    state = fold(SESSION, (line.logged() for line in lines))
    written = [note.text for note in state.notes]
    assert len(set(written)) == len(written)
    assert set(acked) <= set(written)
    assert {t for t in written if t.startswith("first")} == {t for t in acked if "first" in t}
    assert len([t for t in acked if t.startswith("first")]) == 4 * NOTES
    assert [note.id for note in state.notes] == [f"n{n + 1}" for n in range(len(written))]
