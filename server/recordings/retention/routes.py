"""Routes for the retention of recordings."""

from server.http.rate_limits import PEER_RATE
from server.http.routing import Route, StepUp, Who
from server.recordings.retention import api

ROUTES = [
    Route("GET", "/api/sessions/{session_id}/space", Who.SESSION_LEADER, api.show_disk_space),
    Route("GET", "/api/sessions/{session_id}/keeping", Who.SESSION_LEADER, api.show_retention),
    Route("POST", "/api/sessions/{session_id}/keeping", Who.SESSION_LEADER, api.change_retention, StepUp.RECENT),
    Route("GET", "/api/officer/sessions/{session_id}/keeping", Who.READER, api.show_replica_retention),
    Route("POST", "/api/officer/sessions/{session_id}/keeping", Who.READER, api.change_replica_retention, StepUp.RECENT),
    Route("GET", "/api/admin/recordings", Who.ADMINISTRATOR, api.list_retentions),
    Route("POST", "/api/admin/recordings/{session_id}", Who.ADMINISTRATOR, api.decide_destruction, StepUp.RECENT),
    Route("GET", "/api/peer/vault", Who.PEER, api.show_audit_key, rate=PEER_RATE),
    Route("POST", "/api/peer/vault/{session_id}", Who.PEER, api.receive_key_deposit, max_body=32 * 1024 * 1024, rate=PEER_RATE),
    Route("POST", "/api/peer/vault/{session_id}/destruction", Who.PEER, api.approve_cell_destruction, max_body=1024 * 1024, rate=PEER_RATE),
]  # fmt: skip
