"""The real SIP gateway on free loopback ports, alone or before a stand-in for the application."""

import asyncio
import hashlib
import json
import os
import sys
import wave
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from typing import Any

from websockets.asyncio.server import ServerConnection, serve
from websockets.exceptions import ConnectionClosed

from server.base.gateway_protocol import CONTROL_PATH, REALM, Directory, RoomSystem
from server.base.model import Model
from server.config import Config
from server.demo.sip import sip_settings
from server.gateway.prompts import prompt_texts
from tests.support.ports import free_port, free_port_range
from tests.support.settings import GATEWAY_ON, settings
from tests.support.waiting import until

USER, PASSWORD = "phong1", "matkhauphonghop"


def gateway_settings(folder: Path, **more: str) -> dict[str, str]:
    """Returns a gateway's settings. 127.0.0.1 is the exchange.

    The folder gets authority.pem, and server.pem with server.key, which a softphone may use too.
    """
    port = free_port()
    ports = {"CHIBO_SIP_RTP_PORTS": free_port_range(100)}
    return sip_settings(folder, port, port + 1) | ports | GATEWAY_ON | more


def short_prompts(folder: Path) -> dict[str, str]:
    """Returns the setting for prompts of 0.1 seconds of silence, which need no synthesis."""
    for code in prompt_texts():
        with wave.open(str(folder / f"{code}.wav"), "wb") as sound:
            sound.setparams((1, 2, 8000, 0, "NONE", ""))
            sound.writeframes(bytes(1600))
    return {"CHIBO_SIP_PROMPTS_DIR": str(folder)}


def room_system(address: str = "", user: str = USER, fingerprint: str = "") -> RoomSystem:
    digest = hashlib.md5(f"{user}:{REALM}:{PASSWORD}".encode()).hexdigest()
    return RoomSystem(
        id=f"id-{user}", user=user, digest=digest, address=address, fingerprint=fingerprint
    )


class Gateway:
    """A `chibo gateway` process. `log` holds all of its output."""

    def __init__(self, env: dict[str, str], log: Path) -> None:
        self.env, self.log = env, log
        self.settings = Config.load(env, at_work=False).gateway

    @asynccontextmanager
    async def running(self) -> AsyncIterator[Gateway]:
        with self.log.open("ab") as log:
            self.process = await asyncio.create_subprocess_exec(
                *(sys.executable, "-m", "server.cli", "gateway"),
                env=os.environ | self.env | {"CHIBO_SETTINGS": ""},
                stdout=log,
                stderr=log,
            )
        try:
            yield self
        finally:
            with suppress(ProcessLookupError):
                self.process.terminate()
            await self.process.wait()
            print(self.log.read_text())


class StandIn:
    """Stands in for the application: sends the directory, and keeps the gateway's reports."""

    def __init__(self) -> None:
        self.systems = [room_system(), room_system(user="phong2")]
        self.sockets: dict[str, ServerConnection] = {}  # by path
        self.reports: list[dict[str, Any]] = []
        self.away = False

    def reported(self, kind: str) -> list[dict[str, Any]]:
        return [report for report in self.reports if report["type"] == kind]

    async def order(self, order: Model, path: str = CONTROL_PATH) -> None:
        await self.sockets[path].send(order.model_dump_json())

    async def handle(self, socket: ServerConnection) -> None:
        if self.away:
            return
        self.sockets[socket.request.path] = socket
        with suppress(ConnectionClosed):
            if socket.request.path == CONTROL_PATH:
                await self.order(Directory(systems=self.systems))
            async for text in socket:
                self.reports.append(json.loads(text))
        del self.sockets[socket.request.path]


@asynccontextmanager
async def gateway_with_stand_in(
    folder: Path, **more: str
) -> AsyncIterator[tuple[Gateway, StandIn]]:
    app, port = StandIn(), free_port()
    env = settings(folder, CHIBO_PORT=str(port), **gateway_settings(folder / "sip", **more))
    gateway = Gateway(env | short_prompts(folder / "sip") | more, folder / "gateway.log")
    async with serve(app.handle, "127.0.0.1", port), gateway.running():
        await until(lambda: app.reported("status") or gateway.process.returncode is not None)
        assert gateway.process.returncode is None
        yield gateway, app
