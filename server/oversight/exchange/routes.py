"""Routes for petitions and dispatches between committees."""

from server.http.rate_limits import HEAVY_RATE, PEER_RATE
from server.http.routing import Route, Who
from server.oversight.exchange import api, replicas

ROUTES = [
    Route("POST", "/api/peer/petitions", Who.LOWER_COMMITTEE, replicas.receive_petition, max_body=256 * 1024, rate=PEER_RATE),
    Route("GET", "/api/officer/exchange", Who.OFFICER, api.show_exchange),
    Route("POST", "/api/officer/sessions/{session_id}/referrals", Who.READER, api.refer_petition),
    Route("POST", "/api/officer/bodies/{body_id}/referrals/pass", Who.BODY_OFFICER, api.pass_referral),
    Route("POST", "/api/officer/bodies/{body_id}/referrals/answer", Who.BODY_OFFICER, api.answer_referral),
    Route("GET", "/api/officer/bodies/{body_id}/received/{dispatch_id}.{form}", Who.BODY_OFFICER, api.download_received, rate=HEAVY_RATE),
    Route("POST", "/api/officer/bodies/{body_id}/received/{dispatch_id}/forward", Who.BODY_OFFICER, api.forward_received, rate=HEAVY_RATE),
]  # fmt: skip
