"""Reloads the TLS certificate when its files change, because a restart would interrupt a session.

Open connections keep the old certificate; new ones get the new.
"""

import asyncio
import logging
import socket
import ssl
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path

import uvicorn

from signaling.shared.tasks import spawn
from signaling.shared.tls import server_context

log = logging.getLogger(__name__)
DATE_INTERVAL = 5.0  # seconds by which the Date header may be behind
POLL_INTERVAL = 5.0  # seconds; the readiness check reads the files and must not pass long before us


class CertificateReloader:
    """Watches the certificate and key files of `context`."""

    def __init__(self, context: ssl.SSLContext, cert: str, key: str) -> None:
        self._context = context
        self._files = (cert, key)
        self._loaded_mtimes = self._refused_mtimes = self._read_mtimes()

    async def watch(self) -> None:
        while True:
            await asyncio.sleep(POLL_INTERVAL)
            self.refresh()

    def refresh(self) -> None:
        """Loads a changed certificate, but keeps the old one until certificate and key match."""
        mtimes = self._read_mtimes()
        if mtimes == self._loaded_mtimes:
            return
        try:
            new_context = server_context(*self._files)
        except (OSError, ssl.SSLError) as error:
            if mtimes != self._refused_mtimes:
                log.warning("the new certificate cannot be used: %s", error)
            self._refused_mtimes = mtimes
            return
        # Not loaded into the live context, which would keep a certificate with another key type
        # beside it and may prefer that. The SNI callback also runs for clients that name no host.
        self._context.sni_callback = lambda connection, *_: setattr(
            connection, "context", new_context
        )
        self._loaded_mtimes = mtimes
        log.info("the certificate was renewed")

    def _read_mtimes(self) -> list[int]:
        try:
            return [Path(file).stat().st_mtime_ns for file in self._files]
        except OSError:
            return []


class ReloadingServer(uvicorn.Server):
    """Uvicorn's server with certificate reloading, and a main loop that costs less when idle."""

    _wake: Callable[[], object] | None = None

    async def main_loop(self) -> None:
        """Wakes only to refresh the Date header or to exit; uvicorn wakes ten times a second."""
        exit_event = asyncio.Event()
        self._wake = partial(asyncio.get_running_loop().call_soon_threadsafe, exit_event.set)
        try:
            while not await self.on_tick(0):
                with suppress(TimeoutError):
                    async with asyncio.timeout(DATE_INTERVAL):
                        await exit_event.wait()
        finally:
            self._wake = None

    @property
    def should_exit(self) -> bool:
        return self._should_exit

    @should_exit.setter
    def should_exit(self, value: bool) -> None:
        """Wakes the main loop when a signal handler or an embedding program requests the exit."""
        self._should_exit = value
        if self._wake:
            self._wake()

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        await super().startup(sockets)
        config = self.config
        if config.ssl and config.ssl_certfile and config.ssl_keyfile:
            certificate = CertificateReloader(
                config.ssl, str(config.ssl_certfile), str(config.ssl_keyfile)
            )
            self._reloading = spawn(certificate.watch())
