"""Routes for speech that arrives after a lost connection."""

from server.http.rate_limits import HEAVY_RATE, PEER_RATE
from server.http.routing import Route, Who
from server.recordings.supplement import api, committee
from server.recordings.supplement.committee import MAX_SUPPLEMENT_BYTES
from server.recordings.supplement.models import MAX_PIECE_BODY

ROUTES = [
    Route("GET", "/api/sessions/{session_id}/late-speech", Who.PARTICIPANT, api.show_late_speech, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/late-speech", Who.PARTICIPANT, api.receive_late_piece, max_body=MAX_PIECE_BODY, rate=HEAVY_RATE),
    Route("POST", "/api/peer/supplements/{session_id}", Who.PEER, committee.receive_supplement, max_body=MAX_SUPPLEMENT_BYTES, rate=PEER_RATE),
]  # fmt: skip
