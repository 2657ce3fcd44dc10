"""Routes for officers' assignments and the access log."""

from server.accounts.access import assignments
from server.http.routing import Route, StepUp, Who

ROUTES = [
    Route("POST", "/api/officer/sessions/{session_id}/purpose", Who.READER, assignments.state_purpose),
    Route("GET", "/api/officer/grants", Who.OFFICER, assignments.list_grants),
    Route("POST", "/api/officer/grants", Who.OFFICER, assignments.request_grant, logs="grant.ask"),
    Route("POST", "/api/grants/{grant_id}/decision", Who.GRANTER, assignments.decide_grant, StepUp.RECENT, logs="grant.give grant.refuse"),
    Route("POST", "/api/grants/{grant_id}/end", Who.GRANTER, assignments.revoke_grant, StepUp.RECENT, logs="grant.end"),
    Route("GET", "/api/admin/grants", Who.ANY_ADMINISTRATOR, assignments.list_grants),
    Route("GET", "/api/admin/followers", Who.ANY_ADMINISTRATOR, assignments.list_followers),
    Route("PUT", "/api/admin/followers", Who.ANY_ADMINISTRATOR, assignments.assign_followers, StepUp.RECENT, logs="followers.assign approval.ask"),
]  # fmt: skip
