"""Routes for enrolling members' devices at the committee."""

from server.http.rate_limits import HEAVY_RATE, PEER_RATE, WAITING_RATE
from server.http.routing import Route, StepUp, Who
from server.oversight.enrolment import member_api, officer_api, recoveries

ROUTES = [
    Route("POST", "/api/enrolment/offer", Who.ANYONE, member_api.show_offer),
    Route("POST", "/api/enrolment", Who.ANYONE, member_api.enrol, logs="enrolment.device"),
    Route("POST", "/api/enrolment/own", Who.ANYONE, member_api.list_own_enrolments, rate=WAITING_RATE),
    Route("GET", "/api/officer/recoveries", Who.OFFICER, officer_api.list_open_recoveries),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/checks", Who.ASSIGNED, officer_api.check_devices, StepUp.RECENT, logs="enrolment.check"),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/enrolments", Who.FOLLOWER, officer_api.list_enrolments),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/cards", Who.ASSIGNED, officer_api.print_cards, StepUp.RECENT, rate=HEAVY_RATE, logs="enrolment.invite"),
    Route("DELETE", "/api/officer/cells/{peer_id}/{cell_id}/cards", Who.ASSIGNED, officer_api.revoke_cards, StepUp.RECENT, logs="enrolment.withdraw"),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/invitation", Who.ASSIGNED, officer_api.invite, StepUp.RECENT, logs="enrolment.invite"),
    Route("DELETE", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/invitation", Who.ASSIGNED, officer_api.revoke_invitation, StepUp.RECENT, logs="enrolment.withdraw"),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/link", Who.ASSIGNED, officer_api.send_link, StepUp.RECENT, rate=HEAVY_RATE, logs="enrolment.invite"),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/devices/{device_id}/check", Who.ASSIGNED, officer_api.check_device, StepUp.RECENT, logs="enrolment.check"),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/devices/{device_id}/revoke", Who.ASSIGNED, officer_api.revoke_device, StepUp.RECENT, logs="enrolment.revoke enrolment.disown"),
    Route("POST", "/api/peer/recoveries", Who.PEER, recoveries.receive_recoveries, rate=PEER_RATE),
]  # fmt: skip
