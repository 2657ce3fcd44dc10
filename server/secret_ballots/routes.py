"""Routes for secret ballots."""

from server.http.rate_limits import COMMAND_RATE, HEAVY_RATE, PEER_RATE
from server.http.routing import Route, Who
from server.meeting.live.api import MAX_BALLOT_BODY
from server.secret_ballots.cell import api as cell_api
from server.secret_ballots.committee import api as committee_api
from server.secret_ballots.committee import status
from server.secret_ballots.protocol import MAX_REQUEST_BYTES

ROUTES = [
    Route("GET", "/api/sessions/{session_id}/boxes/{box}", Who.PARTICIPANT, cell_api.show_box),
    Route("POST", "/api/sessions/{session_id}/boxes/{box}/key", Who.COUNTING_BOARD, cell_api.send_key_round, rate=COMMAND_RATE),
    Route("POST", "/api/sessions/{session_id}/boxes/{box}/part", Who.COUNTING_BOARD, cell_api.report_part, rate=COMMAND_RATE),
    Route("POST", "/api/sessions/{session_id}/boxes/{box}/ballots", Who.PARTICIPANT, cell_api.cast_ballot, max_body=MAX_BALLOT_BODY, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/boxes/{box}/ballots", Who.COUNTING_BOARD, cell_api.list_ballots, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/boxes/{box}/shares", Who.COUNTING_BOARD, cell_api.send_share, max_body=MAX_BALLOT_BODY, rate=HEAVY_RATE),
    Route("POST", "/api/peer/boxes/{box}/key", Who.PEER, committee_api.make_key, max_body=MAX_REQUEST_BYTES, rate=PEER_RATE, urgent=True),
    Route("POST", "/api/peer/boxes/{box}/election", Who.PEER, committee_api.sign_election, max_body=MAX_REQUEST_BYTES, rate=PEER_RATE, urgent=True),
    Route("POST", "/api/peer/boxes/{box}/ballots", Who.PEER, committee_api.receive_ballots, max_body=MAX_REQUEST_BYTES, rate=PEER_RATE, urgent=True),
    Route("POST", "/api/peer/boxes/{box}/count", Who.PEER, committee_api.count, max_body=MAX_REQUEST_BYTES, rate=PEER_RATE, urgent=True),
    Route("POST", "/api/peer/boxes/{box}/void", Who.PEER, committee_api.void, rate=PEER_RATE, urgent=True),
    Route("GET", "/api/peer/boxes", Who.PEER, status.show_status, rate=HEAVY_RATE),
    Route("POST", "/api/peer/boxes", Who.PEER, status.restore_ballots, max_body=MAX_REQUEST_BYTES, rate=PEER_RATE),
]  # fmt: skip
