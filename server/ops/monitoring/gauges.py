"""The installation's health as Prometheus gauges."""

from datetime import datetime

from server.ops.condition import HealthStatus, evaluate_alarms

GaugeValues = dict[str, tuple[str, float]]


def gauges(health: HealthStatus, now: datetime) -> GaugeValues:
    """The health status as gauges: help text and value by metric name. Pure.

    An unknown value is omitted.
    """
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
