"""Routes for monthly summaries."""

from server.documents.signatures.messages import MAX_SIGNED_BYTES
from server.http.rate_limits import HEAVY_RATE, PREVIEW_RATE
from server.http.routing import Route, StepUp, Who
from server.oversight.monthly_summaries import api, receiving
from server.oversight.monthly_summaries.receiving import MAX_SUMMARY_BYTES

ROUTES = [
    Route("GET", "/api/officer/own-bodies", Who.OFFICER, api.list_own_bodies),
    Route("GET", "/api/officer/due-summaries", Who.OFFICER, api.list_due),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}", Who.BODY_OVERSEER, api.show_month, rate=HEAVY_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}/earlier", Who.BODY_OVERSEER, api.show_earlier, rate=HEAVY_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}/figures/{figure}", Who.BODY_OVERSEER, api.show_cells, rate=HEAVY_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}/draft", Who.BODY_OFFICER, api.show_draft, rate=HEAVY_RATE),
    Route("PUT", "/api/officer/bodies/{body_id}/months/{month}/draft", Who.BODY_OFFICER, api.write_draft, max_body=256 * 1024, rate=HEAVY_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}/draft/{sha256}.{form}", Who.BODY_OFFICER, api.read_draft, rate=HEAVY_RATE),
    Route("POST", "/api/officer/bodies/{body_id}/months/{month}/signature", Who.BODY_OFFICER, api.sign_here, StepUp.RECENT, rate=PREVIEW_RATE),
    Route("POST", "/api/officer/bodies/{body_id}/months/{month}/signed/{sha256}", Who.BODY_OFFICER, api.take_signed, StepUp.RECENT, max_body=MAX_SIGNED_BYTES, rate=PREVIEW_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/summaries/{summary_id}.{form}", Who.BODY_OVERSEER, api.read_summary, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/topics", Who.READER, api.list_topics),
    Route("POST", "/api/officer/sessions/{session_id}/topics", Who.READER_IN_BODY, api.choose_topic),
    Route("POST", "/api/peer/summaries", Who.LOWER_COMMITTEE, receiving.receive_summary, max_body=MAX_SUMMARY_BYTES, rate=HEAVY_RATE),
]  # fmt: skip
