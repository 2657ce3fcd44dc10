"""Background jobs for officers' figures and search."""

from server.jobs.scheduler import Job
from server.oversight.desk.indexing import Indexer
from server.store.core import CoreServices


def jobs(services: CoreServices) -> list[Job]:
    return [Job("search_index", Indexer(services).run, ["session", "inbox"], 300, 2)]
