"""Background jobs for preparing and convening sessions."""

from functools import partial

from server.jobs.scheduler import Job
from server.meeting.convening.previews import drop_stale_previews
from server.store.core import CoreServices


def jobs(services: CoreServices) -> list[Job]:
    return [Job("stale_previews", partial(drop_stale_previews, services), max_interval=600)]
