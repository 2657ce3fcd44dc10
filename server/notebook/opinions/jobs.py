"""Background jobs for members' questions and opinions."""

from functools import partial

from server.jobs.scheduler import Job
from server.notebook.opinions.exchange import erase_old_opinions
from server.store.core import CoreServices


def jobs(services: CoreServices) -> list[Job]:
    return [Job("old_opinions", partial(erase_old_opinions, services), max_interval=3600)]
