"""Starts the media engine confined, with no secret but its own.

`chibo media` has all the installation's settings in its environment and memory. It therefore
replaces itself with a new interpreter, which gets only those of the engine.
"""

import json
import logging
import os
import platform
import select
import signal
import socket
import sys
from collections.abc import Container
from contextlib import suppress
from dataclasses import asdict, replace
from functools import partial
from typing import NoReturn

from server.base.confined import paths, servers
from server.base.confined.memory_files import Copies, memory_file
from server.base.process_title import set_process_title
from signaling import endpoint
from signaling.config import MediaConfig
from signaling.errors import LocalError

log = logging.getLogger(__name__)
COPY_EVERY = 1.0  # seconds
KEPT_NAMES = ("CHIBO_DATA", "CHIBO_MEDIA_NATIVE", "CHIBO_PROCESS", "LANG", "PATH", "TZ")
KEPT_PREFIXES = ("PYTHON", "LC_", "LD_", "MALLOC_", "OPENSSL_", "ASAN_", "FAKETIME")


def run_engine(config: MediaConfig) -> None:
    """Serves until SIGTERM or SIGINT. On Linux it replaces this program, and does not return."""
    if platform.system() != "Linux":
        _configure_log()
        log.warning("unconfined: %s", platform.system())
        endpoint.run(config)
        return
    inherited_fds = list(config.listen_fds)
    if config.tls_cert:
        copies = Copies([config.tls_cert, config.tls_key])
        copies.refresh()
        # The copying process learns of the engine's end when the pipe closes, because Landlock
        # would block a signal.
        pipe_reader, pipe_writer = os.pipe()
        if os.fork() == 0:
            _copy_renewals(copies, pipe_reader)
        config = replace(config, tls_cert=copies.paths[0], tls_key=copies.paths[1])
        inherited_fds += [pipe_writer, *copies.descriptors]
    rules = servers.read_rules(*paths.other_packages(), *filter(None, [sys.pycache_prefix]))
    arguments = [asdict(_with_resolved_hosts(config)), rules, sys.orig_argv]
    request = memory_file(json.dumps(arguments).encode())
    os.dup2(request, 0)
    _close_descriptors(inherited_fds)
    env = {
        name: value
        for name, value in os.environ.items()
        if name in KEPT_NAMES or name.startswith(KEPT_PREFIXES)
    }
    code = f"import sys; sys.path[:] = {sys.path!a}; import {__name__} as m; sys.exit(m.main())"
    os.execve(sys.executable, [sys.executable, "-c", code, "media"], env)


def main() -> int:
    """Runs the engine in the new interpreter, with the settings on standard input."""
    fields, rules, title = json.load(sys.stdin)
    fields = {
        name: tuple(value) if isinstance(value, list) else value for name, value in fields.items()
    }
    with suppress(OSError):
        set_process_title(title, os.environ)
    try:
        _configure_log()
        servers.restrict_signals()
        with paths.held_open(rules):
            endpoint.run(MediaConfig(**fields), partial(_confine, rules))
    except LocalError as error:
        print(f"chibo: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 128 + signal.SIGINT  # the status by which shells report an interrupt
    return 0


def _configure_log() -> None:
    from server.base.logs import configure  # slow to load, and the first interpreter needs none

    configure("media")


def _confine(rules: dict[str, bool]) -> None:
    if fault := servers.confine(rules):
        log.warning("unconfined: %s", fault)


def _with_resolved_hosts(config: MediaConfig) -> MediaConfig:
    """Resolves host names before the confinement.

    A confined process may neither read a replaced resolv.conf nor ask a local resolver.
    """
    hosts = _addresses(config.host)
    names = config.node_ips or (() if hosts == [config.host] else hosts)
    return replace(
        config,
        host=hosts[0] if len(hosts) == 1 else config.host,
        node_ips=tuple(address for name in names for address in _addresses(name)),
    )


def _addresses(name: str) -> list[str]:
    try:
        address_infos = socket.getaddrinfo(name, None, type=socket.SOCK_DGRAM)
    except OSError:
        return [name]  # the engine reports it
    return list(dict.fromkeys(str(address[0]) for *_, address in address_infos))


def _close_descriptors(fds_to_keep: Container[int]) -> None:
    """Closes all but the standard streams and the given ones, which become inheritable."""
    for descriptor in map(int, os.listdir("/proc/self/fd")):
        with suppress(OSError):  # the listing's own descriptor is already closed
            if descriptor in fds_to_keep:
                os.set_inheritable(descriptor, True)
            elif descriptor > 2:
                os.close(descriptor)


def _copy_renewals(copies: Copies, pipe_reader: int) -> NoReturn:
    """Runs unconfined until the engine ends. It reads nothing from the engine or the network."""
    try:
        _close_descriptors([pipe_reader, *copies.descriptors])
        while not select.select([pipe_reader], [], [], COPY_EVERY)[0]:
            try:
                copies.refresh()
            except OSError as error:
                _configure_log()
                log.warning("the new certificate cannot be used: %s", error)
    finally:
        os._exit(0)
