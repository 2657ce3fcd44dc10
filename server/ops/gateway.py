"""What the SIP gateway needs from this machine, and its start once nothing is missing."""

import asyncio
import errno
import os
import re
import signal
import socket
import ssl
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import suppress
from importlib import invalidate_caches
from importlib.util import find_spec
from pathlib import Path

import structlog

from server.base.settings.gateway import LOOPBACK, GatewaySettings
from server.base.texts import say
from server.config import Config, ConfigError
from server.gateway.sip.proxy_config import PROXY_FOLDER, find_kamailio, proxy_command
from server.ops.supervisor import bind_errno

log = structlog.get_logger()
RETRY_EVERY = 5.0  # seconds
VERSION_TIMEOUT = 10  # seconds for `kamailio -v`
# The first release of each branch without the integer overflow in the TCP and TLS reader.
KAMAILIO_FIXED = ((5, 8, 8), (6, 0, 6), (6, 1, 1))


def run_gateway(config: Config) -> None:
    """Runs the gateway.

    Under the supervisor it waits until nothing is missing, because repeated restarts cost CPU.
    """
    if not (config.gateway.enabled and config.gateway.service_key):
        raise ConfigError([say("gateway_fault.off")])
    if config.seat:  # the supervisor starts a gateway only after the previous one has ended
        _kill_orphaned_proxy(config)
    logged_faults: list[str] = []
    while faults := [*gateway_faults(config), *port_faults(config.gateway)]:
        if not config.seat:
            raise ConfigError(faults)
        if faults != logged_faults:
            log.error("gateway_cannot_start", reason=" ".join(faults))
        logged_faults = faults
        time.sleep(RETRY_EVERY)
        invalidate_caches()
    # sippy prints each message that it cannot parse, with its numbers and keys.
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
    from server.gateway.service import serve

    asyncio.run(serve(config))


def _kill_orphaned_proxy(config: Config) -> None:
    """Kills this data folder's Kamailio, which outlives a gateway if it hangs or is killed too."""
    command = [os.fsencode(part) for part in proxy_command(config.data_dir / PROXY_FOLDER)]
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError):
            if Path(f"/proc/{pid}/cmdline").read_bytes().split(b"\0")[:-1] == command:
                os.kill(int(pid), signal.SIGKILL)


def gateway_faults(config: Config) -> Iterator[str]:
    """Yields a sentence, with the remedy, for each missing program, library or file."""
    settings = config.gateway
    kamailio = find_kamailio()
    if not settings.listeners:
        yield say("gateway_fault.no_callers")
    if bind_errno(settings.host, 0) == errno.EADDRNOTAVAIL:
        yield say("gateway_fault.host", host=settings.host)
    if not kamailio or (settings.tls_cert and not _has_tls_module(kamailio)):
        yield say("gateway_fault.no_kamailio")
    if not find_spec("sippy"):
        yield say("gateway_fault.no_library")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    try:
        if settings.tls_cert:
            context.load_cert_chain(settings.tls_cert, settings.tls_key, password="")
    except OSError:
        yield say("gateway_fault.certificate", cert=settings.tls_cert, key=settings.tls_key)
    try:
        if settings.trusted_ca:
            context.load_verify_locations(settings.trusted_ca)
    except OSError:
        yield say("gateway_fault.authority", file=settings.trusted_ca)


def kamailio_warnings() -> Iterator[str]:
    """Warns of an old or unreadable version number. A distribution may have backported the fix."""
    if not (kamailio := find_kamailio()):
        return
    output = b""
    with suppress(OSError, subprocess.TimeoutExpired):
        output = subprocess.run(
            (kamailio, "-v"), capture_output=True, timeout=VERSION_TIMEOUT
        ).stdout
    fixed_releases = ", ".join(".".join(map(str, release)) for release in KAMAILIO_FIXED)
    if not (match := re.search(rb"kamailio (\d+\.\d+\.\d+)", output)):
        yield say("check.kamailio_unknown", program=kamailio, fixed=fixed_releases)
        return
    version_text = match[1].decode()
    version = tuple(map(int, version_text.split(".")))
    if version < _first_fixed_release(version):
        yield say("check.kamailio_old", version=version_text, fixed=fixed_releases)


def _first_fixed_release(version: tuple[int, ...]) -> tuple[int, ...]:
    """Returns the fixed release of the version's branch, or the newest one for other branches."""
    branch = version[:2]
    for release in KAMAILIO_FIXED:
        if release[:2] == branch:
            return release
    return KAMAILIO_FIXED[-1]


def _has_tls_module(kamailio: str) -> bool:
    script = (
        b'listen=udp:127.0.0.1\nauto_aliases=no\nloadmodule "tls.so"\nrequest_route { exit; }\n'
    )
    check = (kamailio, "-c", "-E", "-Y", "/", "-f", "-")  # only parses the script
    return subprocess.run(check, input=script, capture_output=True).returncode == 0


def port_faults(settings: GatewaySettings) -> Iterator[str]:
    """Yields a sentence for each SIP port that is taken or forbidden."""
    endpoints = [(settings.host, port, transport) for transport, port in settings.listeners.items()]
    endpoints += [(LOOPBACK, port, "udp") for port in (settings.proxy_port, settings.stack_port)]
    for host, port, transport in endpoints:
        kind = socket.SOCK_DGRAM if transport == "udp" else socket.SOCK_STREAM
        if (code := bind_errno(host, port, kind)) not in (0, errno.EADDRNOTAVAIL):
            name = "CHIBO_SIP_PORT" if port == settings.port else "CHIBO_SIP_TLS_PORT"
            place = f"{transport.upper()} {host}:{port}"
            yield say("gateway_fault.port", place=place, name=name, reason=os.strerror(code))
