"""The control process: owns the public port and routes each request to its room's worker.

A WebSocket's connection is handed over to the worker, so that none of its bytes pass here (unless
TLS has to be ended); RoomService, health and metrics are answered here with the workers' help.
"""

import asyncio
import gc
import logging
import signal
import socket
import ssl
import time
from collections.abc import Mapping

from signaling import tokens
from signaling.config import MediaConfig
from signaling.errors import Denied, LocalError
from signaling.shared import overload
from signaling.shared.tasks import spawn
from signaling.shared.tls import server_context
from signaling.tls_reload import CertificateReloader
from signaling.tokens import may_read_metrics, worker_key
from signaling.workers.acceptor import Acceptor, linger
from signaling.workers.fork_server import ForkServer
from signaling.workers.http import BadRequest, HttpConnection, Request, Response
from signaling.workers.pool import WorkerPool
from signaling.workers.rooms import RoomService

log = logging.getLogger(__name__)

SOCKETS = ("/rtc", "/rtc/v1")
VALIDATE = ("/rtc/validate", "/rtc/v1/validate")
TWIRP = "/twirp/livekit.RoomService/"
PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8"
PREFLIGHT = (("Access-Control-Allow-Methods", "*"), ("Access-Control-Allow-Headers", "*"))


def serve(config: MediaConfig, sockets: list[socket.socket], fork_server: ForkServer) -> None:
    """Serves until SIGTERM or SIGINT. Raises LocalError if no worker can start."""
    gc.freeze()
    gc.enable()
    try:
        asyncio.run(_serve(config, sockets, fork_server))
    finally:
        fork_server.close()


async def _serve(
    config: MediaConfig, sockets: list[socket.socket], fork_server: ForkServer
) -> None:
    stop = asyncio.Event()
    loop = asyncio.get_running_loop()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, stop.set)
    pool = WorkerPool(config.workers, fork_server)
    tls = _tls(config)
    acceptor = Acceptor(Control(config, pool).handle, tls)
    stop_task = spawn(stop.wait())
    start_task = spawn(pool.start(), handled=(Exception,))
    await asyncio.wait((stop_task, start_task), return_when=asyncio.FIRST_COMPLETED)
    server_tasks = []
    try:
        if start_task.done():
            start_task.result()
            server_tasks = [spawn(acceptor.accept(sock)) for sock in sockets]
            if tls:
                certificate = CertificateReloader(tls, config.tls_cert, config.tls_key)
                server_tasks.append(spawn(certificate.watch()))
            await stop_task
    finally:
        for task in (start_task, stop_task, *server_tasks):
            task.cancel()
        for sock in sockets:
            sock.close()
        acceptor.close()
        await pool.stop()


def _tls(config: MediaConfig) -> ssl.SSLContext | None:
    if not config.tls_cert:
        return None
    try:
        return server_context(config.tls_cert, config.tls_key)
    except (OSError, ssl.SSLError) as error:
        raise LocalError(f"cannot use the certificate: {error}") from error


