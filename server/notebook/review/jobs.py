"""Background jobs for the yearly review."""

from functools import partial

from server.jobs.scheduler import Job
from server.notebook.review.assessments import erase_old_assessments
from server.store.core import CoreServices


def jobs(services: CoreServices) -> list[Job]:
    return [Job("old_assessments", partial(erase_old_assessments, services), max_interval=3600)]
