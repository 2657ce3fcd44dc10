"""Routes for an officer's steps in a new cell's first month."""

from server.http.routing import Route, StepUp, Who
from server.oversight.first_month import api

ROUTES = [
    Route("GET", "/api/officer/first-months", Who.OFFICER, api.list_first_months),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/first-month", Who.ASSIGNED, api.show_first_month),
    Route("GET", "/api/officer/bodies/{body_id}/questions", Who.BODY_OFFICER, api.show_questions),
    Route("POST", "/api/officer/bodies/{body_id}/questions", Who.BODY_OFFICER, api.answer_questions, StepUp.RECENT, logs="rule.decide"),
]  # fmt: skip
