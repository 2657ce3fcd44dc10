"""Routes for the secretary's monthly checklist."""

from server.http.routing import Route, Who
from server.notebook.checklist import absences, api, preparing

ROUTES = [
    Route("GET", "/api/cells/{cell_id}/month", Who.CELL_LEADER, api.show_month),
    Route("POST", "/api/cells/{cell_id}/month/prepare", Who.CELL_LEADER, preparing.prepare_month),
    Route("GET", "/api/sessions/{session_id}/absences", Who.SESSION_LEADER, absences.show_absences),
    Route("POST", "/api/sessions/{session_id}/absences/answer", Who.SESSION_LEADER, absences.answer_absences),
    Route("POST", "/api/sessions/{session_id}/absences/enter", Who.SESSION_LEADER, absences.enter_reply),
    Route("POST", "/api/sessions/{session_id}/remind", Who.SESSION_LEADER, absences.remind),
]  # fmt: skip
