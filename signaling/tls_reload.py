"""A certificate renewed on the disk is taken up while we run: a restart would interrupt a session.

Lines that exist keep theirs; new ones get the new.
"""

from __future__ import annotations

import asyncio
import logging
import socket
import ssl
from pathlib import Path

import uvicorn

log = logging.getLogger(__name__)
POLL_INTERVAL = 5.0  # seconds; readiness reads the files, and must not be well long before we are


class CertificateReloader:
    """What `context` has loaded from these files."""

    def __init__(self, context: ssl.SSLContext, cert: str, key: str) -> None:
        self._context, self._files = context, (cert, key)
        self._seen = self._refused = self._times()

    async def watch(self) -> None:
        while True:
            await asyncio.sleep(POLL_INTERVAL)
            self.refresh()

    def refresh(self) -> None:
        """The files are written one after the other: until they fit, the former stays."""
        times = self._times()
        if times == self._seen:
            return
        try:
            renewed = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            renewed.load_cert_chain(*self._files)
        except (OSError, ssl.SSLError) as error:
            if times != self._refused:
                log.warning("the new certificate cannot be used: %s", error)
            self._refused = times
            return
        # Not loaded into the context at work, which keeps a certificate of another kind of key
        # beside it and may prefer that. It is called for clients that name no host, too.
        self._context.sni_callback = lambda connection, *_: setattr(connection, "context", renewed)
        self._seen = times
        log.info("the certificate was renewed")

    def _times(self) -> list[int]:
        try:
            return [Path(file).stat().st_mtime_ns for file in self._files]
        except OSError:
            return []


class ReloadingServer(uvicorn.Server):
    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        await super().startup(sockets)
        config = self.config
        if config.ssl and config.ssl_certfile and config.ssl_keyfile:
            certificate = CertificateReloader(
                config.ssl, str(config.ssl_certfile), str(config.ssl_keyfile)
            )
            self._reloading = asyncio.create_task(certificate.watch())
