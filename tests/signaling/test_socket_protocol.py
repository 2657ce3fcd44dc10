"""A WebSocket that its client closes while the server stops, as the gateway's does."""

import asyncio

import uvicorn
from uvicorn.server import ServerState
from websockets.asyncio.client import connect
from websockets.frames import Frame, Opcode

from signaling.shared.connection_limits import SocketProtocol


async def test_shutdown_passes_over_a_socket_that_is_closing():
    async def app(_scope, receive, send):
        await receive()
        await send({"type": "websocket.accept"})
        await receive()

    state = ServerState()
    protocol = SocketProtocol(uvicorn.Config(app, log_config=None), state, {})
    server = await asyncio.get_running_loop().create_server(lambda: protocol, "127.0.0.1", 0)
    url = f"ws://127.0.0.1:{server.sockets[0].getsockname()[1]}"
    async with server, connect(url, proxy=None) as client:
        protocol.data_received(Frame(Opcode.CLOSE, b"").serialize(mask=True))
        protocol.shutdown()
        await client.wait_closed()
    assert not state.connections
