"""Routes for running sessions."""

from itertools import starmap
from typing import Any

from server.http.rate_limits import BALLOT_RATE, COMMAND_RATE, HEAVY_RATE
from server.http.routing import Route, Who
from server.meeting.live import api, guest_invitations, guest_signalling, media_admission, projector
from server.meeting.live.api import MAX_BALLOT_BODY
from server.session.law.commands import LAWS
from server.session.law.context import Law
from server.session.log.stages import Stage


def command_route(name: str, law: Law[Any]) -> Route:
    """Builds the POST route of a session command; the command itself checks the caller's role."""
    return Route(
        "POST",
        f"/api/sessions/{{session_id}}/commands/{name}",
        Who.PARTICIPANT,
        api.command_handler(name),
        body=law.carries,
        role=law.role.value,
        max_body=law.most_bytes,
        rate=BALLOT_RATE if law.vital else COMMAND_RATE,
        rehearsed=True,
        summary=_command_summary(name, law),
    )


def _command_summary(name: str, law: Law[Any]) -> str:
    stages = ", ".join(stage.value for stage in Stage if stage in law.stages)
    return f"session command: {name.replace('-', ' ')}. Allowed in the stages: {stages}."


ROUTES = [
    Route("GET", "/api/sessions/{session_id}/view", Who.PARTICIPANT, api.show_view, rehearsed=True),
    Route("WS", "/api/sessions/{session_id}/live", Who.PARTICIPANT, api.live, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/chain", Who.PARTICIPANT, api.show_chain, rate=HEAVY_RATE, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/resolutions/{item_id}/versions/{version}", Who.PARTICIPANT, api.show_draft_version, rehearsed=True),
    Route("POST", "/api/sessions/{session_id}/device-keys", Who.PARTICIPANT, api.certify_device, rate=COMMAND_RATE, rehearsed=True),
    Route("POST", "/api/sessions/{session_id}/media-token", Who.PARTICIPANT, api.media_token, rehearsed=True),
    Route("POST", "/api/sessions/{session_id}/room-pairing", Who.PARTICIPANT, api.pair_room, logs="room.code"),
    Route("GET", "/api/sessions/{session_id}/room-devices", Who.PARTICIPANT, api.list_rooms),
    Route("DELETE", "/api/sessions/{session_id}/room-devices/{device_id}", Who.PARTICIPANT, api.end_room, logs="room.unpair"),
    Route("POST", "/api/sessions/{session_id}/reminders", Who.PARTICIPANT, api.remind, rate=COMMAND_RATE, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/matters", Who.PARTICIPANT, api.list_matters, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/tally-sheets/{file}", Who.PARTICIPANT, api.show_sheet),
    Route("POST", "/api/decision-kind", Who.SIGNED_IN, api.propose_kind),
    Route("POST", "/api/room-device", Who.ANYONE, api.join_as_room, logs="sign_in.room"),
    Route("POST", "/api/room-device/screen", Who.ANYONE, api.show_room),
    Route("POST", "/api/room-device/projection", Who.ANYONE, projector.show_hall_projection),
    Route("POST", "/api/room-device/paper/text", Who.ANYONE, projector.show_hall_paper_text),
    Route("POST", "/api/room-device/paper/page", Who.ANYONE, projector.show_hall_paper_page),
    Route("GET", "/api/sessions/{session_id}/projection", Who.PARTICIPANT, projector.show_projection, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/guests", Who.SESSION_LEADER, guest_invitations.list_invitations),
    Route("POST", "/api/sessions/{session_id}/guests", Who.SESSION_LEADER, guest_invitations.invite, rate=COMMAND_RATE, logs="guest.invite"),
    Route("POST", "/api/sessions/{session_id}/guests/{guest}/link", Who.SESSION_LEADER, guest_invitations.renew_link, rate=COMMAND_RATE, logs="guest.link"),
    Route("DELETE", "/api/sessions/{session_id}/guests/{guest}", Who.SESSION_LEADER, guest_invitations.withdraw, rate=COMMAND_RATE, logs="guest.withdraw"),
    Route("GET", "/api/media-admission", Who.ANYONE, media_admission.check_admission),
    Route("WS", "/api/guest/rtc", Who.ANYONE, guest_signalling.relay, max_body=guest_signalling.MAX_MESSAGE),
    Route("WS", "/api/guest/rtc/v1", Who.ANYONE, guest_signalling.relay, max_body=guest_signalling.MAX_MESSAGE),
    Route("GET", "/api/guest/rtc/validate", Who.ANYONE, guest_signalling.validate),
    Route("GET", "/api/guest/rtc/v1/validate", Who.ANYONE, guest_signalling.validate),
    *starmap(command_route, LAWS.items()),
    Route("POST", "/api/worker/notes", Who.WORKER, api.receive_worker_event, max_body=MAX_BALLOT_BODY),
]  # fmt: skip
