"""Background jobs for email, SMS and push messages."""

from functools import partial

from server.accounts.messages.sender import send_due
from server.jobs.scheduler import Job
from server.store.core import CoreServices


def jobs(services: CoreServices) -> list[Job]:
    return [
        Job("email", partial(send_due, services, "email"), ["message"]),
        Job("sms", partial(send_due, services, "sms"), ["message"]),
        Job("push", partial(send_due, services, "push"), ["message"]),
    ]
