"""Routes for officers' figures and search."""

from server.http.rate_limits import HEAVY_RATE, PEER_RATE
from server.http.routing import Route, Who
from server.oversight.desk import access_alerts, api

ROUTES = [
    Route("GET", "/api/peer/readings", Who.PEER, access_alerts.peer_unusual_access, rate=PEER_RATE),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/figures", Who.CELL_OVERSEER, api.show_cell),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/figures.{form}", Who.CELL_OVERSEER, api.export_cell, rate=HEAVY_RATE),
    Route("GET", "/api/officer/periods/{period}/figures", Who.OFFICER, api.show_period, rate=HEAVY_RATE),
    Route("GET", "/api/officer/periods/{period}/figures.{form}", Who.OFFICER, api.export_period, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/figures", Who.READER, api.show_session),
    Route("POST", "/api/search", Who.SIGNED_IN, api.search, rate=HEAVY_RATE),
    Route("GET", "/api/admin/searches", Who.ADMINISTRATOR, access_alerts.list_searches, rate=HEAVY_RATE),
    Route("GET", "/api/admin/readings", Who.ADMINISTRATOR, access_alerts.list_unusual_access, rate=HEAVY_RATE),
]  # fmt: skip
