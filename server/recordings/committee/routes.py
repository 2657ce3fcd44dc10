"""Routes for the committee's copies of recordings."""

from server.http.rate_limits import HEAVY_RATE, PEER_RATE
from server.http.routing import Route, Who
from server.recordings.committee import handover

ROUTES = [
    Route("GET", "/api/peer/lost-recordings/{session_id}", Who.PEER, handover.list_recording, rate=HEAVY_RATE),
    Route("GET", "/api/peer/lost-recordings/{session_id}/{file}", Who.PEER, handover.return_recording_file, rate=PEER_RATE),
]  # fmt: skip
