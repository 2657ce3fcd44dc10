"""Routes for attending by telephone."""

from server.base.gateway_protocol import TELEPHONE_PATH
from server.http.rate_limits import COMMAND_RATE
from server.http.routing import Route, StepUp, Who
from server.meeting.calls.telephone import api, socket

ROUTES = [
    Route("GET", "/api/sessions/{session_id}/telephone", Who.PARTICIPANT, api.show_access),
    Route("POST", "/api/sessions/{session_id}/telephone/my-code", Who.PARTICIPANT, api.issue_own_code, rate=COMMAND_RATE, logs="member.telephone_code"),
    Route("POST", "/api/sessions/{session_id}/telephone/codes", Who.SESSION_LEADER, api.issue_code_for_member, StepUp.RECENT, rate=COMMAND_RATE, logs="member.telephone_code"),
    Route("WS", TELEPHONE_PATH, Who.GATEWAY, socket.serve_telephone, logs="sign_in.telephone"),
]  # fmt: skip
