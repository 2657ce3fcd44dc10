"""Routes for a cell's exchange with its committee."""

from server.federation.cell import dispatches
from server.http.rate_limits import HEAVY_RATE
from server.http.routing import Route, Who

ROUTES = [
    Route("GET", "/api/cells/{cell_id}/dispatches", Who.CELL_LEADER, dispatches.list_dispatches),
    Route("POST", "/api/cells/{cell_id}/dispatches/{dispatch_id}/answer", Who.CELL_LEADER, dispatches.answer_finding, rate=HEAVY_RATE),
]  # fmt: skip
