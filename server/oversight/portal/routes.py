"""Routes for the officers' dashboard and the pages of reported sessions."""

from server.documents.papers.limits import MAX_PDF
from server.documents.signatures.messages import MAX_SIGNED_BYTES
from server.http.rate_limits import HEAVY_RATE, PEER_RATE, PLAYBACK_RATE, PREVIEW_RATE
from server.http.routing import Route, StepUp, Who
from server.oversight.portal import (
    api,
    attachments,
    attendance_api,
    documents,
    leaders_api,
    round_api,
)
from server.recordings.storage.committee_copies import MAX_FILE_BYTES

ROUTES = [
    Route("GET", "/api/sessions/{session_id}/answers", Who.SESSION_LEADER, leaders_api.show_answers, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/attendance", Who.SESSION_LEADER, attendance_api.show_own_attendance, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/explanations", Who.SESSION_LEADER, leaders_api.list_explanations),
    Route("POST", "/api/sessions/{session_id}/explanations", Who.SESSION_LEADER, leaders_api.explain, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/round", Who.SESSION_LEADER, round_api.show_own_round, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/round", Who.READER, round_api.show_reported_round, rate=HEAVY_RATE),
    Route("POST", "/api/peer/papers/{session_id}", Who.PEER, attachments.receive_attachment, max_body=MAX_PDF, rate=PEER_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/papers", Who.READER, attachments.list_reported_attachments, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/papers/{name}", Who.READER, attachments.read_reported_attachment, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/papers/{name}/text", Who.READER, attachments.show_reported_text, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/papers/{name}/pages/{page}", Who.READER, attachments.show_reported_page, rate=HEAVY_RATE),
    Route("POST", "/api/peer/issued", Who.PEER, documents.take_issued, max_body=2 * MAX_SIGNED_BYTES, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/chapters", Who.READER, documents.list_chapters, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/attendance", Who.READER, attendance_api.show_reported_attendance, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/resolutions", Who.READER, documents.list_resolutions, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/issued", Who.READER, documents.list_received, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/issued/{name}/{version}.pdf", Who.READER, documents.read_received, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/issued/{name}/{version}/check", Who.READER, documents.check_again, rate=PREVIEW_RATE),
    Route("GET", "/api/peer/recordings", Who.PEER, api.list_requested_recordings, rate=PEER_RATE),
    Route("POST", "/api/peer/recordings/{session_id}", Who.PEER, api.receive_recording_offer, rate=PEER_RATE),
    Route("POST", "/api/peer/recordings/{session_id}/{file}", Who.PEER, api.receive_recording_file, max_body=MAX_FILE_BYTES, rate=PEER_RATE),
    Route("GET", "/api/peer/sessions/{session_id}/answers", Who.PEER, leaders_api.answer_peer, rate=PEER_RATE),
    Route("GET", "/api/officer/board", Who.OFFICER, api.show_board),
    Route("WS", "/api/officer/live", Who.OFFICER, api.board_socket),
    Route("GET", "/api/officer/sessions/{session_id}", Who.READER, api.show_dossier, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/documents/{name}", Who.READER, api.read_document, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/tally-sheets", Who.READER, documents.list_sheets, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/versions/{version}/{name}", Who.READER, api.read_version, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/review", Who.READER_IN_BODY, api.review),
    Route("GET", "/api/officer/sessions/{session_id}/verdict", Who.READER, api.show_verdict, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/verdict", Who.READER, api.continue_verification, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/recording", Who.READER, api.show_recording, StepUp.RECENT, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/recording/{file}", Who.READER, api.read_recording_file, StepUp.PLAYBACK, rate=PLAYBACK_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/export", Who.READER, api.export_dossier, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/copy", Who.READER, api.show_replica_status, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/copy", Who.READER, api.request_full_recording, rate=HEAVY_RATE),
]  # fmt: skip
