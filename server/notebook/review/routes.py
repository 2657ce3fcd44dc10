"""Routes for the yearly review."""

from server.http.rate_limits import HEAVY_RATE
from server.http.routing import Route, Who
from server.notebook.review import leader_api, member_api
from server.notebook.review.models import MAX_BODY

ROUTES = [
    Route("GET", "/api/cells/{cell_id}/self-assessment", Who.CELL_MEMBER, member_api.show_own),
    Route("PUT", "/api/cells/{cell_id}/self-assessment", Who.CELL_MEMBER, member_api.save_own, max_body=MAX_BODY),
    Route("GET", "/api/cells/{cell_id}/reviews/{year}", Who.CELL_LEADER, leader_api.show_review),
    Route("PUT", "/api/cells/{cell_id}/reviews/{year}", Who.CELL_LEADER, leader_api.set_deadline),
    Route("POST", "/api/cells/{cell_id}/reviews/{year}/papers", Who.CELL_LEADER, leader_api.note_paper),
    Route("GET", "/api/cells/{cell_id}/reviews/{year}/assessments/{member_id}", Who.CELL_LEADER, leader_api.read_assessment),
    Route("GET", "/api/cells/{cell_id}/reviews/{year}/summary", Who.CELL_LEADER, leader_api.show_summary, rate=HEAVY_RATE),
    Route("PUT", "/api/cells/{cell_id}/reviews/{year}/summary", Who.CELL_LEADER, leader_api.save_summary, max_body=MAX_BODY, rate=HEAVY_RATE),
    Route("GET", "/api/cells/{cell_id}/reviews/{year}/files/{form}", Who.CELL_LEADER, leader_api.download_summary, rate=HEAVY_RATE),
]  # fmt: skip
