"""Background jobs for rehearsal sessions."""

from functools import partial

from server.jobs.scheduler import Job
from server.notebook.rehearsal.lifetime import end_and_remove_rehearsals
from server.store.core import CoreServices


def jobs(services: CoreServices) -> list[Job]:
    return [
        Job(
            "rehearsals",
            partial(end_and_remove_rehearsals, services),
            woken_by=["session"],
            max_interval=300,
            min_interval=5,
        )
    ]
