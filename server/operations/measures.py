"""Prometheus metrics: counts and times per route template, never per person."""

from datetime import datetime

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, generate_latest

from server.operations.condition import HealthStatus, evaluate_alarms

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


class Metrics:
    """The metrics of one process, in a registry of their own so that tests can run many."""

    def __init__(self) -> None:
        self.registry = CollectorRegistry()
        self._requests = Counter(
            "chibo_http_requests_total",
            "Answers by route template and status.",
            ("method", "route", "status"),
            registry=self.registry,
        )
        self._seconds = Histogram(
            "chibo_http_request_seconds",
            "Time to answer; for sockets, how long they stayed.",
            ("method", "route"),
            buckets=(0.01, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10),
            registry=self.registry,
        )
        self._gauges: dict[str, Gauge] = {}

    def observe_request(self, method: str, route: str, status: int, seconds: float) -> None:
        self._requests.labels(method, route, str(status)).inc()
        self._seconds.labels(method, route).observe(seconds)

    def set_gauge(self, name: str, text: str, value: float) -> None:
        """Sets `chibo_<name>`; `text` says what it counts."""
        if name not in self._gauges:
            self._gauges[name] = Gauge(f"chibo_{name}", text, registry=self.registry)
        self._gauges[name].set(value)

    def render(self) -> bytes:
        """The text format that Prometheus scrapes."""
        return generate_latest(self.registry)
