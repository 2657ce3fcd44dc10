"""Background jobs that remove what is left of destroyed records."""

from functools import partial

from server.jobs.scheduler import Job
from server.ops.remains.database_copies import expire_database_copies
from server.ops.remains.former_folders import FormerFolders
from server.ops.remains.old_versions import purge_old_versions
from server.store.core import CoreServices

HOUR = 3600
DESTRUCTIONS = ("disposal", "kept_recording", "revocation")  # the tables that record them


def jobs(services: CoreServices) -> list[Job]:
    expire_copies = partial(expire_database_copies, services)
    delete_in_former_folders = FormerFolders(services).delete_destroyed
    return [
        # These two are shared, because each host has a data folder of its own.
        Job("database_copies", expire_copies, max_interval=HOUR, shared=True),
        Job("former_folders", delete_in_former_folders, DESTRUCTIONS, HOUR, shared=True),
        Job("old_versions", partial(purge_old_versions, services), max_interval=HOUR),
    ]
