"""Routes for rehearsal sessions."""

from server.http.rate_limits import HEAVY_RATE
from server.http.routing import Route, Who
from server.notebook.rehearsal import api

ROUTES = [
    Route("GET", "/api/cells/{cell_id}/rehearsal", Who.CELL_MEMBER, api.show_rehearsal),
    Route("POST", "/api/cells/{cell_id}/rehearsal", Who.CELL_LEADER, api.start_rehearsal, rate=HEAVY_RATE),
    Route("POST", "/api/cells/{cell_id}/rehearsal/end", Who.CELL_LEADER, api.end_rehearsal),
]  # fmt: skip
