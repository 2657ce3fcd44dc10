"""Routes for members' personal records."""

from server.http.routing import Route, Who
from server.notebook.record import api

ROUTES = [
    Route("GET", "/api/me/record", Who.SIGNED_IN, api.show_own_records),
    Route("POST", "/api/me/record/requests", Who.SIGNED_IN, api.request_correction),
    Route("GET", "/api/members/{member_id}/record", Who.LEADER_OF_MEMBER, api.show_record),
    Route("POST", "/api/members/{member_id}/record/entries", Who.LEADER_OF_MEMBER, api.add_entry),
    Route("POST", "/api/members/{member_id}/record/history", Who.LEADER_OF_MEMBER, api.correct_history),
    Route("DELETE", "/api/members/{member_id}/record/entries/{entry_id}", Who.LEADER_OF_MEMBER, api.withdraw_entry),
    Route("POST", "/api/members/{member_id}/record/requests/{request_id}/answer", Who.LEADER_OF_MEMBER, api.answer_request),
]  # fmt: skip
