"""The job that checks and imports uploaded lists.

A province's list takes a minute of one core and hundreds of megabytes, so each is handled by a
child process at low priority.
"""

import asyncio
import json
import sys
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path

import structlog

from server.accounts.people.lists.organisation import Source
from server.base.child_processes import child_command
from server.jobs.scheduler import Job
from server.ops.onboarding.outcome import Outcome
from server.ops.onboarding.queries import list_imports
from server.store.core import CoreServices

KEPT_FOR = timedelta(days=7)
TIMEOUT = 30 * 60  # seconds
log = structlog.get_logger()


async def handle_next_list(services: CoreServices) -> datetime | None:
    """Checks or imports the next uploaded list in a child process. Starts over after a crash."""
    database = services.database
    config = services.config
    now = services.clock()
    if await database.read(list_imports.any_older, now - KEPT_FOR):
        await database.write(list_imports.remove_older, now - KEPT_FOR)
    if (due := await database.read(list_imports.next_due)) is None:
        return None
    task = [config.database_url, str(config.keys_dir), due.id, now.isoformat()]
    child = await asyncio.create_subprocess_exec(
        *child_command(sys.executable, "-m", "server.ops.onboarding.stored_lists", background=True),
        stdin=asyncio.subprocess.PIPE,
        cwd=Path(__file__).parents[3],
    )
    try:
        with suppress(TimeoutError):
            await asyncio.wait_for(child.communicate(json.dumps(task).encode()), TIMEOUT)
    finally:
        if child.returncode is None:
            child.kill()
            await child.wait()
    if child.returncode:
        log.error("list_import_failed", status=child.returncode)
        outcome = Outcome()
        outcome.add("error", Source(), "failed")
        failed = {"state": "checked", "summary": outcome.summary().model_dump(mode="json")}
        await database.write(list_imports.advance, due.id, due.state, {**failed, "file": None})
    return services.clock()


def jobs(services: CoreServices) -> list[Job]:
    return [Job("list_imports", partial(handle_next_list, services), ["list_import"], 3600)]
