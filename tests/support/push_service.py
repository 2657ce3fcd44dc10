"""A push service on loopback: takes messages by RFC 8030, and hands them to a connected Firefox."""

import asyncio
import json
import secrets
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from typing import Any, Self

import http_ece
from aiohttp import web
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from tests.support.ports import free_port
from voting.signing import to_base64url


@dataclass
class Posted:
    channel: str
    headers: dict[str, str]  # names in lower case
    body: bytes


@dataclass
class PushService:
    port: int = field(default_factory=free_port)
    status: int | None = 201  # None: it never answers
    posted: list[Posted] = field(default_factory=list)
    greeted: asyncio.Event = field(default_factory=asyncio.Event)
    acknowledged: asyncio.Queue[int] = field(default_factory=asyncio.Queue)  # 100: delivered
    _socket: web.WebSocketResponse | None = None

    @property
    def origin(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    @asynccontextmanager
    async def open(self) -> AsyncIterator[Self]:
        app = web.Application()
        app.add_routes([web.post("/push/{channel}", self._take), web.get("/", self._talk)])
        runner = web.AppRunner(app, shutdown_timeout=0.1)
        await runner.setup()
        await web.TCPSite(runner, "127.0.0.1", self.port).start()
        try:
            yield self
        finally:
            await runner.cleanup()

    async def _take(self, request: web.Request) -> web.Response:
        headers = {name.lower(): value for name, value in request.headers.items()}
        message = Posted(request.match_info["channel"], headers, await request.read())
        self.posted.append(message)
        if self.status is None:
            await asyncio.Event().wait()
        if self._socket is not None:
            await self._socket.send_json(
                {
                    "messageType": "notification",
                    "channelID": message.channel,
                    "version": secrets.token_hex(8),
                    "data": to_base64url(message.body),
                    "headers": {"encoding": headers["content-encoding"]},
                }
            )
        moved = {"Location": f"{self.origin}/push/elsewhere"}
        return web.Response(status=self.status or 201, headers=moved)

    async def _talk(self, request: web.Request) -> web.WebSocketResponse:
        """Serves Mozilla's WebSocket push protocol to a connected Firefox."""
        socket = self._socket = web.WebSocketResponse(protocols=["push-notification"])
        await socket.prepare(request)
        async for frame in socket:
            message = json.loads(frame.data)
            answer = {"messageType": message.get("messageType"), "status": 200}
            match message.get("messageType"):
                case "hello":
                    await socket.send_json(answer | {"uaid": "0" * 32, "use_webpush": True})
                    self.greeted.set()
                case "register" | "unregister":
                    channel = message["channelID"]
                    answer |= {"channelID": channel}
                    endpoint = f"{self.origin}/push/{channel}"
                    await socket.send_json(answer | {"pushEndpoint": endpoint})
                case "ack":
                    self.acknowledged.put_nowait(message["updates"][0]["code"])
        return socket


class Subscriber:
    """A simulated browser push subscription that decrypts the messages sent to it."""

    def __init__(self, service: PushService) -> None:
        self.service, self.channel, self.key = service, secrets.token_hex(8), secrets.token_hex(32)
        self._private, self._auth = ec.generate_private_key(ec.SECP256R1()), secrets.token_bytes(16)

    def choice(self, **more: str) -> dict[str, Any]:
        point = self._private.public_key().public_bytes(
            Encoding.X962, PublicFormat.UncompressedPoint
        )
        push = {
            "endpoint": f"{self.service.origin}/push/{self.channel}",
            "p256dh": to_base64url(point),
            "auth": to_base64url(self._auth),
        }
        return {"key": self.key, "offline": False, "push": push | more}

    def received(self) -> list[dict[str, str]]:
        return [
            json.loads(
                http_ece.decrypt(message.body, private_key=self._private, auth_secret=self._auth)
            )
            for message in self.service.posted
            if message.channel == self.channel
        ]
