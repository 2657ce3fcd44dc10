"""Routes for the archive."""

from server.archive import api, committee_holds, replicas
from server.http.rate_limits import HEAVY_RATE, PEER_RATE
from server.http.routing import Route, StepUp, Who

ROUTES = [
    Route("GET", "/api/verifier", Who.ANYONE, api.show_verifier, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/dossier", Who.SESSION_LEADER, api.download_dossier, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/archive", Who.SESSION_LEADER, api.show_archive_status),
    Route("POST", "/api/sessions/{session_id}/filings", Who.SESSION_LEADER, api.record_filing),
    Route("GET", "/api/sessions/{session_id}/package", Who.SESSION_LEADER, api.download_filing_package, rate=HEAVY_RATE),
    Route("GET", "/api/cells/{cell_id}/transfer-list", Who.CELL_LEADER, api.download_transfer_list, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/dossier", Who.READER, api.download_dossier, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/archive", Who.READER, api.show_archive_status),
    Route("POST", "/api/officer/sessions/{session_id}/filings", Who.READER_IN_BODY, api.record_filing),
    Route("GET", "/api/officer/transfer-list", Who.OFFICER, api.download_transfer_list, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/disposal", Who.SESSION_LEADER, api.dispose, StepUp.RECENT),
    Route("POST", "/api/officer/sessions/{session_id}/disposal", Who.READER, api.dispose, StepUp.RECENT),
    Route("POST", "/api/admin/archive/{session_id}", Who.ADMINISTRATOR, api.decide_disposal_as_admin, StepUp.RECENT),
    Route("GET", "/api/admin/archive", Who.ADMINISTRATOR, api.show_fixity_status),
    Route("POST", "/api/admin/archive", Who.ADMINISTRATOR, api.request_fixity_check),
    Route("GET", "/api/peer/holdings", Who.PEER, committee_holds.show_holdings, rate=HEAVY_RATE),
    Route("GET", "/api/peer/destructions/{session_id}/{name}", Who.PEER, replicas.show_record, rate=PEER_RATE),
    Route("POST", "/api/peer/destructions/{session_id}/{name}", Who.PEER, replicas.receive_record, max_body=2 * 1024 * 1024, rate=PEER_RATE),
]  # fmt: skip
