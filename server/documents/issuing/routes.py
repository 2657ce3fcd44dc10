"""Routes for issuing and signing documents."""

from server.documents.issuing import api
from server.documents.signatures.messages import MAX_SIGNED_BYTES
from server.http.rate_limits import HEAVY_RATE, PREVIEW_RATE
from server.http.routing import Route, StepUp, Who

ROUTES = [
    Route("GET", "/api/sessions/{session_id}/issued", Who.SIGNER, api.list_issued, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/issued/{name}", Who.PARTICIPANT, api.show_draft, rate=HEAVY_RATE),
    Route("PUT", "/api/sessions/{session_id}/issued/{name}", Who.PARTICIPANT, api.write_draft, max_body=256 * 1024, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/issued/{name}", Who.PARTICIPANT, api.fix_version, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/issued/{name}/{version}.{form}", Who.SIGNER, api.read_issued, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/issued/{name}/{version}/signature", Who.SIGNER, api.sign_here, StepUp.RECENT, rate=PREVIEW_RATE),
    Route("POST", "/api/sessions/{session_id}/issued/{name}/{version}/signed", Who.SIGNER, api.take_signed, StepUp.RECENT, max_body=MAX_SIGNED_BYTES, rate=PREVIEW_RATE),
    Route("POST", "/api/sessions/{session_id}/issued/{name}/{version}/pass", Who.SESSION_LEADER, api.pass_on, StepUp.RECENT, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/signatures", Who.SIGNER, api.sign_all, StepUp.RECENT, rate=PREVIEW_RATE),
]  # fmt: skip
