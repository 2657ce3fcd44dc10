"""The entry point of the engine process: `chibo media` calls `run`.

Nothing heavy is imported at the top. The signalling port is opened first, so that clients wait in
its backlog instead of being refused while the rest is loaded.
"""

import gc
import socket
from collections.abc import Callable
from functools import partial

from signaling.config import MediaConfig
from signaling.errors import LocalError

BACKLOG = 2048  # connections that may wait while the engine starts or is started again


def run(config: MediaConfig, confine: Callable[[], None] = lambda: None) -> None:
    """Serves until SIGTERM or SIGINT, then stops within three seconds. Raises LocalError early.

    Each process calls `confine`, or inherits its effect, before it reads from the network. That is
    after the imports, which write the bytecode cache that makes a restart fast.
    """
    sockets = listen(config)
    gc.disable()  # nothing is garbage yet, and looking for it takes a fifth of the start
    if config.workers == 1:
        from signaling.single_process import serve

        confine()
        serve(config, sockets)
        return
    from signaling.workers.fork_server import ForkServer, Work

    def load() -> Work:
        from signaling.workers.worker import work

        confine()
        return partial(work, config)

    fork_server = ForkServer(load, sockets)  # loads the engine while we load the control process
    from signaling.workers.control import serve as control

    confine()
    control(config, sockets, fork_server)


def listen(config: MediaConfig) -> list[socket.socket]:
    """Returns the inherited signalling sockets, or opens new ones. Raises LocalError."""
    try:
        if config.listen_fds:
            return [socket.socket(fileno=number) for number in config.listen_fds]
        return open_port(config.host, config.port)
    except OSError as error:
        raise LocalError(f"cannot open port {config.port}: {error.strerror}") from error


def open_port(host: str, port: int) -> list[socket.socket]:
    """Opens a listening socket on each of the host's addresses; `::` includes IPv4."""
    infos = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM, flags=socket.AI_PASSIVE)
    return [
        socket.create_server(
            (str(address[0]), port),
            family=family,
            backlog=BACKLOG,
            dualstack_ipv6=address[0] == "::" and socket.has_dualstack_ipv6(),
        )
        for family, address in dict.fromkeys((info[0], info[4]) for info in infos)
    ]
