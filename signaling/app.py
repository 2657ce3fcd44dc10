"""The engine's ASGI application: signalling sockets, RoomService, health check and metrics."""

import asyncio
import contextlib
from collections.abc import AsyncIterator
from dataclasses import replace
from typing import cast

from prometheus_client import CollectorRegistry, Gauge, generate_latest
from prometheus_client.exposition import CONTENT_TYPE_LATEST
from starlette.applications import Starlette
from starlette.middleware import Middleware
from starlette.middleware.cors import CORSMiddleware
from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route, WebSocketRoute
from starlette.websockets import WebSocket, WebSocketDisconnect

from signaling import twirp
from signaling.config import MediaConfig
from signaling.connection import Connection
from signaling.engine import Engine
from signaling.errors import Denied, MalformedMessage
from signaling.messages import join_parameters
from signaling.send_queue import SendQueue
from signaling.shared import overload
from signaling.shared.sockets import reporting_failure
from signaling.tokens import may_read_metrics

SEND_TIMEOUT = 10.0  # seconds a client may take to read before its socket is given up


def create_app(config: MediaConfig) -> Starlette:
    """Builds the engine's ASGI application, whose lifespan opens and closes the media ports."""
    engine = Engine(config)

    @contextlib.asynccontextmanager
    async def lifespan(app: Starlette) -> AsyncIterator[None]:
        await engine.start()
        try:
            yield
        finally:
            await engine.stop()

    app = Starlette(
        routes=[
            WebSocketRoute("/rtc/v1", signal_single),
            WebSocketRoute("/rtc", signal_dual),
            Route("/rtc/v1/validate", validate),
            Route("/rtc/validate", validate),
            Route("/twirp/livekit.RoomService/{method}", twirp.endpoint, methods=["POST"]),
            Route("/healthz", healthz),
            Route("/metrics", metrics),
        ],
        # Tokens travel in query or header, never in cookies, so any origin may ask.
        middleware=[
            Middleware(
                CORSMiddleware, allow_origins=["*"], allow_methods=["*"], allow_headers=["*"]
            )
        ],
        lifespan=lifespan,
    )
    app.state.engine = engine
    return app


def _token(connection: Request | WebSocket) -> str:
    scheme, _, token = connection.headers.get("authorization", "").partition(" ")
    if scheme.lower() == "bearer":
        return token.strip()
    return str(connection.query_params.get("access_token", ""))


async def validate(request: Request) -> Response:
    """Checks a join token over HTTP, so that a client can learn why its socket was refused."""
    engine = cast(Engine, request.app.state.engine)
    try:
        engine.authorise_join(_token(request))
    except Denied as error:
        return PlainTextResponse(str(error), status_code=error.status)
    return PlainTextResponse("success")


async def signal_single(websocket: WebSocket) -> None:
    await _signal(websocket, single=True)


async def signal_dual(websocket: WebSocket) -> None:
    await _signal(websocket, single=False)


async def _signal(websocket: WebSocket, single: bool) -> None:
    engine = cast(Engine, websocket.app.state.engine)
    try:
        grants = engine.authorise_join(_token(websocket))
        parameters = join_parameters(websocket.query_params, single)
        parameters = replace(parameters, agent=websocket.headers.get("user-agent", ""))
    except Denied as error:
        await _deny(websocket, str(error), error.status)
        return
    except MalformedMessage as error:
        await _deny(websocket, str(error), 400)
        return
    await websocket.accept()
    async with reporting_failure(websocket, websocket.url.path):
        send_queue = SendQueue()
        await engine.work_queue.wait_turn()
        try:
            connection = engine.connect(grants, parameters, send_queue)
        except MalformedMessage:
            connection = None
        if connection is None:
            send_queue.close()
            await _write(websocket, send_queue)
            return
        try:
            async with asyncio.TaskGroup() as group:
                reader = group.create_task(_read(websocket, engine, send_queue, connection))
                await _write(websocket, send_queue)
                reader.cancel()
        finally:
            send_queue.close()
            engine.lost(connection, send_queue)


async def _read(
    websocket: WebSocket, engine: Engine, send_queue: SendQueue, connection: Connection
) -> None:
    """Carries out requests until the client leaves, is replaced or goes away."""
    while connection.send_queue is send_queue:
        message = await websocket.receive()
        if message["type"] == "websocket.disconnect":
            break
        if data := message.get("bytes"):
            await engine.work_queue.wait_turn()
            if not engine.receive(connection, data):
                break
    send_queue.close()


async def _write(websocket: WebSocket, send_queue: SendQueue) -> None:
    try:
        while (data := await send_queue.queue.get()) is not None:
            async with asyncio.timeout(SEND_TIMEOUT):
                await websocket.send_bytes(data)
        await websocket.close()
    except TimeoutError, WebSocketDisconnect, RuntimeError, OSError:
        send_queue.closed = True


async def _deny(websocket: WebSocket, text: str, status: int) -> None:
    await websocket.send_denial_response(PlainTextResponse(text, status_code=status))


async def healthz(request: Request) -> Response:
    engine = cast(Engine, request.app.state.engine)
    if not engine.udp_port:
        return PlainTextResponse("starting", 503)
    return PlainTextResponse("ok", headers=overload.headers(engine.overload.ago(engine.clock())))


async def metrics(request: Request) -> Response:
    engine = cast(Engine, request.app.state.engine)
    if not may_read_metrics(engine.config, request.headers):
        return PlainTextResponse("not allowed", status_code=401)
    registry = CollectorRegistry()
    connections = [c for runtime in engine.rooms.values() for c in runtime.connections.values()]
    peers = [peer for connection in connections for peer in connection.peers]
    for name, text, value in (
        ("chibo_media_rooms", "Rooms that exist", len(engine.rooms)),
        ("chibo_media_participants", "Participants in all rooms", len(connections)),
        (
            "chibo_media_tracks",
            "Tracks published now",
            sum(len(c.published.tracks) for c in connections),
        ),
        (
            "chibo_media_sent_bytes",
            "Bytes of media sent to the present participants",
            sum(peer.sent_bytes for peer in peers),
        ),
        (
            "chibo_media_rejected_packets",
            "Forged or replayed packets from the present participants",
            sum(peer.rejected for peer in peers),
        ),
        (
            "chibo_media_behind_seconds",
            "How long media wait for a processor",
            engine.shedder.behind,
        ),
        (
            "chibo_media_yielding",
            "Which pictures give way for want of processors: 0 none, 1 those who listen are small, "
            "2 everybody is, 3 only who speaks is seen, 4 and 5 cameras are recorded smaller",
            engine.shedder.for_room(len(engine.rooms) - 1, len(engine.rooms)).shed_level,
        ),
    ):
        Gauge(name, text, registry=registry).set(value)
    return Response(generate_latest(registry), media_type=CONTENT_TYPE_LATEST)
