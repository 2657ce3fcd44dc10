"""Routes for the committee's copies of recordings."""

from server.http.rate_limits import HEAVY_RATE, PEER_RATE
from server.http.routing import Route, Who
from server.recordings.committee import lost_recordings

ROUTES = [
    Route("GET", "/api/peer/lost-recordings/{session_id}", Who.PEER, lost_recordings.list_recording, rate=HEAVY_RATE),
    Route("GET", "/api/peer/lost-recordings/{session_id}/{file}", Who.PEER, lost_recordings.return_recording_file, rate=PEER_RATE),
]  # fmt: skip
