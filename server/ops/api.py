"""Handlers for operators and monitoring: health, readiness, metrics, alarms and jobs."""

from contextlib import suppress

from starlette.responses import JSONResponse, Response

from server.accounts.identity.throttling import is_any_address_throttled
from server.base.errors import Unavailable
from server.http.call import Call
from server.jobs import queries as queries_jobs
from server.meeting.live.service import session_service
from server.ops.alarm_texts import describe_alarm
from server.ops.condition import evaluate_alarms
from server.ops.models import Alarms, BackgroundJobs
from server.ops.monitoring.gauges import gauges
from server.ops.monitoring.health_checks import are_processes_well, check_health
from server.ops.monitoring.job_status import describe_job, job_gauges
from server.ops.queries import counts

COUNTED = {
    "sign_ins": "Sign-ins that have not ended.",
    "sessions_running": "Sessions that are open now.",
    "events": "Events in all logs.",
    "outbox_waiting": "Deliveries to other installations that are not acknowledged yet.",
}


async def healthz(_call: Call) -> Response:
    """Answers the liveness check. Tests nothing, so that a slow database causes no restart."""
    return JSONResponse({"status": "ok"})


async def readyz(call: Call) -> Response:
    """Answers the readiness check: 503 if a session could not be held now.

    `why` lists the codes of urgent alarms, and `warnings` the others. The supervisor adds
    `?processes=1`, which checks only the processes while they are healthy and no session runs.
    """
    services = call.services
    brief = call.request.query_params.get("processes") == "1" and session_service(services).hub.idle
    if brief and await are_processes_well(services, services.probes, call.now):
        return JSONResponse({"checks": dict.fromkeys(("database", "recorder", "worker"), "ok")})
    health = await check_health(services, services.probes, call.now)
    alarms = evaluate_alarms(health, call.now)
    urgent = [alarm.code for alarm in alarms if alarm.urgent]
    checks = {
        "database": health.database,
        "media": health.media,
        "storage": health.storage,
        "recorder": health.recorder,
        "worker": health.worker,
    }
    body = {
        "status": "not ready" if urgent else "ok",
        "checks": checks,
        "sign_in": "unknown" if health.database == "away" else await _sign_in(call),
        "why": urgent,
        "warnings": [alarm.code for alarm in alarms if not alarm.urgent],
    }
    return JSONResponse(body, 503 if urgent else 200)


async def metrics(call: Call) -> Response:
    services = call.services
    health = await check_health(services, services.probes, call.now)
    if health.database != "away":  # otherwise the gauges below report it without delay
        with suppress(Unavailable):
            for name, count in (await services.database.read(counts.all_counts, call.now)).items():
                services.metrics.set_gauge(name, COUNTED[name], count)
            statuses = await services.database.read(queries_jobs.all_statuses)
            for name, (text, values) in job_gauges(statuses).items():
                services.metrics.set_labelled_gauge(name, text, "name", values)
    for name, (text, value) in gauges(health, call.now).items():
        services.metrics.set_gauge(name, text, value)
    return Response(services.metrics.render(), media_type="text/plain; version=0.0.4")


async def list_alarms(call: Call) -> Alarms:
    """Lists the active alarms for the administrator, each with its remedy."""
    services = call.services
    health = await check_health(services, services.probes, call.now)
    return Alarms(alarms=[describe_alarm(alarm) for alarm in evaluate_alarms(health, call.now)])


async def list_jobs(call: Call) -> BackgroundJobs:
    """Lists the background jobs with their next run, last success and last failure."""
    statuses = await call.services.database.read(queries_jobs.all_statuses)
    return BackgroundJobs(jobs=[describe_job(status) for status in statuses])


async def _sign_in(call: Call) -> str:
    """Returns the sign-in status: `slowed` if an address is throttled after failed attempts."""
    try:
        slowed = await call.services.database.read(is_any_address_throttled, call.now)
    except Exception:
        return "unknown"
    return "slowed" if slowed else "ok"
