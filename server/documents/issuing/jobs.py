"""Background jobs for issuing and signing documents."""

from functools import partial

from server.documents.issuing.reminders import send_due_reminders
from server.jobs.scheduler import Job
from server.store.core import CoreServices


def jobs(services: CoreServices) -> list[Job]:
    return [Job("signing_reminders", partial(send_due_reminders, services))]
