"""Large signalling messages are compressed, each by itself; small ones and old clients are not."""

import asyncio
from typing import Any

import pytest
from uvicorn.server import ServerState
from websockets.asyncio.client import connect
from websockets.client import ClientProtocol
from websockets.exceptions import PayloadTooBig
from websockets.extensions.permessage_deflate import ClientPerMessageDeflateFactory
from websockets.frames import Frame, Opcode
from websockets.protocol import Protocol
from websockets.server import ServerProtocol
from websockets.uri import parse_uri

from signaling.compression import MIN_COMPRESSED, CompressingProtocol, Compression
from signaling.config import MediaConfig
from signaling.single_process import MAX_FRAME, uvicorn_config
from tests.support.media_engine import KEY, SECRET

DESCRIPTION = b"".join(
    b"m=video 9 UDP/TLS/RTP/SAVPF 96 97\r\na=mid:%d\r\na=extmap:4 urn:ietf:params:rtp-hdrext:x\r\n"
    % number
    for number in range(80)
)


def connected(compressing: bool = True) -> tuple[ClientProtocol, ServerProtocol]:
    extensions = [ClientPerMessageDeflateFactory(client_max_window_bits=True)]
    client = ClientProtocol(
        parse_uri("ws://x/rtc/v1"), extensions=extensions if compressing else None
    )
    server = ServerProtocol(extensions=[Compression()], max_size=MAX_FRAME)
    client.send_request(client.connect())
    server.receive_data(b"".join(client.data_to_send()))
    (request,) = server.events_received()
    server.send_response(server.accept(request))  # type: ignore[arg-type]
    client.receive_data(b"".join(server.data_to_send()))
    client.events_received()
    return client, server


def sent(sender: Protocol, receiver: Protocol, text: bytes) -> tuple[int, bytes]:
    """Sends a WebSocket message and returns its size on the wire and the received data."""
    sender.send_binary(text)
    wire = b"".join(sender.data_to_send())
    receiver.receive_data(wire)
    (frame,) = receiver.events_received()
    assert isinstance(frame, Frame)
    return len(wire), bytes(frame.data)


def test_sdp_messages_are_compressed_in_both_directions() -> None:
    client, server = connected()
    ways: tuple[tuple[Protocol, Protocol], ...] = ((server, client), (client, server))
    for sender, receiver in ways:
        for _ in range(3):  # nothing is kept: the next one is as large
            size, arrived = sent(sender, receiver, DESCRIPTION)
            assert arrived == DESCRIPTION
            assert size < len(DESCRIPTION) / 6


def test_small_messages_and_unsupporting_clients_get_no_compression() -> None:
    client, server = connected()
    size, arrived = sent(server, client, bytes(MIN_COMPRESSED - 1))
    assert size > MIN_COMPRESSED
    assert arrived == bytes(MIN_COMPRESSED - 1)
    client, server = connected(compressing=False)
    size, arrived = sent(server, client, DESCRIPTION)
    assert size > len(DESCRIPTION)
    assert arrived == DESCRIPTION


def test_message_decompressing_beyond_size_limit_is_refused() -> None:
    client, server = connected()
    client.send_binary(bytes(2 * MAX_FRAME))
    server.receive_data(b"".join(client.data_to_send()))
    assert isinstance(server.parser_exc, PayloadTooBig)
    assert not [event for event in server.events_received() if event.opcode is Opcode.BINARY]  # type: ignore[union-attr]


def test_engine_enables_websocket_compression(monkeypatch: pytest.MonkeyPatch) -> None:
    config = uvicorn_config(lambda: None, MediaConfig(api_key=KEY, api_secret=SECRET))
    config.load()
    assert config.ws_protocol_class is not None
    protocol = config.ws_protocol_class(  # type: ignore[call-arg]
        config=config, server_state=ServerState(), app_state={}, _loop=object()
    )
    (extension,) = protocol.conn.available_extensions  # type: ignore[attr-defined]
    assert isinstance(extension, Compression)


@pytest.mark.parametrize(
    ("agent", "compressed"),
    [
        ("(iPhone; CPU iPhone OS 15_3_1 like Mac OS X) CriOS/98.0 Safari/604.1", False),
        ("(Macintosh; Intel Mac OS X 10_15_7) Version/15.0 Safari/605.1.15", False),
        ("(iPhone; CPU iPhone OS 15_4 like Mac OS X) Version/15.4 Safari/604.1", True),
        ("(Macintosh; Intel Mac OS X 10_15_3) Chrome/120.0 Safari/537.36", True),
    ],
)
async def test_only_early_safari_15_is_declined_compression(agent: str, compressed: bool) -> None:
    async def accept(_scope: Any, receive: Any, send: Any) -> None:
        await receive()
        await send({"type": "websocket.accept"})
        await receive()

    config = uvicorn_config(accept, MediaConfig(api_key=KEY, api_secret=SECRET))
    server = await asyncio.get_running_loop().create_server(
        lambda: CompressingProtocol(config, ServerState(), {}), "127.0.0.1", 0
    )
    url = f"ws://127.0.0.1:{server.sockets[0].getsockname()[1]}"
    async with server, connect(url, user_agent_header=agent, proxy=None) as client:
        assert bool(client.protocol.extensions) is compressed
