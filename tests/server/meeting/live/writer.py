"""One session log with four writers, as a process that a test can kill.

Usage: python -m tests.server.meeting.live.writer DATABASE_URL SESSION NAME COUNT
Prints each note's name once its append was acknowledged.
"""

import asyncio
import sys
from collections.abc import Callable
from datetime import UTC, datetime
from functools import partial

from server.meeting.live.writer import SessionLog
from server.session.law.context import Events
from server.session.log.events import NoteAdded
from server.session.log.state import State
from server.store.database import Database


async def write(
    url: str, session_id: str, name: str, count: int, acknowledge: Callable[[str], None]
) -> None:
    database = Database(url)
    log = SessionLog(database, lambda _: None)

    async def writer(n: int) -> None:
        for i in range(count):
            text = f"{name}.{n}.{i}"

            def decide(state: State, _now: datetime, text: str = text) -> Events:
                return [NoteAdded(f"n{len(state.notes) + 1}", None, None, text, "opinion")]

            await log.append(session_id, "p01", text, datetime.now(UTC), decide)
            acknowledge(text)

    await asyncio.gather(*(writer(n) for n in range(4)))
    database.close()


if __name__ == "__main__":
    url, session_id, name, count = sys.argv[1:]
    asyncio.run(write(url, session_id, name, int(count), partial(print, flush=True)))
