"""Routes for recovery after a restore."""

from server.federation.protocol.revocations import MAX_BYTES
from server.http.rate_limits import PEER_RATE
from server.http.routing import Route, StepUp, Who
from server.ops.recovery import review, revocations

ROUTES = [
    Route("GET", "/api/admin/restore-review", Who.ADMINISTRATOR, review.show_restore_review),
    Route("POST", "/api/admin/restore-review", Who.ADMINISTRATOR, review.confirm_restore_review, StepUp.RECENT),
    Route("POST", "/api/peer/revocations", Who.PEER_BELOW, revocations.exchange_revocations, max_body=MAX_BYTES, rate=PEER_RATE),
    Route("POST", "/api/peer/revocations/digests", Who.PEER_BELOW, revocations.compare_revocations, max_body=256 * 1024, rate=PEER_RATE),
]  # fmt: skip
