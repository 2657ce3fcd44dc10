"""Routes for exports of sessions."""

from server.http.rate_limits import HEAVY_RATE
from server.http.routing import Route, Who
from server.oversight.exports import api

ROUTES = [
    Route("GET", "/api/sessions/{session_id}/reports/{kind}.{form}", Who.MINUTES_READER, api.read_report, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/export", Who.SESSION_LEADER, api.export_session, rate=HEAVY_RATE),
]  # fmt: skip
