"""Handlers for the requests that a client sends over its signalling socket."""

import re

from livekit.protocol.models import DisconnectReason
from livekit.protocol.rtc import (
    LeaveRequest,
    Pong,
    RequestResponse,
    SignalRequest,
    SignalResponse,
    SimulateScenario,
    SyncState,
    TrickleRequest,
)

from signaling.connection import Connection
from signaling.messages import decode

RELAYED = re.compile(r" udp \d+ (\S+) (\d{1,5}) typ relay", re.IGNORECASE)


def dispatch(connection: Connection, data: bytes, now_ms: int) -> bool:
    """Carries out one request. Returns False if the client is leaving. Raises MalformedMessage."""
    request = decode(data)
    room = connection.room
    state = room.state
    sid = connection.sid
    match request.WhichOneof("message"):
        case "offer":
            connection.negotiator.on_offer(request.offer)
        case "answer":
            connection.negotiator.on_answer(request.answer)
        case "add_track":
            room.execute(state.add_track(sid, request.add_track))
            connection.published.claim_sections()
        case "mute":
            room.execute(state.mute(sid, request.mute.sid, request.mute.muted))
        case "trickle":
            _trickle(connection, request.trickle)
        case "subscription":
            choice = request.subscription
            room.execute(
                state.choose(sid, choice.subscribe, choice.track_sids, choice.participant_tracks)
            )
        case "track_setting":
            connection.on_track_setting(request.track_setting)
        case "subscription_permission":
            room.execute(state.restrict(sid, request.subscription_permission))
        case "update_metadata":
            room.execute(state.own_metadata(sid, request.update_metadata))
        case "sync_state":
            _sync(connection, request.sync_state)
        case "ping":
            connection.send(SignalResponse(pong=now_ms))
        case "ping_req":
            _pong(connection, request, now_ms)
        case "leave":
            room.remove(connection, DisconnectReason.CLIENT_INITIATED)
            return False
        case "simulate":
            return _simulate(connection, request.simulate)
        case "publish_data_track_request":
            response = RequestResponse(
                reason=RequestResponse.NOT_ALLOWED,
                message="data tracks are not supported",
                publish_data_track=request.publish_data_track_request,
            )
            connection.send(SignalResponse(request_response=response))
        case (
            "update_layers"
            | "update_audio_track"
            | "update_video_track"
            | "unpublish_data_track_request"
            | "update_data_subscription"
            | "store_data_blob_request"
            | "get_data_blob_request"
            | None  # a message newer than our protocol version
        ):
            pass
        case other:
            raise AssertionError(f"no handler for {other}")
    return True


def _trickle(connection: Connection, message: TrickleRequest) -> None:
    """Notes a client's TURN relay candidate; an ICE-lite server ignores all others."""
    relay = RELAYED.search(message.candidateInit)
    if relay is not None:
        for peer in connection.peers:
            peer.ice.note_relay(relay[1], int(relay[2]))


def _pong(connection: Connection, request: SignalRequest, now_ms: int) -> None:
    pong = Pong(last_ping_timestamp=request.ping_req.timestamp, timestamp=now_ms)
    connection.send(SignalResponse(pong=now_ms))
    connection.send(SignalResponse(pong_resp=pong))


def _sync(connection: Connection, sync: SyncState) -> None:
    """Reapplies the client's subscriptions after a resume; the last changes may have been lost."""
    choice = sync.subscription
    connection.room.execute(
        connection.room.state.choose(
            connection.sid, choice.subscribe, choice.track_sids, choice.participant_tracks
        )
    )


def _simulate(connection: Connection, scenario: SimulateScenario) -> bool:
    """Simulates a failure at a client's request; returns False if the socket must close."""
    match scenario.WhichOneof("scenario"):
        case "node_failure" | "server_leave" | "leave_request_full_reconnect":
            connection.room.remove(
                connection, DisconnectReason.SERVER_SHUTDOWN, LeaveRequest.RECONNECT
            )
            return False
        case "disconnect_signal_on_resume" | "disconnect_signal_on_resume_no_messages":
            return False
        case _:
            return True
