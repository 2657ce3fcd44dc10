"""A secret vote survives worker crashes and server restarts at any step."""

import asyncio
from collections.abc import Callable
from dataclasses import replace
from itertools import count
from pathlib import Path
from typing import Any

from server.store.database import Database
from tests.server.secret_ballots.interrupted import Check, interrupted_vote
from tests.support.installations import Installation
from tests.support.voting_cell import voting_cell


class Died(Exception):
    pass


def dying_after(acts: int) -> Callable[[Any], Any]:
    """Returns a decorator that raises Died after the `acts`-th call has taken effect."""
    calls = count(1)

    def wrap(function: Any) -> Any:
        async def wrapped(*args: Any, **more: Any) -> Any:
            answer = await function(*args, **more)
            if next(calls) >= acts:
                raise Died
            return answer

        return wrapped

    return wrap


async def restart(site: Installation) -> None:
    await site.stop()
    await site.start()


async def test_secret_vote_survives_crashes_at_every_step(tmp_path: Path) -> None:
    deaths = 0
    async with voting_cell(tmp_path) as cell:
        database = Database(cell.cell.config.database_url)
        write = database.write

        async def work_until(done: Check) -> None:
            nonlocal deaths
            for acts in range(1, 20):
                if await done():
                    return
                wrap = dying_after(acts)
                database.write = wrap(write)
                async with cell.job(replace(cell.cell.services, database=database)) as job:
                    job.app.append_event = wrap(job.app.append_event)
                    job.client.post_model = wrap(job.client.post_model)
                    try:
                        await job.run()
                    except Died:
                        deaths += 1
            raise AssertionError((await cell.status())["problem"])

        async def interrupt(_step: str) -> None:
            await asyncio.gather(restart(cell.cell), restart(cell.committee))
            await cell.settled()

        await interrupted_vote(cell, interrupt, work_until)
        database.close()
    assert deaths > 10
