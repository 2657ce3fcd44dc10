"""The application process (`chibo app`): runs the web application under uvicorn."""

import gc
import signal
import socket
import sys

import uvicorn
from starlette.types import ASGIApp

from server.app import create_app
from server.base.scratch import redirect_temporary_files
from server.config import Config
from server.http.services import Services
from server.meeting.live.service import session_service
from server.ops.memory import releasing_unused_memory
from server.routes import ROUTES
from signaling.shared.connection_limits import (
    LimitedConnection,
    ProxiedConnection,
    SocketProtocol,
    raise_file_limit,
)
from signaling.shared.tls import SERVER_CIPHERS
from signaling.tls_reload import ReloadingServer

MAX_FRAME = max(route.max_body for route in ROUTES if route.method == "WS")
STOP_SECONDS = 2  # for requests under way; live sockets reconnect by themselves
# Phones send few requests, and a new connection costs three round trips. Under TLS, data still
# unread 30 seconds after this timeout is cut off. Load balancers keep connections for 60
# seconds; with a shorter timeout they would sometimes reuse one that we have just closed.
KEEP_ALIVE_SECONDS = 75
PING_SECONDS = 10.0
# At a round trip of 3 seconds, TCP takes over 20 to deliver a segment that was lost twice.
PONG_SECONDS = 45.0


class AppServer(ReloadingServer):
    """A server that ends the recorders' long polls on shutdown instead of waiting for them."""

    def __init__(self, config: uvicorn.Config, services: Services) -> None:
        super().__init__(config)
        self._services = services

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        session_service(self._services).hub.wake()
        await super().shutdown(sockets)


def uvicorn_config(app: ASGIApp, config: Config) -> uvicorn.Config:
    return uvicorn.Config(
        app,
        host=config.host,
        port=config.port,
        loop="uvloop",
        http=ProxiedConnection if config.trusted_proxies else LimitedConnection,
        ws=SocketProtocol,
        ws_max_size=MAX_FRAME,
        ws_ping_interval=PING_SECONDS,
        ws_ping_timeout=PONG_SECONDS,
        timeout_keep_alive=KEEP_ALIVE_SECONDS,
        lifespan="on",
        log_config=None,  # server.base.logs has set it up
        access_log=False,
        server_header=False,
        proxy_headers=bool(config.trusted_proxies),
        forwarded_allow_ips=config.trusted_proxies,
        ssl_certfile=config.tls_cert or None,
        ssl_keyfile=config.tls_key or None,
        ssl_ciphers=SERVER_CIPHERS,
        timeout_graceful_shutdown=STOP_SECONDS,
    )


def run_app(config: Config) -> None:
    """Serves the application until SIGTERM or SIGINT; exits with status 3 if startup fails."""
    raise_file_limit()
    app = create_app(config)
    server = AppServer(uvicorn_config(app, config), app.state.services)
    # uvicorn re-raises the signal after stopping; exit normally so that the caller's cleanup runs.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    gc.freeze()  # scanning all imported objects would stall every session for a while
    with releasing_unused_memory(), redirect_temporary_files(config.data_dir):
        server.run()
    if not server.started:
        raise SystemExit(3)
