"""Background jobs for officers' figures, search and daily notice."""

from functools import partial

from server.jobs.scheduler import Job
from server.oversight.desk.daily_notice import send_daily_notices
from server.oversight.desk.indexing import Indexer
from server.store.core import CoreServices


def jobs(services: CoreServices) -> list[Job]:
    return [
        Job(
            "search_index",
            Indexer(services).run,
            woken_by=["session", "inbox"],
            max_interval=300,
            min_interval=2,
        ),
        Job("daily_notices", partial(send_daily_notices, services), max_interval=3600),
    ]
