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
EVERY = 60.0  # seconds


class Certificate:
    """What `context` has loaded from these files."""

    def __init__(self, context: ssl.SSLContext, cert: str, key: str) -> None:
        self._context, self._files = context, (cert, key)
        self._seen = self._times()

    async def keep(self) -> None:
        while True:
            await asyncio.sleep(EVERY)
            self.refresh()

    def refresh(self) -> None:
        """The files are written one after the other: until they fit, the former stays."""
        try:
            times = self._times()
            if times == self._seen:
                return
            renewed = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            renewed.load_cert_chain(*self._files)
        except (OSError, ssl.SSLError) as error:
            log.warning("the new certificate cannot be used: %s", error)
            return
        # Not loaded into the context at work, which keeps a certificate of another kind of key
        # beside it and may prefer that. It is called for clients that name no host, too.
        self._context.sni_callback = lambda line, *_: setattr(line, "context", renewed)
        self._seen = times
        log.info("the certificate was renewed")

    def _times(self) -> list[int]:
        return [Path(file).stat().st_mtime_ns for file in self._files]


class RenewingServer(uvicorn.Server):
    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        await super().startup(sockets)
        config = self.config
        if config.ssl and config.ssl_certfile and config.ssl_keyfile:
            certificate = Certificate(config.ssl, str(config.ssl_certfile), str(config.ssl_keyfile))
            self._renewing = asyncio.create_task(certificate.keep())
