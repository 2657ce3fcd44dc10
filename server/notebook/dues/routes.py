"""Routes for Party dues."""

from server.http.rate_limits import HEAVY_RATE
from server.http.routing import Route, Who
from server.notebook.dues import api

ROUTES = [
    Route("GET", "/api/cells/{cell_id}/dues/{year}", Who.CELL_LEADER, api.show_year),
    Route("POST", "/api/cells/{cell_id}/dues/{year}", Who.CELL_LEADER, api.record, max_body=768 * 1024, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/dues", Who.PARTICIPANT, api.show_reading),
]  # fmt: skip
