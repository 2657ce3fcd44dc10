"""Routes for a cell's calendar and open tasks."""

from server.http.rate_limits import HEAVY_RATE
from server.http.routing import Route, Who
from server.meeting.followup import api

ROUTES = [
    Route("GET", "/api/cells/{cell_id}/calendar", Who.CELL_LEADER, api.show_calendar),
    Route("GET", "/api/officer/calendars", Who.OFFICER, api.list_calendars, rate=HEAVY_RATE),
]  # fmt: skip
