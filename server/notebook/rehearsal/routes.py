"""Routes for rehearsal sessions and the device test."""

from server.http.rate_limits import HEAVY_RATE
from server.http.routing import Route, Who
from server.notebook.rehearsal import api, device_test

ROUTES = [
    Route("GET", "/api/cells/{cell_id}/rehearsal", Who.CELL_MEMBER, api.show_rehearsal),
    Route("POST", "/api/cells/{cell_id}/rehearsal", Who.CELL_LEADER, api.start_rehearsal, rate=HEAVY_RATE),
    Route("POST", "/api/cells/{cell_id}/rehearsal/end", Who.CELL_LEADER, api.end_rehearsal),
    Route("POST", "/api/sessions/{session_id}/device-test", Who.PARTICIPANT, device_test.open_room, rate=HEAVY_RATE, rehearsed=True),
    Route("POST", "/api/sessions/{session_id}/device-test/result", Who.PARTICIPANT, device_test.report_result, rehearsed=True),
]  # fmt: skip
