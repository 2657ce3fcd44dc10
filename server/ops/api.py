"""Handlers for operators and monitoring: health, readiness, metrics, alarms and jobs."""

from contextlib import suppress

from starlette.responses import JSONResponse, Response

from server.accounts.identity.throttling import is_any_address_throttled
from server.base.errors import Unavailable
from server.http.call import Call
from server.meeting.live.service import session_service
from server.ops.alarm_texts import describe_alarm
from server.ops.condition import evaluate_alarms
from server.ops.models import Alarms, BackgroundJobs
from server.ops.monitoring.gauges import gauges
from server.ops.monitoring.health_checks import are_processes_well, check_health
from server.ops.monitoring.job_status import describe_job, job_gauges
from server.store.ops import counts, jobs

COUNTED = {
    "sign_ins": "Sign-ins that have not ended.",
    "sessions_running": "Sessions that are open now.",
    "events": "Events in all logs.",
    "outbox_waiting": "Deliveries to other installations that are not acknowledged yet.",
}


async def healthz(_call: Call) -> Response:
    """This process answers. Nothing else is asked, so that a slow database restarts nobody."""
    return JSONResponse({"status": "ok"})


async def readyz(call: Call) -> Response:
    """Whether a session could be held now; 503 if not. `why` says what stands in the way,
    `warnings` what will before long: codes of alarms.

    The supervisor adds `?processes=1`. While no session is running and its processes are well,
    the answer then says only that."""
    services = call.services
    brief = call.request.query_params.get("processes") == "1" and session_service(services).hub.idle
    if brief and await are_processes_well(services, services.probes, call.now):
        return JSONResponse({"checks": dict.fromkeys(("database", "recorder", "worker"), "ok")})
    seen = await check_health(services, services.probes, call.now)
    alarms = evaluate_alarms(seen, call.now)
    why = [alarm.code for alarm in alarms if alarm.urgent]
    checks = {
        "database": seen.database,
        "media": seen.media,
        "storage": seen.storage,
        "recorder": seen.recorder,
        "worker": seen.worker,
    }
    body = {
        "status": "not ready" if why else "ok",
        "checks": checks,
        "sign_in": "unknown" if seen.database == "away" else await _sign_in(call),
        "why": why,
        "warnings": [alarm.code for alarm in alarms if not alarm.urgent],
    }
    return JSONResponse(body, 503 if why else 200)


async def metrics(call: Call) -> Response:
    services = call.services
    seen = await check_health(services, services.probes, call.now)
    if seen.database != "away":  # the gauges below say so, and whoever asks does not wait long
        with suppress(Unavailable):
            for name, count in (await services.database.read(counts.all_counts, call.now)).items():
                services.metrics.set_gauge(name, COUNTED[name], count)
            statuses = await services.database.read(jobs.all_statuses)
            for name, (text, values) in job_gauges(statuses).items():
                services.metrics.set_labelled_gauge(name, text, "name", values)
    for name, (text, value) in gauges(seen, call.now).items():
        services.metrics.set_gauge(name, text, value)
    return Response(services.metrics.render(), media_type="text/plain; version=0.0.4")


async def list_alarms(call: Call) -> Alarms:
    """What the administrator should do something about, and what."""
    services = call.services
    seen = await check_health(services, services.probes, call.now)
    return Alarms(alarms=[describe_alarm(alarm) for alarm in evaluate_alarms(seen, call.now)])


async def list_jobs(call: Call) -> BackgroundJobs:
    """The worker's background jobs: when each is due, last succeeded and last failed."""
    statuses = await call.services.database.read(jobs.all_statuses)
    return BackgroundJobs(jobs=[describe_job(status) for status in statuses])


async def _sign_in(call: Call) -> str:
    """`slowed`: so much was mistyped behind one address that people there have to wait, though
    everything works."""
    try:
        slowed = await call.services.database.read(is_any_address_throttled, call.now)
    except Exception:
        return "unknown"
    return "slowed" if slowed else "ok"
