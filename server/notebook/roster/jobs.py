"""Background jobs for roster changes, Party groups and the secretary's handover."""

from functools import partial

from server.jobs.scheduler import Job
from server.notebook.roster.reminders import remind_of_probations
from server.store.core import CoreServices


def jobs(services: CoreServices) -> list[Job]:
    return [
        Job(
            "probation_reminders",
            partial(remind_of_probations, services),
            woken_by=["member"],
            max_interval=3600,
            min_interval=5,
        )
    ]
