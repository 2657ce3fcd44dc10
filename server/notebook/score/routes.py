"""Routes for a session's prepared quality score."""

from server.http.routing import Route, Who
from server.notebook.score import api

ROUTES = [
    Route("GET", "/api/sessions/{session_id}/score", Who.PARTICIPANT, api.show),
    Route("PUT", "/api/sessions/{session_id}/score", Who.SESSION_LEADER, api.prepare),
]  # fmt: skip
