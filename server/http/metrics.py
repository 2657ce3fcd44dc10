"""Prometheus metrics: counts and times per route template, never per person."""

from collections.abc import Mapping

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, generate_latest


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
        """Sets the Prometheus gauge `chibo_<name>`, creating it with the help text `text`."""
        if name not in self._gauges:
            self._gauges[name] = Gauge(f"chibo_{name}", text, registry=self.registry)
        self._gauges[name].set(value)

    def set_labelled_gauge(
        self, name: str, text: str, label: str, values: Mapping[str, float]
    ) -> None:
        """Replaces all series of `chibo_<name>`, one for each value of the label."""
        if name not in self._gauges:
            self._gauges[name] = Gauge(f"chibo_{name}", text, (label,), registry=self.registry)
        self._gauges[name].clear()
        for labelled, value in values.items():
            self._gauges[name].labels(labelled).set(value)

    def render(self) -> bytes:
        """Renders the metrics in Prometheus's text format."""
        return generate_latest(self.registry)
