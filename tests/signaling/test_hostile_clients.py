"""Clients that send nonsense over a real socket: they lose their connection, others keep theirs."""

import asyncio
import contextlib
import random
import time
from collections.abc import AsyncIterator

import pytest
import uvicorn
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from livekit import api
from livekit.protocol.models import TrackType
from livekit.protocol.rtc import (
    AddTrackRequest,
    MuteTrackRequest,
    SessionDescription,
    SignalRequest,
    SignalResponse,
    UpdateSubscription,
    UpdateTrackSettings,
)
from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed, InvalidStatus

from signaling.config import MediaConfig
from signaling.engine import Engine
from signaling.messages import JoinParameters
from signaling.send_queue import SendQueue
from signaling.shared.connection_limits import LimitedConnection
from signaling.single_process import server
from tests.signaling.offers import OFFER

pytestmark = pytest.mark.usefixtures("media_path")

KEY, SECRET = "key", "a-secret-for-tests-of-32-bytes-or-more"
PATIENCE = 20.0  # seconds; a guard, not a claim
SOON = 6.0  # seconds; an offer that is read with care takes a tenth of one


@pytest.fixture
async def url() -> AsyncIterator[str]:
    config = MediaConfig(KEY, SECRET, port=0, udp_port=0, tcp_port=0)
    running = server(config)
    running.config.loop = "none"
    running.install_signal_handlers = lambda: None  # type: ignore[attr-defined]
    task = asyncio.create_task(running._serve())
    async with asyncio.timeout(PATIENCE):
        while not running.started:  # noqa: ASYNC110
            await asyncio.sleep(0.01)
    yield f"ws://127.0.0.1:{running.servers[0].sockets[0].getsockname()[1]}"
    running.should_exit = True
    await task


def token(identity: str = "lan") -> str:
    grants = api.VideoGrants(room_join=True, room="r")
    return api.AccessToken(KEY, SECRET).with_identity(identity).with_grants(grants).to_jwt()


async def join(url: str, identity: str) -> ClientConnection:
    return await connect(f"{url}/rtc?access_token={token(identity)}", max_size=None)


async def hear(socket: ClientConnection, kind: str, seconds: float = PATIENCE) -> SignalResponse:
    async with asyncio.timeout(seconds):
        while True:
            message = SignalResponse.FromString(bytes(await socket.recv(decode=False)))
            if message.WhichOneof("message") == kind:
                return message


async def closed(socket: ClientConnection, seconds: float = PATIENCE) -> None:
    async with asyncio.timeout(seconds):
        async for _ in socket:
            pass


async def test_socket_starts_with_join_and_answers_ping(url: str) -> None:
    async with await join(url, "lan") as socket:
        first = SignalResponse.FromString(bytes(await socket.recv(decode=False)))
        assert first.join.participant.identity == "lan"
        await socket.send(SignalRequest(ping=1).SerializeToString())
        await hear(socket, "pong")


@pytest.mark.parametrize("path", ["/rtc", "/rtc/v1"])
async def test_socket_without_valid_token_is_refused(url: str, path: str) -> None:
    for query in ("", "?access_token=nonsense"):
        with pytest.raises(InvalidStatus) as caught:
            await connect(url + path + query)
        assert caught.value.response.status_code == 401


async def test_an_unreadable_join_request_is_refused(url: str) -> None:
    with pytest.raises(InvalidStatus) as caught:
        await connect(f"{url}/rtc/v1?access_token={token()}&join_request=%FF%FE")
    assert caught.value.response.status_code == 400


async def test_resume_of_unknown_participant_is_told_to_reconnect(url: str) -> None:
    query = f"access_token={token()}&reconnect=1&sid=PA_gone"
    async with connect(f"{url}/rtc?{query}") as socket:
        first = SignalResponse.FromString(bytes(await socket.recv(decode=False)))
        assert first.leave.action == first.leave.RECONNECT
        await closed(socket)


async def test_malformed_message_disconnects_only_its_sender(url: str):
    async with await join(url, "minh") as bystander, await join(url, "lan") as socket:
        await socket.send(b"\xff\xff\xff\xff")
        await closed(socket)
        await bystander.send(SignalRequest(ping=1).SerializeToString())
        await hear(bystander, "pong")


async def test_invalid_offer_disconnects_only_its_sender(url: str) -> None:
    async with await join(url, "minh") as bystander:
        for text in ("", "v=0", "m=audio 9 X 0\na=mid:0", "m=" + "x" * 1000, "a=mid:0\n" * 999):
            async with await join(url, "lan") as socket:
                offer = SignalRequest(offer=SessionDescription(type="offer", sdp=text))
                await socket.send(offer.SerializeToString())
                await closed(socket)
        await bystander.send(SignalRequest(ping=1).SerializeToString())
        await hear(bystander, "pong")


def costly(repeated: str) -> str:
    """Returns a 500 KB SDP offer that a naive parser would need quadratic time for."""
    types = " ".join(map(str, range(20_000)))
    head = f"m=audio 9 X {types}\na=mid:0\n"
    lines = [repeated.format(n) for n in range(60_000)]
    return head + "".join(lines)[:400_000]


