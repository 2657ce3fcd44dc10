"""A worker process: an engine whose connections are handed over by the control process."""

import asyncio
import contextlib
import json
import logging
import os
import socket
import time
from collections.abc import Callable
from dataclasses import replace
from typing import cast

import uvicorn
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from signaling.app import create_app
from signaling.config import MediaConfig
from signaling.engine import Engine
from signaling.permissions import RoomSnapshot
from signaling.shared.tasks import spawn
from signaling.single_process import Server, uvicorn_config
from signaling.workers import channel

log = logging.getLogger(__name__)


def worker_config(config: MediaConfig, index: int) -> MediaConfig:
    """Returns a worker's settings: its own media ports, and no TLS, which is ended earlier."""
    return replace(
        config,
        udp_port=config.udp_port + index if config.udp_port else 0,
        tcp_port=config.tcp_port + index if config.tcp_port else 0,
        tls_cert="",
        tls_key="",
        workers=1,
        listen_fds=(),
    )


def work(config: MediaConfig, index: int, link: socket.socket) -> None:
    """Serves connections from `link` until SIGTERM; exits at once if the control process dies."""
    own = worker_config(config, index)
    app = create_app(own)
    app.router.routes.append(Route("/load", load))
    WorkerServer(uvicorn_config(app, own), app.state.engine, link).run([])


class WorkerServer(Server):
    """A uvicorn server that gets its connections from the control process, not from a port."""

    def __init__(self, config: uvicorn.Config, engine: Engine, link: socket.socket) -> None:
        super().__init__(config, engine)
        self._link = link
        self._adopting: set[asyncio.Task[None]] = set()

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        await super().startup(sockets)
        engine = self._engine
        self._link.setblocking(False)
        asyncio.get_running_loop().add_reader(self._link, self._on_messages)
        ready = channel.Ready(os.getpid(), time.process_time(), engine.udp_port, engine.tcp_port)
        self._link.send(ready.encode())

    def _on_messages(self) -> None:
        with contextlib.suppress(BlockingIOError):
            while True:
                kind, body, connection = channel.receive(self._link)
                if kind == channel.CONNECTION and connection is not None:
                    task = spawn(self._adopt(connection, body))
                    self._adopting.add(task)
                    task.add_done_callback(self._adopting.discard)
                elif kind == channel.RESTORE:
                    self._engine.restore(RoomSnapshot.from_json(json.loads(body)))
                elif not kind:
                    os._exit(0)  # without the control process no client can reach us
                else:
                    raise AssertionError(f"unknown message {kind!r}")

    async def _adopt(self, connection: socket.socket, first: bytes) -> None:
        """Serves a connection handed over by the control process, replaying bytes it has read."""
        connection.setblocking(False)
        make = cast(Callable[..., asyncio.Protocol], self.config.http_protocol_class)
        protocol = make(
            config=self.config, server_state=self.server_state, app_state=self.lifespan.state
        )
        begin = protocol.connection_made

        def connection_made(transport: asyncio.BaseTransport) -> None:
            begin(transport)
            if first:  # before anything that comes by the connection itself
                protocol.data_received(first)

        protocol.connection_made = connection_made  # type: ignore[method-assign]
        try:
            await asyncio.get_running_loop().connect_accepted_socket(lambda: protocol, connection)
        except OSError:  # closed meanwhile
            connection.close()


async def load(request: Request) -> Response:
    """Answers the control process's health check with CPU time, rooms and overload."""
    engine = cast(Engine, request.app.state.engine)
    ago = engine.overload.ago(engine.clock())
    return JSONResponse({"cpu": time.process_time(), "rooms": list(engine.rooms), "overload": ago})
