"""Routes for recordings."""

from server.http.rate_limits import HEAVY_RATE, PEER_RATE, PLAYBACK_RATE
from server.http.routing import Route, StepUp, Who
from server.recordings import access_api, api

ROUTES = [
    Route("GET", "/api/recorder/jobs", Who.RECORDER, api.list_jobs),
    Route("POST", "/api/recorder/checkpoints", Who.RECORDER, api.receive_checkpoint, max_body=1024 * 1024),
    Route("POST", "/api/recorder/finished", Who.RECORDER, api.finish_recording),
    Route("GET", "/api/sessions/{session_id}/recording", Who.SESSION_LEADER, api.show_recording, StepUp.RECENT, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/recording/{file}", Who.SESSION_LEADER, api.read_file, StepUp.PLAYBACK, rate=PLAYBACK_RATE),
    Route("GET", "/api/sessions/{session_id}/access", Who.PARTICIPANT, access_api.show_access, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/verdict", Who.SESSION_LEADER, api.show_verdict, rate=HEAVY_RATE),
    Route("GET", "/api/peer/reports/{session_id}/readings", Who.PEER, access_api.peer_access_log, rate=PEER_RATE),
    Route("GET", "/api/peer/sessions/{session_id}/recording", Who.OWN_COMMITTEE, access_api.peer_recording, rate=PEER_RATE),
    Route("GET", "/api/peer/sessions/{session_id}/recording/{file}", Who.OWN_COMMITTEE, access_api.peer_recording_file, rate=PEER_RATE),
    Route("GET", "/api/peer/sessions/{session_id}/evidence/{file}", Who.OWN_COMMITTEE, access_api.peer_evidence, rate=PEER_RATE),
]  # fmt: skip