@pytest.mark.parametrize("line", ["a=rtcp-fb:* x\n", "a=ssrc:{} c\n", "a=fmtp:* y\n"])
async def test_pathological_sdp_offer_does_not_stall_other_clients(url: str, line: str) -> None:
    """All rooms share one event loop, so a slow offer would delay every member."""
    async with await join(url, "minh") as bystander, await join(url, "lan") as socket:
        offer = SessionDescription(type="offer", sdp=costly(line))
        await socket.send(SignalRequest(offer=offer).SerializeToString())
        await closed(socket, SOON)
        await bystander.send(SignalRequest(ping=1).SerializeToString())
        await hear(bystander, "pong", SOON)


async def test_message_flood_closes_connection(url: str) -> None:
    async with await join(url, "lan") as socket:
        message = SignalRequest(mute=MuteTrackRequest(sid="TR_x", muted=True)).SerializeToString()
        with contextlib.suppress(ConnectionClosed):
            for _ in range(5000):
                await socket.send(message)
        await closed(socket)


requests = st.one_of(
    st.builds(
        lambda cid, kind, source: SignalRequest(
            add_track=AddTrackRequest(cid=cid, type=kind, source=source)
        ),
        st.text(max_size=5),
        st.sampled_from([TrackType.AUDIO, TrackType.VIDEO, TrackType.DATA]),
        st.integers(0, 4),
    ),
    st.builds(
        lambda sid, muted: SignalRequest(mute=MuteTrackRequest(sid=sid, muted=muted)),
        st.text(max_size=5),
        st.booleans(),
    ),
    st.builds(
        lambda sids, on: SignalRequest(
            subscription=UpdateSubscription(track_sids=sids, subscribe=on)
        ),
        st.lists(st.text(max_size=5), max_size=3),
        st.booleans(),
    ),
    st.builds(
        lambda sids, quality, width: SignalRequest(
            track_setting=UpdateTrackSettings(track_sids=sids, quality=quality, width=width)
        ),
        st.lists(st.text(max_size=5), max_size=3),
        st.integers(0, 3),
        st.integers(0, 2**32 - 1),
    ),
    st.builds(
        lambda text, number: SignalRequest(
            answer=SessionDescription(type="answer", sdp=text, id=number)
        ),
        st.text(max_size=40),
        st.integers(0, 3),
    ),
    st.binary(max_size=60),
)


@settings(
    max_examples=30,
    suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow],
)
@given(messages=st.lists(requests, max_size=12))
def test_random_signalling_messages_never_raise(messages: list[SignalRequest | bytes]) -> None:
    async def run() -> None:
        engine = Engine(MediaConfig(KEY, SECRET, udp_port=0, tcp_port=0))
        await engine.start()
        try:
            grants = engine.authorise_join(token())
            connection = engine.connect(grants, JoinParameters(single=False), SendQueue())
            assert connection is not None
            for message in messages:
                data = message if isinstance(message, bytes) else message.SerializeToString()
                engine.receive(connection, data)
            for runtime in engine.rooms.values():
                await runtime.tick(time.monotonic())
        finally:
            await engine.stop()

    asyncio.run(run())


async def test_random_udp_datagrams_do_not_disturb_clients(url: str) -> None:
    chance = random.Random(1)
    async with await join(url, "lan") as socket:
        join_message = await hear(socket, "join")
        offer = await hear(socket, "offer")
        candidate = next(
            line for line in offer.offer.sdp.splitlines() if line.startswith("a=candidate")
        )
        port = int(candidate.split()[5])
        loop = asyncio.get_running_loop()
        transport, _ = await loop.create_datagram_endpoint(
            asyncio.DatagramProtocol, remote_addr=("127.0.0.1", port)
        )
        for _ in range(2000):
            transport.sendto(chance.randbytes(chance.randrange(1, 200)))
        transport.close()
        await socket.send(SignalRequest(ping=1).SerializeToString())
        await hear(socket, "pong")
        assert join_message.join.room.name == "r"


async def test_idle_http_connection_times_out(monkeypatch: pytest.MonkeyPatch, url: str) -> None:
    monkeypatch.setattr(LimitedConnection, "header_timeout", 0.3)
    port = int(url.rpartition(":")[2])
    async with asyncio.timeout(PATIENCE), connect(f"{url}/rtc?access_token={token()}") as socket:
        reader, writer = await asyncio.open_connection("127.0.0.1", port)
        with contextlib.suppress(ConnectionResetError):
            assert await reader.read() == b""
        writer.close()
        await hear(socket, "join")  # which is no such connection any more
        await socket.send(SignalRequest(ping=1).SerializeToString())
        await hear(socket, "pong")


def test_access_log_is_disabled() -> None:
    config = server(MediaConfig(KEY, SECRET, port=0, udp_port=0, tcp_port=0)).config
    assert isinstance(config, uvicorn.Config)
    assert config.access_log is False


@pytest.mark.parametrize("first", ["add_track", "offer"])
async def test_track_publishes_with_offer_and_add_track_in_either_order(url: str, first: str):
    add = SignalRequest(add_track=AddTrackRequest(cid="mic", type=TrackType.AUDIO))
    offer = SignalRequest(offer=SessionDescription(type="offer", sdp=OFFER))
    async with await join(url, "minh") as observer, await join(url, "lan") as socket:
        ordered_messages = (add, offer) if first == "add_track" else (offer, add)
        for message in ordered_messages:
            await socket.send(message.SerializeToString())
        update = await hear(observer, "update")
        (info,) = update.update.participants
        assert info.identity == "lan"
        assert [track.mime_type for track in info.tracks] == ["audio/opus"]
