"""Response models for the alarms and background jobs on the administrator's page."""

from datetime import datetime

from server.base.interface_text import InterfaceText
from server.base.model import Model


class AlarmShown(Model):
    code: str
    urgent: bool  # no session can be held now
    title: InterfaceText
    todo: InterfaceText


class Alarms(Model):
    alarms: list[AlarmShown]
    # Empty unless the backups share the data's disk. It is no alarm, because the server cannot
    # see a copy that the operator makes elsewhere.
    backup_warning: InterfaceText


class BackgroundJob(Model):
    name: str
    title: InterfaceText
    due_at: datetime
    last_success_at: datetime | None
    last_error_at: datetime | None
    last_error: str
    failures: int  # since the last success


class BackgroundJobs(Model):
    jobs: list[BackgroundJob]
