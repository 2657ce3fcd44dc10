"""Routes for a committee's signed messages to cells, and officers' visits to sessions."""

from server.documents.papers.limits import MAX_PDF
from server.federation.committee import dispatches
from server.http.rate_limits import HEAVY_RATE, PEER_RATE
from server.http.routing import Route, Who
from server.oversight.dispatches import sending, visits
from server.oversight.dispatches.sending import MAX_ENCLOSURE_BYTES

ROUTES = [
    Route("POST", "/api/peer/lost-dispatches", Who.PEER_BELOW, dispatches.restore_dispatch, max_body=MAX_PDF, rate=PEER_RATE),
    Route("GET", "/api/officer/tasks", Who.OFFICER, sending.list_tasks),
    Route("GET", "/api/officer/cells", Who.OFFICER, sending.list_cells),
    Route("POST", "/api/officer/dispatches", Who.OFFICER, sending.send, max_body=1024 * 1024, rate=HEAVY_RATE),
    Route("POST", "/api/officer/previews", Who.OFFICER, sending.preview_enclosure, max_body=MAX_ENCLOSURE_BYTES, rate=HEAVY_RATE),
    Route("POST", "/api/officer/enclosures", Who.OFFICER, sending.upload_enclosure, max_body=MAX_ENCLOSURE_BYTES, rate=HEAVY_RATE),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/dispatches", Who.FOLLOWER, sending.list_of_cell),
    Route("GET", "/api/officer/sessions/{session_id}/dispatches", Who.READER, sending.list_of_session),
    Route("POST", "/api/officer/sessions/{session_id}/dispatches", Who.READER_IN_BODY, sending.send_remark, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/signing-question", Who.READER_IN_BODY, sending.ask_signature, rate=HEAVY_RATE),
    Route("POST", "/api/officer/visits", Who.OFFICER, visits.announce_visit, rate=HEAVY_RATE, logs="guest.visit"),
    Route("POST", "/api/guest", Who.ANYONE, visits.attend, logs="sign_in.guest"),
    Route("POST", "/api/guest/paper/text", Who.ANYONE, visits.show_text),
    Route("POST", "/api/guest/paper/page", Who.ANYONE, visits.show_page),
]  # fmt: skip
