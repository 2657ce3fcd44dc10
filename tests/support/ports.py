"""Ports for servers that tests start."""

import socket
from random import SystemRandom

APART = 4  # an engine's workers take the ports after its own
# Below those that Linux gives to outgoing connections, of which one may come before the server.
PORTS = range(10_000, 32_000, APART)


def free_port() -> int:
    """Returns a loopback port that is free for TCP and UDP, as are the next three."""
    while True:
        port = SystemRandom().choice(PORTS)
        if all(_free(port + n, kind) for n in range(APART) for kind in ("tcp", "udp")):
            return port


def _free(port: int, kind: str) -> bool:
    with socket.socket(type=socket.SOCK_STREAM if kind == "tcp" else socket.SOCK_DGRAM) as probe:
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True
