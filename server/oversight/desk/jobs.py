"""Background jobs for officers' figures and search."""

from server.jobs.scheduler import Job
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
        )
    ]
