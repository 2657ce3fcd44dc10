"""Routes for health checks, alarms and metrics."""

from server.http.routing import Route, Who
from server.ops import api

ROUTES = [
    Route("GET", "/healthz", Who.ANYONE, api.healthz),
    Route("GET", "/readyz", Who.ANYONE, api.readyz),
    Route("GET", "/readyz/app", Who.ANYONE, api.readyz_app),
    Route("GET", "/api/admin/alarms", Who.ADMINISTRATOR, api.list_alarms),
    Route("GET", "/api/admin/jobs", Who.ADMINISTRATOR, api.list_jobs),
    Route("GET", "/metrics", Who.METRICS, api.metrics),
]  # fmt: skip
