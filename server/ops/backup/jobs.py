"""Background jobs for backups."""

from functools import partial

from server.jobs.scheduler import Job
from server.ops.backup.schedule import CONTENT_TABLES, back_up_when_due, note_change
from server.ops.backup.unrestored_list import update_list
from server.store.core import CoreServices


def jobs(services: CoreServices) -> list[Job]:
    return [
        Job("backup", partial(back_up_when_due, services), max_interval=60),
        Job("backup_changes", partial(note_change, services), CONTENT_TABLES, 30 * 86400, 30),
        Job("unrestored_files", partial(update_list, services), ["archive_check"]),
    ]
