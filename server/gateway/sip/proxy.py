"""Keeps Kamailio running, confined and with the current certificate, and counts what it refuses."""

import asyncio
import os
import re
import signal
import socket
from asyncio.subprocess import DEVNULL
from collections.abc import Callable
from contextlib import closing, suppress

import structlog

from server.base.confined.confinement import REPORT
from server.base.confined.memory_files import Copies
from server.base.confined.servers import confined_program
from server.base.gateway_protocol import RefusalCause
from server.config import Config
from server.gateway.sip.proxy_config import PROXY_FOLDER, proxy_command, write_proxy_config
from server.gateway.sip.stack import Stack
from signaling.shared.backoff import Backoff
from signaling.shared.tasks import first_result

log = structlog.get_logger()
PROBE_EVERY = 2.0  # seconds
BACKOFF = Backoff(0.5, 30.0)
MAX_LINE = 1000  # bytes of Kamailio's output
# The first match counts. A failed handshake shows only in the output, in OpenSSL's words.
_REFUSAL_LINES: dict[RefusalCause, re.Pattern[bytes]] = {
    "certificate": re.compile(rb"TLS accept:.*alert [a-z ]*(unknown ca|certificate)"),
    "tls": re.compile(rb"TLS accept:"),
    "sender": re.compile(rb"chibo refused: sender"),
    "malformed": re.compile(rb"chibo refused: malformed"),
}


class Proxy:
    def __init__(self, config: Config, stack: Stack, on_exit: Callable[[], None]) -> None:
        self._config = config
        self._stack = stack
        self._on_exit = on_exit
        self.ready = asyncio.Event()

    async def run(self) -> None:
        """Starts Kamailio, and restarts it when it exits or hangs, until cancelled."""
        failures = 0
        while True:
            # With asyncio's own pipe, waiting for Kamailio would also wait for its workers.
            ours, theirs = socket.socketpair()
            with ours, theirs:
                status = await self._run_once(ours, theirs)
            self._on_exit()
            failures = 1 if self.ready.is_set() else failures + 1
            pause = BACKOFF.after(failures)
            self.ready.clear()
            log.error("kamailio_ended", status=status, again_in=pause)
            await asyncio.sleep(pause)

    async def _run_once(self, output: socket.socket, stderr: socket.socket) -> int | None:
        settings = self._config.gateway
        folder = self._config.data_dir / PROXY_FOLDER
        folder.mkdir(parents=True, exist_ok=True)
        with (
            closing(Copies([f for f in (settings.tls_cert, settings.tls_key) if f])) as copies,
            confined_program(proxy_command(folder), folder) as (arguments, options),
        ):
            write_proxy_config(settings, folder, copies.paths)
            _refresh(copies)
            process = await asyncio.create_subprocess_exec(
                *arguments,
                **options,
                pass_fds=copies.descriptors,
                stdout=DEVNULL,
                stderr=stderr.fileno(),
                start_new_session=True,
            )
            try:
                await first_result(process.wait(), self._watch(copies), self._count(output))
            finally:
                with suppress(ProcessLookupError):  # its workers would keep the ports
                    os.killpg(process.pid, signal.SIGKILL)
                await process.wait()
        return process.returncode

    async def _count(self, output: socket.socket) -> None:
        """Counts refusals and discards the output, which quotes messages with numbers and keys."""
        output.setblocking(False)
        rest = b""
        first = True
        while data := await asyncio.get_running_loop().sock_recv(output, 65536):
            if first and data.startswith(REPORT.encode()):
                log.warning("kamailio_unconfined")
            first = False
            *lines, rest = (line[:MAX_LINE] for line in (rest + data).split(b"\n"))
            for line in lines:
                causes = [cause for cause, sign in _REFUSAL_LINES.items() if sign.search(line)]
                self._stack.refused.update(causes[:1])
            await asyncio.sleep(0)  # `sock_recv` does not yield while there is more

    async def _watch(self, copies: Copies) -> None:
        """Returns when Kamailio no longer answers."""
        while await self._stack.ask_proxy("ping"):
            self.ready.set()
            await asyncio.sleep(PROBE_EVERY)
            if _refresh(copies):
                if await self._stack.ask_proxy("reload"):
                    log.info("certificate_reloaded")
                else:
                    log.warning("certificate_not_reloaded")


def _refresh(copies: Copies) -> bool:
    try:
        return copies.refresh()
    except OSError as error:
        log.warning("certificate_not_reloaded", reason=error.strerror)
        return False
