"""The outbox message kind that reports this installation's health to its committee."""

from dataclasses import replace
from datetime import datetime, timedelta

from server.base.model import Done
from server.base.probe_state import ProbeState
from server.base.release import VERSION
from server.federation.cell.app_client import AppClient
from server.federation.outbox import Kind, Peer, address, poll
from server.federation.protocol.client import PeerClient
from server.federation.protocol.health import HealthReport
from server.ops.condition import HealthStatus, evaluate_alarms
from server.ops.monitoring.health_checks import check_health
from server.store.core import CoreServices
from server.store.federation import peers

PATH = "/api/peer/health"
INTERVAL = timedelta(minutes=2)


def build_report(health: HealthStatus, now: datetime) -> HealthReport:
    """Builds a health report with alarm codes only, as their texts name cells and people."""
    alarms = evaluate_alarms(health, now)
    return HealthReport(
        release=VERSION,
        backup_at=health.backups.good_at if health.backups else None,
        certificate_ends=health.certificate_ends,
        disk_free=min(health.disks.values(), default=None),
        urgent=[alarm.code for alarm in alarms if alarm.urgent],
        warnings=[alarm.code for alarm in alarms if not alarm.urgent],
    )


def health_kind(services: CoreServices, client: PeerClient, app: AppClient) -> Kind[None]:
    probes = ProbeState()

    async def send(to: Peer) -> None:
        health = await check_health(services, probes, services.clock())
        if not await app.is_healthy():
            health = replace(health, app="away")
        await client.post_model(address(to), PATH, build_report(health, services.clock()), Done)

    return replace(poll("health", send, INTERVAL), receivers=peers.committees_above)
