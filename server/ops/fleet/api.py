"""HTTP handlers for the health of the installations that report here."""

from server.base.model import Done
from server.federation.protocol.health import HealthReport
from server.http.call import Call
from server.ops.fleet.overview import FleetHealth, fleet_health
from server.ops.queries import health


async def receive_health(call: Call[HealthReport]) -> Done:
    peer_id = call.peer_id
    report = call.body.model_dump(mode="json")
    await call.services.database.write(health.record_report, peer_id, report, call.now)
    return Done()


async def show_health(call: Call) -> FleetHealth:
    unsaved = dict(call.services.probes.peers_seen)
    return await call.services.database.read(fleet_health, call.now, unsaved)
