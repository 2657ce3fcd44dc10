"""Routes for preparing and convening sessions."""

from server.documents.papers.limits import MAX_PDF
from server.http.rate_limits import HEAVY_RATE
from server.http.routing import Route, Who
from server.meeting.convening import (
    api,
    attachments,
    changes,
    copying,
    item_texts,
    member_effects,
    previews,
    reading_aloud,
)
from server.meeting.convening.resolution import api as resolution_api
from server.meeting.convening.resolution import sources
from server.meeting.convening.resolution.models import MAX_BODY, MAX_FILE

ROUTES = [
    Route("POST", "/api/cells/{cell_id}/members/effects", Who.CELL_KEEPER, member_effects.preview_effects),
    Route("GET", "/api/sessions", Who.SIGNED_IN, api.list_sessions),
    Route("POST", "/api/cells/{cell_id}/sessions", Who.CELL_LEADER, api.create_session),
    Route("GET", "/api/sessions/{session_id}", Who.PARTICIPANT, api.show_session),
    Route("PUT", "/api/sessions/{session_id}", Who.SESSION_LEADER, api.change_session),
    Route("DELETE", "/api/sessions/{session_id}", Who.SESSION_LEADER, api.delete_draft),
    Route("POST", "/api/sessions/{session_id}/documents", Who.SESSION_LEADER, api.upload_document, max_body=MAX_PDF + 256 * 1024, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/previews", Who.SESSION_LEADER, attachments.preview_attachment, max_body=MAX_PDF + 256 * 1024, rate=HEAVY_RATE),
    Route("GET", "/api/previews/{preview_id}/pages/{page}", Who.SIGNED_IN, previews.show_page),
    Route("GET", "/api/previews/{preview_id}/text", Who.SIGNED_IN, previews.show_text, rate=HEAVY_RATE),
    Route("DELETE", "/api/previews/{preview_id}", Who.SIGNED_IN, previews.discard),
    Route("DELETE", "/api/sessions/{session_id}/documents/{document_id}", Who.SESSION_LEADER, api.delete_document),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/pages/{page}", Who.PARTICIPANT, api.show_page),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/text", Who.PARTICIPANT, reading_aloud.show_text),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/speech", Who.PARTICIPANT, reading_aloud.list_passages),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/speech/{number}", Who.PARTICIPANT, reading_aloud.passage_sound),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/file", Who.PARTICIPANT, api.download_document),
    Route("POST", "/api/sessions/{session_id}/documents/{document_id}/read", Who.PARTICIPANT, api.mark_read),
    Route("POST", "/api/sessions/{session_id}/convene", Who.SESSION_LEADER, api.convene),
    Route("POST", "/api/sessions/{session_id}/resend", Who.SESSION_LEADER, changes.resend),
    Route("POST", "/api/sessions/{session_id}/reschedule", Who.SESSION_LEADER, changes.reschedule),
    Route("POST", "/api/sessions/{session_id}/round/time", Who.GROUP_HEAD, api.choose_group_time, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/amend", Who.SESSION_LEADER, changes.amend),
    Route("POST", "/api/sessions/{session_id}/cancel", Who.SESSION_LEADER, changes.cancel),
    Route("POST", "/api/sessions/{session_id}/copy", Who.SESSION_LEADER, copying.copy_session, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/documents/{document_id}/withdraw", Who.SESSION_LEADER, changes.withdraw_document),
    Route("POST", "/api/sessions/{session_id}/reply", Who.PARTICIPANT, api.reply),
    Route("GET", "/api/sessions/{session_id}/drafts", Who.PARTICIPANT, resolution_api.list_drafts),
    Route("PUT", "/api/sessions/{session_id}/drafts", Who.SESSION_LEADER, resolution_api.save_draft, max_body=MAX_BODY),
    Route("DELETE", "/api/sessions/{session_id}/drafts/{item_id}", Who.SESSION_LEADER, resolution_api.withdraw_draft),
    Route("PUT", "/api/sessions/{session_id}/drafts/{item_id}/comments/{part_id}", Who.PARTICIPANT, resolution_api.put_comment),
    Route("DELETE", "/api/sessions/{session_id}/drafts/{item_id}/comments/{part_id}", Who.PARTICIPANT, resolution_api.withdraw_comment),
    Route("GET", "/api/sessions/{session_id}/draft-sources", Who.SESSION_LEADER, sources.list_sources),
    Route("POST", "/api/sessions/{session_id}/draft-points", Who.PARTICIPANT, sources.read_points, max_body=MAX_BODY),
    Route("POST", "/api/sessions/{session_id}/draft-import/text", Who.SESSION_LEADER, sources.import_text, max_body=MAX_BODY, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/draft-import/file", Who.SESSION_LEADER, sources.import_file, max_body=MAX_FILE, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/texts/{item_id}", Who.PARTICIPANT, item_texts.show_item_text),
    Route("PUT", "/api/sessions/{session_id}/texts/{item_id}", Who.PARTICIPANT, item_texts.save_item_text, max_body=MAX_BODY),
    Route("POST", "/api/sessions/{session_id}/texts/{item_id}/import", Who.PARTICIPANT, item_texts.import_item_text, max_body=MAX_BODY, rate=HEAVY_RATE),
]  # fmt: skip
