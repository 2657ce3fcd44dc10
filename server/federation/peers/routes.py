"""Routes for pairing installations."""

from server.federation.peers import api, reporting
from server.http.rate_limits import PEER_RATE
from server.http.routing import Route, StepUp, Who

ROUTES = [
    Route("GET", "/api/admin/reporting", Who.ADMINISTRATOR, reporting.show_reporting),
    Route("PUT", "/api/admin/bodies/{body_id}/committee", Who.ADMINISTRATOR, reporting.choose_committee, StepUp.RECENT, logs="peer.choose"),
    Route("GET", "/api/admin/peers", Who.ADMINISTRATOR, api.list_peers),
    Route("POST", "/api/admin/peers/code", Who.ADMINISTRATOR, api.create_enrolment_code, logs="peer.code"),
    Route("POST", "/api/admin/peers", Who.ADMINISTRATOR, api.enrol, logs="peer.join"),
    Route("POST", "/api/admin/peers/{peer_id}/confirm", Who.ADMINISTRATOR, api.confirm_peer_fingerprint, StepUp.RECENT, logs="peer.confirm"),
    Route("POST", "/api/admin/peers/{peer_id}/address", Who.ADMINISTRATOR, api.change_address, StepUp.RECENT, logs="peer.move"),
    Route("POST", "/api/admin/peers/{peer_id}/address/refuse", Who.ADMINISTRATOR, api.refuse_address, logs="peer.move.refuse"),
    Route("POST", "/api/admin/peers/{peer_id}/removal", Who.ADMINISTRATOR, api.remove_peer, StepUp.RECENT, logs="peer.remove"),
    Route("POST", "/api/admin/peers/{peer_id}/contact", Who.ADMINISTRATOR, api.set_peer_contact),
    Route("POST", "/api/admin/peers/{peer_id}/key", Who.ADMINISTRATOR, api.accept_key, StepUp.RECENT, logs="peer.key.accept"),
    Route("POST", "/api/admin/peers/{peer_id}/key/refuse", Who.ADMINISTRATOR, api.refuse_key, StepUp.RECENT, logs="peer.key.refuse"),
    Route("POST", "/api/peer/key", Who.ANYONE, api.receive_key_rotation, logs="peer.key.rotate"),
    Route("POST", "/api/peer/enrol", Who.ANYONE, api.accept_enrolment, logs="peer.enrol"),
    Route("POST", "/api/peer/enrol/committee", Who.ANYONE, api.accept_lower_committee, logs="peer.enrol"),
    Route("POST", "/api/peer/address", Who.PEER_BELOW, api.receive_address, rate=PEER_RATE),
    Route("POST", "/api/peer/formats", Who.PEER_BELOW, api.exchange_formats, rate=PEER_RATE, any_release=True),
]  # fmt: skip
