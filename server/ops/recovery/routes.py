"""Routes for recovery after a restore."""

from server.federation.protocol.revocations import MAX_BYTES
from server.http.rate_limits import PEER_RATE
from server.http.routing import Route, Who
from server.ops.recovery import revocations

ROUTES = [
    Route("POST", "/api/peer/revocations", Who.PEER_BELOW, revocations.exchange_revocations, max_body=MAX_BYTES, rate=PEER_RATE),
    Route("POST", "/api/peer/revocations/digests", Who.PEER_BELOW, revocations.compare_revocations, max_body=256 * 1024, rate=PEER_RATE),
]  # fmt: skip
