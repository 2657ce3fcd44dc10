"""Handlers for operators and monitoring: health, readiness, metrics, alarms and jobs."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime

from starlette.responses import JSONResponse, Response

from server.accounts.identity.throttling import is_any_address_throttled
from server.base.errors import Unavailable
from server.base.texts import catalogue, say
from server.http.call import Call
from server.jobs import queries as job_queries
from server.meeting.live.service import session_service
from server.ops.alarm_texts import describe_alarm
from server.ops.backup.schedule import folder_on_data_disk
from server.ops.condition import HealthStatus, evaluate_alarms
from server.ops.models import Alarms, BackgroundJob, BackgroundJobs
from server.ops.monitoring.health_checks import are_processes_well, check_database, check_health
from server.ops.queries import counts
from server.store.tables.ops import JobStatus

COUNTED = {
    "sign_ins": "Sign-ins that have not ended.",
    "sessions_running": "Sessions that are open now.",
    "events": "Events in all logs.",
    "outbox_waiting": "Deliveries to other installations that are not acknowledged yet.",
}
GaugeValues = dict[str, tuple[str, float]]
_ERROR_TEXTS = {"AppUnavailable": "app", "BlobMissing": "file"}  # else the code is the text's key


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
        gateway = ["gateway"] if services.config.gateway.enabled else []
        names = ["database", "recorder", "worker", *gateway]
        return JSONResponse({"checks": dict.fromkeys(names, "ok")})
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
    if health.gateway:
        checks["gateway"] = health.gateway
    body = {
        "status": "not ready" if urgent else "ok",
        "checks": checks,
        "sign_in": "unknown" if health.database == "away" else await _sign_in(call),
        "why": urgent,
        "warnings": [alarm.code for alarm in alarms if not alarm.urgent],
    }
    return JSONResponse(body, 503 if urgent else 200)


async def readyz_app(call: Call) -> Response:
    """Answers a load balancer's check: 503 if this process cannot use the database.

    Nothing else counts, not even a full disk: another process would do no better.
    """
    database = await check_database(call.services)
    ready = database in ("ok", "full")
    body = {"status": "ok" if ready else "not ready", "checks": {"database": database}}
    return JSONResponse(body, 200 if ready else 503)


async def metrics(call: Call) -> Response:
    services = call.services
    health = await check_health(services, services.probes, call.now)
    if health.database != "away":  # otherwise the gauges below report it without delay
        with suppress(Unavailable):
            for name, count in (await services.database.read(counts.all_counts, call.now)).items():
                services.metrics.set_gauge(name, COUNTED[name], count)
            statuses = await services.database.read(job_queries.all_statuses)
            for name, (text, values) in job_gauges(statuses).items():
                services.metrics.set_labelled_gauge(name, text, "name", values)
    for name, (text, value) in gauges(health, call.now).items():
        services.metrics.set_gauge(name, text, value)
    return Response(services.metrics.render(), media_type="text/plain; version=0.0.4")


async def list_alarms(call: Call) -> Alarms:
    """Lists the active alarms for the administrator, each with its remedy."""
    services = call.services
    health = await check_health(services, services.probes, call.now)
    folder = await services.database.read(folder_on_data_disk)
    return Alarms(
        alarms=[describe_alarm(alarm) for alarm in evaluate_alarms(health, call.now)],
        backup_warning=say("check.backup_same_disk", folder=folder) if folder else "",
    )


async def list_jobs(call: Call) -> BackgroundJobs:
    """Lists the background jobs with their next run, last success and last failure."""
    statuses = await call.services.database.read(job_queries.all_statuses)
    return BackgroundJobs(jobs=[describe_job(status) for status in statuses])


async def _sign_in(call: Call) -> str:
    """Returns `slowed` if an IP address is throttled after failed sign-ins."""
    try:
        slowed = await call.services.database.read(is_any_address_throttled, call.now)
    except Exception:
        return "unknown"
    return "slowed" if slowed else "ok"


def gauges(health: HealthStatus, now: datetime) -> GaugeValues:
    """Converts the health status to Prometheus gauges, omitting unknown values. Pure."""
    alarms = {alarm.code: alarm for alarm in evaluate_alarms(health, now)}
    values: GaugeValues = {
        "ready": ("1 while a session could be held.", not any(a.urgent for a in alarms.values())),
        "alarms": ("Alarms that stand, as /readyz names them.", len(alarms)),
        "database_writable": ("1 while the database takes writes.", health.database == "ok"),
        "media_up": ("1 while the media engine answers.", health.media == "ok"),
        "recorder_up": ("1 while the recorder answers and can write.", health.recorder == "ok"),
        "worker_up": ("1 while a worker works.", health.worker == "ok"),
        "storage_writable": ("1 while papers and reports can be stored.", health.storage == "ok"),
        "clock_jump_seconds": (
            "By how much the clock stepped last.",
            health.clock_jumped[1] if health.clock_jumped else 0,
        ),
        "delivery_waiting_seconds": (
            "Age of the oldest delivery that another installation has not taken.",
            _age(health.waiting_since, now),
        ),
    }
    if health.gateway:
        values["gateway_up"] = ("1 while the SIP gateway can take calls.", health.gateway == "ok")
    for place, free in health.disks.items():
        values[f"{place}_disk_free_bytes"] = (f"Room left on the disk of the {place}.", free)
    if health.certificate_ends:
        left = (health.certificate_ends - now).total_seconds()
        values["certificate_seconds_left"] = ("Until the first certificate ends.", left)
    if health.backups:
        good = not (alarms.keys() & {"backup_none", "backup_bad", "backup_late"})
        values["backup_good"] = ("1 while a backup of late could be read again.", good)
        if health.backups.good_at:
            age = _age(health.backups.good_at, now)
            values["backup_age_seconds"] = ("Since the last good backup.", age)
    return values


def _age(since: datetime | None, now: datetime) -> float:
    return (now - since).total_seconds() if since else 0


def describe_job(status: JobStatus) -> BackgroundJob:
    code = f"jobs.{status.name}"
    return BackgroundJob(
        name=status.name,
        title=say(code) if code in catalogue() else status.name,  # a job of another release
        due_at=status.due_at,
        last_success_at=status.last_success_at,
        last_error_at=status.last_error_at,
        last_error=_describe_error(status.last_error) if status.last_error else "",
        failures=status.failures,
    )


def _describe_error(code: str) -> str:
    known = catalogue().get(f"job_error.{_ERROR_TEXTS.get(code, code)}")
    return known or say("job_error.other", code=code)


def job_gauges(statuses: Sequence[JobStatus]) -> dict[str, tuple[str, dict[str, float]]]:
    """Returns the jobs' Prometheus gauges as help text and value by job. A missing time is 0."""
    return {
        "job_due_timestamp_seconds": (
            "When the job runs next, unless a change wakes it earlier.",
            {job.name: _seconds(job.due_at) for job in statuses},
        ),
        "job_last_success_timestamp_seconds": (
            "When the job last ran without an error.",
            {job.name: _seconds(job.last_success_at) for job in statuses},
        ),
        "job_last_error_timestamp_seconds": (
            "When the job last failed.",
            {job.name: _seconds(job.last_error_at) for job in statuses},
        ),
        "job_failures": (
            "Failures of the job since its last success.",
            {job.name: job.failures for job in statuses},
        ),
    }


def _seconds(time: datetime | None) -> float:
    return time.timestamp() if time else 0
