"""Response models for the alarms on the administrator's page."""

from server.base.model import Model


class AlarmShown(Model):
    code: str
    urgent: bool  # no session can be held now
    title: str
    todo: str


class Alarms(Model):
    alarms: list[AlarmShown]
