"""Routes for members' confirmations of a session.

Members have no account at the committee. Its public routes check a link's token or a device's
signature in the request.
"""

from server.http.rate_limits import HEAVY_RATE, WAITING_RATE
from server.http.routing import Route, StepUp, Who
from server.oversight.confirmations import member_api, officer_api

ROUTES = [
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/contact", Who.ASSIGNED, officer_api.set_contact, StepUp.RECENT, logs="enrolment.contact"),
    Route("GET", "/api/confirmations/challenge", Who.ANYONE, member_api.show_challenge),
    Route("POST", "/api/confirmations/open", Who.ANYONE, member_api.open_link, logs="sign_in.link"),
    Route("POST", "/api/confirmations/own", Who.ANYONE, member_api.list_own, rate=WAITING_RATE, logs="sign_in.device"),
    Route("POST", "/api/confirmations/by-link", Who.ANYONE, member_api.answer_by_link),
    Route("POST", "/api/confirmations/by-device", Who.ANYONE, member_api.answer_on_device),
    Route("GET", "/api/officer/sessions/{session_id}/witnesses", Who.READER, officer_api.list_witnesses),
    Route("POST", "/api/officer/sessions/{session_id}/witnesses/reminder", Who.READER, officer_api.remind, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/witnesses/call", Who.READER, officer_api.enter_answer),
    Route("POST", "/api/officer/sessions/{session_id}/witnesses/outcome", Who.READER, officer_api.settle_dispute),
    Route("POST", "/api/officer/sessions/{session_id}/witnesses/release", Who.READER, officer_api.release_dispute, rate=HEAVY_RATE),
]  # fmt: skip
