"""The health of every installation that reports here, the worst first."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Literal, get_args

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.base.names import title_order
from server.base.texts import UnknownText, say
from server.federation.peers.formats import announced_formats
from server.federation.protocol.health import HealthReport
from server.ops.condition import PEER_SILENT
from server.ops.queries import health
from server.ops.queries.health import PeerContact
from server.store.database import Connection

State = Literal["silent", "urgent", "warning", "unreported", "good"]  # the worst first
REPORT_LASTS = timedelta(minutes=10)  # several intervals, and the outbox's longest backoff


class PeerAlarm(Model):
    code: str
    name: InterfaceText
    urgent: bool


class PeerHealth(Model):
    """All from `release` on is as of `reported_at`, and as the installation itself says."""

    id: str
    name: str
    state: State
    seen_at: datetime | None
    reported_at: datetime | None
    outdated: bool  # the report is too old to say how it is now
    release: str
    backup_at: datetime | None = None
    certificate_ends: datetime | None = None
    disk_free: int | None = None  # bytes
    alarms: list[PeerAlarm]


class FleetHealth(Model):
    installations: list[PeerHealth]


def fleet_health(conn: Connection, now: datetime, unsaved: Mapping[str, datetime]) -> FleetHealth:
    """Lists the health of the installations that report to this one, worst first.

    `unsaved` holds last-contact times that are not yet in the database.
    """
    fleet = []
    for row in health.contacts(conn):
        seen_at = max(filter(None, (row.seen_at, unsaved.get(row.id))), default=None)
        formats = None if row.report else announced_formats(conn, row.id)
        fleet.append(peer_health(row, seen_at, formats.release if formats else "", now))
    fleet.sort(key=lambda peer: (get_args(State).index(peer.state), title_order(peer.name)))
    return FleetHealth(installations=fleet)


def peer_health(
    row: PeerContact, seen_at: datetime | None, release: str, now: datetime
) -> PeerHealth:
    """Derives another installation's health from its last report and last contact.

    `release` is the version to show if it has sent no report.
    """
    report = HealthReport.model_validate(row.report) if row.report else None
    facts = report.model_dump(exclude={"urgent", "warnings"}) if report else {"release": release}
    codes = [*report.urgent, *report.warnings] if report else []
    alarms = [_alarm(code, bool(report and code in report.urgent)) for code in dict.fromkeys(codes)]
    outdated = row.reported_at is None or abs(now - row.reported_at) > REPORT_LASTS
    state: State = "good"
    if now - (seen_at or row.confirmed_at) > PEER_SILENT:
        state = "silent"
    elif alarms:
        state = "urgent" if alarms[0].urgent else "warning"
    elif outdated:
        state = "unreported"
    return PeerHealth.from_row(
        row, state=state, seen_at=seen_at, alarms=alarms, outdated=outdated, **facts
    )


def _alarm(code: str, urgent: bool) -> PeerAlarm:
    try:
        return PeerAlarm(code=code, name=say(f"alarm.{code}.name"), urgent=urgent)
    except UnknownText:  # an alarm code of a later release
        return PeerAlarm(code=code, name=code, urgent=urgent)
