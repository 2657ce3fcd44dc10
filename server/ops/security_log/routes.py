"""Routes of the security log. Filters go in the body, which no proxy writes to its own log."""

from server.http.rate_limits import PEER_RATE
from server.http.routing import Route, StepUp, Who
from server.ops.security_log import api, heads

ROUTES = [
    Route("GET", "/api/admin/security-log", Who.ADMINISTRATOR, api.show_status),
    Route("POST", "/api/admin/security-log/search", Who.ADMINISTRATOR, api.search),
    Route("POST", "/api/admin/security-log/export", Who.ADMINISTRATOR, api.export, StepUp.RECENT),
    Route("POST", "/api/peer/security-log-heads", Who.PEER_BELOW, heads.exchange_heads, rate=PEER_RATE),
]  # fmt: skip
