"""Routes for notices to members."""

from server.base.sizes import MB
from server.documents.papers.limits import MAX_PDF
from server.http.rate_limits import HEAVY_RATE, PEER_RATE
from server.http.routing import Route, Who
from server.notebook.notices import cell_api, committee_api, files
from server.notebook.notices.models import MAX_REPORT_BYTES
from server.oversight.dispatches.sending import preview_enclosure

ROUTES = [
    Route("GET", "/api/me/notices", Who.SIGNED_IN, cell_api.list_unread),
    Route("GET", "/api/me/notices/all", Who.SIGNED_IN, cell_api.list_all),
    Route("POST", "/api/me/notices/seen", Who.SIGNED_IN, cell_api.mark_seen),
    Route("POST", "/api/me/notices/{notice_id}/open", Who.SIGNED_IN, cell_api.open_notice),
    Route("GET", "/api/cells/{cell_id}/notices", Who.CELL_LEADER, cell_api.list_sent),
    Route("POST", "/api/cells/{cell_id}/notices", Who.CELL_LEADER, cell_api.send, rate=HEAVY_RATE),
    Route("POST", "/api/cells/{cell_id}/notices/{notice_id}/remind", Who.CELL_LEADER, cell_api.remind),
    Route("POST", "/api/cells/{cell_id}/notices/{notice_id}/withdraw", Who.CELL_LEADER, cell_api.withdraw),
    Route("POST", "/api/cells/{cell_id}/notice-previews", Who.CELL_LEADER, preview_enclosure, max_body=MAX_PDF + 256 * 1024, rate=HEAVY_RATE),
    Route("POST", "/api/cells/{cell_id}/notice-files", Who.CELL_LEADER, files.upload_file, max_body=MAX_PDF + 256 * 1024, rate=HEAVY_RATE),
    Route("GET", "/api/officer/notices", Who.OFFICER, committee_api.list_sent),
    Route("POST", "/api/officer/notices", Who.OFFICER, committee_api.send, max_body=MB, rate=HEAVY_RATE),
    Route("GET", "/api/officer/notices/{notice_id}/readers", Who.OFFICER, committee_api.list_readers),
    Route("POST", "/api/officer/notices/{notice_id}/remind", Who.OFFICER, committee_api.remind, rate=HEAVY_RATE),
    Route("POST", "/api/officer/notices/{notice_id}/withdraw", Who.OFFICER, committee_api.withdraw, rate=HEAVY_RATE),
    Route("POST", "/api/peer/notice-readers", Who.PEER, committee_api.receive_report, max_body=MAX_REPORT_BYTES, rate=PEER_RATE),
]  # fmt: skip
