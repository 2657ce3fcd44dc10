"""Worker job that renders the requested MP4 exports of recordings, one at a time."""

import asyncio
from datetime import datetime
from functools import partial

from server.jobs.scheduler import Job
from server.recordings.queries import films
from server.recordings.tables import FilmRow
from server.store.core import CoreServices
from signaling.shared.tasks import spawn

POLL_INTERVAL = 0.5  # seconds; ffmpeg ends this soon after somebody has stopped the film


async def render_next_film(services: CoreServices) -> datetime | None:
    """Renders the next queued MP4 export until done or stopped, then asks to run again at once."""
    row = await services.database.read(films.next_queued)
    if row is None:
        return None
    from server.recordings.films.assembly import (
        FilmRenderJob,  # imported late, to keep the worker's start-up fast
    )

    work = spawn(FilmRenderJob(services, row).run())
    try:
        while not work.done() and await _is_still_wanted(services, row):
            await asyncio.wait([work], timeout=POLL_INTERVAL)
    finally:
        work.cancel()
        await asyncio.gather(work, return_exceptions=True)
    return services.clock()


async def _is_still_wanted(services: CoreServices, row: FilmRow) -> bool:
    now = (await services.database.read(films.films_by_kind, row.session_id)).get(row.kind)
    return now is not None and now.state != "stopped" and now.asked_at == row.asked_at


def jobs(services: CoreServices) -> list[Job]:
    return [Job("films", partial(render_next_film, services), ["film"])]
