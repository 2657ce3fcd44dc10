"""Routes for room systems."""

from server.base.gateway_protocol import CONTROL_PATH, ROOM_SYSTEM_PATH
from server.http.rate_limits import COMMAND_RATE
from server.http.routing import Route, StepUp, Who
from server.meeting.calls.room_systems import call_socket, calling, control, registry

ROUTES = [
    Route("GET", "/api/admin/room-systems", Who.ADMINISTRATOR, registry.list_registered),
    Route("POST", "/api/admin/room-systems", Who.ADMINISTRATOR, registry.register_system, StepUp.RECENT, logs="room_system.register"),
    Route("DELETE", "/api/admin/room-systems/{system_id}", Who.ADMINISTRATOR, registry.remove_system, StepUp.RECENT, logs="room_system.remove"),
    Route("GET", "/api/sessions/{session_id}/room-systems", Who.PARTICIPANT, calling.list_callable),
    Route("POST", "/api/sessions/{session_id}/room-systems/{system_id}/call", Who.PARTICIPANT, calling.call_system, rate=COMMAND_RATE, logs="room_system.call"),
    Route("WS", CONTROL_PATH, Who.GATEWAY, control.serve_control),
    Route("WS", ROOM_SYSTEM_PATH, Who.GATEWAY, call_socket.serve_call, logs="sign_in.room"),
]  # fmt: skip
