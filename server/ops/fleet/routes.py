"""Routes for the health reports of lower installations."""

from server.http.rate_limits import PEER_RATE
from server.http.routing import Route, Who
from server.ops.fleet import api

ROUTES = [
    Route("GET", "/api/admin/peers/health", Who.ADMINISTRATOR, api.show_health),
    Route("POST", "/api/peer/health", Who.PEER_BELOW, api.receive_health, rate=PEER_RATE),
]  # fmt: skip
