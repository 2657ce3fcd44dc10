"""The installation's health as Prometheus gauges."""

from datetime import datetime

from server.ops.condition import HealthStatus, evaluate_alarms

GaugeValues = dict[str, tuple[str, float]]


def gauges(seen: HealthStatus, now: datetime) -> GaugeValues:
    """The health status as gauges: help text and value by metric name. Pure.

    An unknown value is omitted.
    """
    alarms = {alarm.code: alarm for alarm in evaluate_alarms(seen, now)}
    found: GaugeValues = {
        "ready": ("1 while a session could be held.", not any(a.urgent for a in alarms.values())),
        "alarms": ("Alarms that stand, as /readyz names them.", len(alarms)),
        "database_writable": ("1 while the database takes writes.", seen.database == "ok"),
        "media_up": ("1 while the media engine answers.", seen.media == "ok"),
        "recorder_up": ("1 while the recorder answers and can write.", seen.recorder == "ok"),
        "worker_up": ("1 while a worker works.", seen.worker == "ok"),
        "storage_writable": ("1 while papers and reports can be stored.", seen.storage == "ok"),
        "clock_jump_seconds": (
            "By how much the clock stepped last.",
            seen.clock_jumped[1] if seen.clock_jumped else 0,
        ),
        "delivery_waiting_seconds": (
            "Age of the oldest delivery that another installation has not taken.",
            _age(seen.waiting_since, now),
        ),
    }
    for place, free in seen.disks.items():
        found[f"{place}_disk_free_bytes"] = (f"Room left on the disk of the {place}.", free)
    if seen.certificate_ends:
        left = (seen.certificate_ends - now).total_seconds()
        found["certificate_seconds_left"] = ("Until the first certificate ends.", left)
    if seen.backups:
        good = not (alarms.keys() & {"backup_none", "backup_bad", "backup_late"})
        found["backup_good"] = ("1 while a backup of late could be read again.", good)
        if seen.backups.good_at:
            age = _age(seen.backups.good_at, now)
            found["backup_age_seconds"] = ("Since the last good backup.", age)
    return found


def _age(since: datetime | None, now: datetime) -> float:
    return (now - since).total_seconds() if since else 0
