"""Single-process mode: HTTP, WebSocket and media on one event loop."""

import gc
import socket

import uvicorn

from signaling.app import create_app
from signaling.compression import CompressingProtocol
from signaling.config import MediaConfig
from signaling.engine import Engine
from signaling.headers import SECURITY_HEADERS
from signaling.shared.connection_limits import LimitedConnection, raise_file_limit
from signaling.shared.tls import SERVER_CIPHERS
from signaling.tls_reload import ReloadingServer

STOP_SECONDS = 1  # for requests under way; clients have been told to reconnect by then
MAX_FRAME = 1 << 20  # bytes of one signalling message


class Server(ReloadingServer):
    """Tells clients to reconnect before their sockets are closed, so that they return at once."""

    def __init__(self, config: uvicorn.Config, engine: Engine) -> None:
        super().__init__(config)
        self._engine = engine

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        await self._engine.disconnect_all()
        await super().shutdown(sockets)


def uvicorn_config(app: object, config: MediaConfig) -> uvicorn.Config:
    """Returns the engine's uvicorn settings, for a single process or for each worker."""
    return uvicorn.Config(
        app,  # type: ignore[arg-type]
        host=config.host,
        port=config.port,
        loop="uvloop",
        http=LimitedConnection,
        ws=CompressingProtocol,
        ws_max_size=MAX_FRAME,
        lifespan="on",
        access_log=False,  # its lines would hold tokens and addresses
        headers=list(SECURITY_HEADERS),
        log_level="warning",
        ssl_certfile=config.tls_cert or None,
        ssl_keyfile=config.tls_key or None,
        ssl_ciphers=SERVER_CIPHERS,
        timeout_graceful_shutdown=STOP_SECONDS,
    )


def server(config: MediaConfig) -> Server:
    """Builds the engine's uvicorn server; the media ports open when it starts."""
    app = create_app(config)
    return Server(uvicorn_config(app, config), app.state.engine)


def serve(config: MediaConfig, sockets: list[socket.socket]) -> None:
    """Serves on these sockets until SIGTERM or SIGINT."""
    raise_file_limit()
    media_server = server(config)
    gc.freeze()  # imported objects are permanent, so the collector can skip them
    gc.enable()
    media_server.run(sockets)
