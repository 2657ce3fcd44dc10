"""The gateway process: SIP signalling, Kamailio, and the control socket to the application."""

import asyncio
import signal
from collections import Counter
from contextlib import suppress

import structlog
from websockets.asyncio.client import ClientConnection
from websockets.exceptions import WebSocketException

from server.base.gateway_protocol import (
    CONTROL_ORDER,
    CONTROL_PATH,
    STATUS_INTERVAL,
    Dial,
    Directory,
)
from server.config import Config
from server.gateway.app_socket import connect
from server.gateway.prompts import prepare_prompts, prompts_folder
from server.gateway.sip.calls import Calls
from server.gateway.sip.proxy import Proxy
from signaling.shared.backoff import Backoff
from signaling.shared.tasks import first_result, spawn

log = structlog.get_logger()
BACKOFF = Backoff(0.2, 3.0)
QUIET_FAILURES = 4  # a quick restart of the application is not logged


async def serve(config: Config) -> None:
    """Takes calls until SIGINT or SIGTERM, then hangs them up."""
    calls = Calls(config, prompts_folder(config))
    await calls.stack.open()
    proxy = Proxy(config, calls.stack, calls.registrations.clear)
    stop = asyncio.Event()
    for number in (signal.SIGINT, signal.SIGTERM):
        asyncio.get_running_loop().add_signal_handler(number, stop.set)

    async def prepare_telephones() -> None:  # takes minutes, and room systems do not need it
        if config.gateway.exchanges:
            await prepare_prompts(config)
        await stop.wait()

    async def take_calls() -> None:
        await first_result(
            stop.wait(), prepare_telephones(), _Control(config, calls, proxy).run(stop)
        )
        await calls.close()

    await first_result(take_calls(), proxy.run(), calls.stack.run_timers())


class _Control:
    """The control socket. While it is closed, new calls are refused and running ones go on."""

    def __init__(self, config: Config, calls: Calls, proxy: Proxy) -> None:
        self._config = config
        self._calls = calls
        self._proxy = proxy
        self._dialling: set[asyncio.Task[None]] = set()

    async def run(self, stop: asyncio.Event) -> None:
        failures = 0
        while not stop.is_set():
            try:
                async with connect(self._config, CONTROL_PATH) as socket:
                    self._handle(socket, await socket.recv())  # the directory
                    log.info("application_connected")
                    failures = 0
                    await first_result(self._receive(socket), self._send_status(socket))
            except* (OSError, WebSocketException) as errors:
                if failures == QUIET_FAILURES:
                    log.warning("application_away", reason=str(errors.exceptions[0]))
            finally:
                self._calls.systems = None
            failures += 1
            await asyncio.sleep(BACKOFF.after(failures))

    async def _receive(self, socket: ClientConnection) -> None:
        async for text in socket:
            self._handle(socket, text)

    def _handle(self, socket: ClientConnection, text: str | bytes) -> None:
        order = CONTROL_ORDER.validate_json(text)
        if isinstance(order, Directory):
            self._calls.systems = {system.id: system for system in order.systems}
        else:
            task = spawn(self._dial(socket, order))
            self._dialling.add(task)
            task.add_done_callback(self._dialling.discard)

    async def _dial(self, socket: ClientConnection, order: Dial) -> None:
        if failure := await self._calls.dial(order):
            with suppress(WebSocketException):
                await socket.send(failure.model_dump_json())

    async def _send_status(self, socket: ClientConnection) -> None:
        while True:
            await self._proxy.ready.wait()
            status = self._calls.status()
            await socket.send(status.model_dump_json())
            self._calls.stack.refused -= Counter(status.refused)
            await asyncio.sleep(STATUS_INTERVAL)
