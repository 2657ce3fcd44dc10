"""Keeps Kamailio running, with the current certificate."""

import asyncio
import os
import signal
from asyncio.subprocess import DEVNULL
from contextlib import suppress

import structlog

from server.base.child_processes import child_command
from server.config import Config
from server.gateway.sip.proxy_config import PROXY_FOLDER, proxy_command, write_proxy_config
from server.gateway.sip.stack import Stack
from signaling.shared.tasks import first_result

log = structlog.get_logger()
PROBE_EVERY = 2.0  # seconds
MAX_BACKOFF = 30.0  # seconds


class Proxy:
    def __init__(self, config: Config, stack: Stack) -> None:
        self._config, self._stack = config, stack
        self.ready = asyncio.Event()

    async def run(self) -> None:
        """Starts Kamailio, and restarts it when it exits or hangs, until cancelled."""
        pause = 0.5
        while True:
            status = await self._run_once()
            pause = 0.5 if self.ready.is_set() else min(pause * 2, MAX_BACKOFF)
            self.ready.clear()
            log.error("kamailio_ended", status=status, again_in=pause)
            await asyncio.sleep(pause)

    async def _run_once(self) -> int | None:
        folder = self._config.data_dir / PROXY_FOLDER
        write_proxy_config(self._config.gateway, folder)
        certificate = self._certificate()
        process = await asyncio.create_subprocess_exec(
            *child_command(*proxy_command(folder)),
            env={name: value for name, value in os.environ.items() if name.startswith("PYTHON")},
            stdin=DEVNULL,
            stdout=DEVNULL,
            stderr=DEVNULL,  # its errors quote whole messages, with numbers and keys
            start_new_session=True,
        )
        try:
            await first_result(process.wait(), self._watch(certificate))
        finally:
            with suppress(ProcessLookupError):  # its workers would keep the ports
                os.killpg(process.pid, signal.SIGKILL)
            await process.wait()
        return process.returncode

    async def _watch(self, loaded: bytes) -> None:
        """Returns when Kamailio no longer answers."""
        while await self._stack.ask_proxy("ping"):
            self.ready.set()
            await asyncio.sleep(PROBE_EVERY)
            if (current := self._certificate()) != loaded:
                loaded = current
                if await self._stack.ask_proxy("reload"):
                    log.info("certificate_reloaded")
                else:
                    log.warning("certificate_not_reloaded")

    def _certificate(self) -> bytes:
        files = (self._config.gateway.tls_cert, self._config.gateway.tls_key)
        try:
            return b"".join(file.read_bytes() for file in files if file)
        except OSError:
            return b""