class Control:
    """Handles the HTTP requests of accepted connections."""

    def __init__(self, config: MediaConfig, pool: WorkerPool) -> None:
        self._config = config
        self._pool = pool
        self._keys = {config.api_key: config.api_secret}
        self._room_service = RoomService(pool, self._keys)

    async def handle(self, connection: socket.socket) -> None:
        """Answers a connection's requests until it ends or is handed to a worker."""
        http = HttpConnection(connection)
        with connection:
            try:
                while request := await http.head():
                    answer = await self._answer(request, http, connection)
                    if answer is None:
                        return
                    if not await http.answer(answer):
                        break
            except BadRequest as error:
                await http.answer(Response(error.status, str(error).encode()))
            await linger(connection)

    async def _answer(
        self, request: Request, incoming: HttpConnection, connection: socket.socket
    ) -> Response | None:
        """Routes one request; returns None if its connection was handed to a worker."""
        path = request.path
        if request.method == "OPTIONS":
            return Response(200, headers=PREFLIGHT)
        if path.startswith(TWIRP):
            return await self._room_service.answer(path[len(TWIRP) :], request, incoming)
        if path in SOCKETS and request.upgrades:
            return self._hand_over(request, connection)
        if request.method != "GET":
            return Response(405, b"method not allowed")
        if path in VALIDATE:
            return self._validate(request)
        if path == "/healthz":
            return self._health()
        if path == "/metrics":
            if not may_read_metrics(self._config, request.headers):
                return Response(401, b"not allowed")
            return Response(200, (await self._metrics()).encode(), PROMETHEUS)
        return Response(404, b"not found")

    def _health(self) -> Response:
        if not self._pool.serving:
            return Response(503, b"no worker serves")
        ages = (worker.overloaded for worker in self._pool.serving if worker.overloaded is not None)
        return Response(
            200, b"ok", headers=tuple(overload.headers(min(ages, default=None)).items())
        )

    def _hand_over(self, request: Request, connection: socket.socket) -> Response | None:
        try:
            room = self._authorise(request.token)
            worker = self._pool.place(room)
            if worker is None:
                return Response(503, b"no worker serves")
            worker.hand_over(connection, request.raw)
        except Denied as error:
            return Response(error.status, str(error).encode())
        except OSError:  # the worker has just died; the client will retry
            return Response(503, b"the worker with this room cannot be reached")
        return None

    def _validate(self, request: Request) -> Response:
        """Checks a join token over HTTP, so that a client can learn why its socket was refused."""
        try:
            room = self._authorise(request.token)
        except Denied as error:
            return Response(error.status, str(error).encode())
        if not self._config.auto_create and self._pool.placement.owner(room) is None:
            return Response(404, b"room does not exist")
        return Response(200, b"success")

    def _authorise(self, token: str) -> str:
        """Verifies a join token and returns its room's name. Raises Denied."""
        grants = tokens.join_grants(token, self._keys, time.time())
        if self._pool.store.revocations.cover(grants):
            raise Denied("token has been revoked")
        return grants.room

    async def _metrics(self) -> str:
        workers = self._pool.serving
        key = {"Authorization": f"Bearer {worker_key(self._config)}"}
        answers = await asyncio.gather(
            *(worker.send_request("GET", "/metrics", key) for worker in workers),
            return_exceptions=True,
        )
        pages = {
            worker.index: answer.body.decode()
            for worker, answer in zip(workers, answers, strict=True)
            if isinstance(answer, Response) and answer.status == 200
        }
        pool_gauges = [
            ("chibo_media_workers", "Workers that serve", len(workers)),
            ("chibo_media_placed_rooms", "Rooms that have a worker", len(self._pool.placement)),
            ("chibo_media_lost_workers", "Workers that ended by themselves", self._pool.restarts),
        ]
        return merge_metrics(pages) + "".join(gauge(*sample) for sample in pool_gauges)


def merge_metrics(pages: Mapping[int, str]) -> str:
    """Merges the workers' Prometheus pages, adding a `worker` label to each sample."""
    comments: dict[str, list[str]] = {}
    samples: dict[str, list[str]] = {}
    for index, page in sorted(pages.items()):
        for line in page.splitlines():
            if line.startswith("#"):
                name = line.split(" ", 3)[2]
                metric_comments = comments.setdefault(name, [])
                if line not in metric_comments:
                    metric_comments.append(line)
            elif line:
                name, sample = _add_worker_label(line, index)
                samples.setdefault(name, []).append(sample)
    lines = [line for name, rows in samples.items() for line in [*comments.get(name, ()), *rows]]
    return "\n".join(lines) + "\n"


def _add_worker_label(line: str, worker_index: int) -> tuple[str, str]:
    """Returns a sample's metric name, and its line with `worker` as the first label."""
    series, _, value = line.rpartition(" ")
    name, _, labels = series.partition("{")
    remaining_labels = f",{labels}" if labels else "}"
    return name, f'{name}{{worker="{worker_index}"{remaining_labels} {value}'


def gauge(name: str, text: str, value: float) -> str:
    return f"# HELP {name} {text}\n# TYPE {name} gauge\n{name} {value}\n"
