"""Routes for the data that a committee receives from its cells."""

from server.federation.committee import (
    access_heads,
    api,
    chunks,
    dispatches,
    register,
    restores,
    tree,
    tree_matching,
)
from server.federation.protocol.client import CHUNK_BYTES
from server.federation.protocol.register import MAX_ROSTER_BYTES
from server.federation.protocol.tree import MAX_CLAIM_BYTES
from server.http.rate_limits import HEAVY_RATE, PEER_RATE, REPORT_RATE
from server.http.routing import Route, Who

ROUTES = [
    Route("GET", "/api/admin/unmatched-bodies", Who.ANY_ADMINISTRATOR, tree_matching.list_unmatched),
    Route("POST", "/api/peer/schedule", Who.PEER, api.receive_schedule, rate=PEER_RATE),
    Route("POST", "/api/peer/running", Who.PEER, api.receive_live_status, max_body=1024 * 1024, rate=PEER_RATE, urgent=True),
    Route("GET", "/api/peer/parcels/{sha256}", Who.PEER_BELOW, chunks.list_chunks, rate=PEER_RATE),
    Route("POST", "/api/peer/parcels/{sha256}/{place}", Who.PEER_BELOW, chunks.receive_chunk, max_body=CHUNK_BYTES, rate=PEER_RATE),
    Route("POST", "/api/peer/holdings", Who.PEER, restores.restore_signed_statements, max_body=256 * 1024, rate=PEER_RATE),
    Route("POST", "/api/peer/restores", Who.PEER, restores.receive_restores, rate=HEAVY_RATE),
    Route("GET", "/api/peer/restores/{session_id}/{sha256}", Who.PEER, restores.return_file, rate=PEER_RATE),
    Route("POST", "/api/peer/access-heads", Who.PEER, access_heads.exchange_heads, max_body=256 * 1024, rate=PEER_RATE),
    Route("POST", "/api/peer/reports", Who.PEER, api.receive_report, max_body=32 * 1024 * 1024, rate=REPORT_RATE),
    Route("GET", "/api/peer/reports/{session_id}", Who.PEER, api.show_report_status, rate=PEER_RATE),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/dispatches/{dispatch_id}.{form}", Who.FOLLOWER, dispatches.download, rate=HEAVY_RATE),
    Route("GET", "/api/peer/offices", Who.PEER, register.list_offices, rate=PEER_RATE),
    Route("POST", "/api/peer/offices", Who.PEER, register.receive_offices, rate=PEER_RATE),
    Route("POST", "/api/peer/tree", Who.PEER_BELOW, tree.compare_tree, max_body=MAX_CLAIM_BYTES, rate=PEER_RATE),
    Route("GET", "/api/peer/register", Who.PEER, register.list_rosters, rate=PEER_RATE),
    Route("GET", "/api/peer/register/{cell_id}/departures", Who.PEER, register.list_departures, rate=PEER_RATE),
    Route("POST", "/api/peer/register", Who.PEER, register.receive_roster, max_body=MAX_ROSTER_BYTES, rate=PEER_RATE),
    Route("POST", "/api/peer/dispatches", Who.PEER_BELOW, dispatches.receive_cell_names, max_body=3 * 1024 * 1024, rate=PEER_RATE),
    Route("GET", "/api/peer/dispatches/{dispatch_id}.{form}", Who.PEER_BELOW, dispatches.download, rate=PEER_RATE),
    Route("POST", "/api/peer/replies", Who.PEER_BELOW, dispatches.receive_reply, rate=PEER_RATE),
    Route("GET", "/api/cells/{cell_id}/dispatches/{dispatch_id}.{form}", Who.CELL_LEADER, dispatches.download, rate=HEAVY_RATE),
]  # fmt: skip
