"""Background jobs for members' confirmations of a session."""

from functools import partial

from server.jobs.scheduler import Job
from server.oversight.confirmations.asking import ask_members
from server.store.core import CoreServices


def jobs(services: CoreServices) -> list[Job]:
    return [Job("confirmations", partial(ask_members, services), ["inbox", "registered_member"])]
