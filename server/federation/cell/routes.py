"""Routes for a cell's exchange with its committee."""

from server.federation.cell import dispatch_api
from server.http.rate_limits import HEAVY_RATE
from server.http.routing import Route, Who

ROUTES = [
    Route("GET", "/api/cells/{cell_id}/dispatches", Who.CELL_LEADER, dispatch_api.list_dispatches),
    Route("POST", "/api/cells/{cell_id}/dispatches/{dispatch_id}/answer", Who.CELL_LEADER, dispatch_api.answer_finding, rate=HEAVY_RATE),
]  # fmt: skip
