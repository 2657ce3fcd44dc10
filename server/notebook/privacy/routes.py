"""Routes for the privacy notice and a member's own data. A guest's key is in the request."""

from server.http.rate_limits import RateLimit
from server.http.routing import Route, StepUp, Who
from server.notebook.privacy import notice_api, own_data

DOWNLOAD_RATE = RateLimit("own_data", 5, 1 / 60)  # each reads years of sessions and is logged

ROUTES = [
    Route("GET", "/api/me/privacy", Who.SIGNED_IN, notice_api.show_privacy_notices),
    Route("POST", "/api/me/privacy/shown", Who.SIGNED_IN, notice_api.mark_notice_shown),
    Route("GET", "/api/cells/{cell_id}/privacy/not-shown", Who.CELL_LEADER, notice_api.list_not_shown),
    Route("POST", "/api/guest/privacy", Who.ANYONE, notice_api.show_guest_notice),
    Route("GET", "/api/me/data", Who.SIGNED_IN, own_data.download_own_data, StepUp.RECENT, rate=DOWNLOAD_RATE, when_locked="refused"),
]  # fmt: skip
