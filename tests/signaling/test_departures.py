"""Tests that participants who vanish without leaving are removed and announced."""

import asyncio
from collections.abc import AsyncIterator
from functools import partial

import pytest
from livekit import api
from livekit.protocol.models import DisconnectReason, ParticipantInfo
from livekit.protocol.rtc import SignalResponse

from signaling.config import MediaConfig
from signaling.connection import JOIN_TIMEOUT, Connection
from signaling.engine import Engine
from signaling.messages import JoinParameters
from signaling.send_queue import SendQueue
from signaling.sfu.ice import CONSENT

KEY, SECRET = "key", "a-secret-for-tests-of-32-bytes-or-more"


@pytest.fixture
async def engine() -> AsyncIterator[Engine]:
    running = Engine(MediaConfig(KEY, SECRET, udp_port=0, tcp_port=0))
    await running.start()
    yield running
    await running.stop()


def joined(engine: Engine, identity: str) -> tuple[Connection, SendQueue]:
    video = api.VideoGrants(room_join=True, room="r")
    token = api.AccessToken(KEY, SECRET).with_identity(identity).with_grants(video).to_jwt()
    send_queue = SendQueue()
    connection = engine.connect(
        engine.authorise_join(token), JoinParameters(single=True), send_queue
    )
    assert connection is not None
    return connection, send_queue


def heard(send_queue: SendQueue) -> list[SignalResponse]:
    messages = []
    while not send_queue.queue.empty():
        data = send_queue.queue.get_nowait()
        if data is not None:
            messages.append(SignalResponse.FromString(data))
    return messages


def farewells(send_queue: SendQueue) -> list[ParticipantInfo]:
    return [
        info
        for message in heard(send_queue)
        for info in message.update.participants
        if info.state == ParticipantInfo.DISCONNECTED
    ]


@pytest.mark.parametrize("cause", ["consent", "signalling", "never connected"])
async def test_timed_out_participant_is_removed_and_others_notified(engine: Engine, cause: str):
    (silent, silent_box), (_, observer) = joined(engine, "lan"), joined(engine, "minh")
    runtime, now = engine.rooms["r"], silent.joined_at
    runtime.state.activate(silent.sid)
    heard(observer)
    expected = DisconnectReason.CONNECTION_TIMEOUT
    match cause:
        case "consent":
            silent.publisher.ice.last_check = now
            after = CONSENT
        case "signalling":
            silent.detach(silent_box, now)
            expected, after = DisconnectReason.SIGNAL_CLOSE, engine.config.resume_grace
        case _:
            expected, after = DisconnectReason.JOIN_FAILURE, JOIN_TIMEOUT
    for connection in runtime.connections.values():
        if connection is not silent:  # whoever stays has a connection that stands
            connection.publisher.connected = True
    await runtime.tick(now + after - 0.5)
    assert farewells(observer) == []
    await runtime.tick(now + after + 0.5)
    (info,) = farewells(observer)
    assert (info.identity, info.disconnect_reason) == ("lan", expected)
    assert silent.sid not in runtime.connections
    if cause != "signalling":
        leave = heard(silent_box)[-1].leave
        assert leave.action == leave.RECONNECT  # it may come back by itself
    await silent.closed()


async def test_large_room_tick_yields_to_event_loop_and_skips_departed_participant(
    engine: Engine, monkeypatch: pytest.MonkeyPatch
) -> None:
    people = [joined(engine, f"m{number}")[0] for number in range(40)]
    runtime, order = engine.rooms["r"], list[str]()
    for connection in people:
        monkeypatch.setattr(connection, "tick", lambda *_, sid=connection.sid: order.append(sid))
    loop = asyncio.get_running_loop()
    loop.call_soon(order.append, "media")  # as the port calls when something has come
    loop.call_soon(partial(runtime.remove, people[-1], DisconnectReason.CLIENT_INITIATED))
    await runtime.tick(engine.clock())
    assert order.index("media") <= 10
    assert set(order) == {"media", *(connection.sid for connection in people[:-1])}
