"""Ports for servers that tests start."""

import fcntl
import os
import socket
import tempfile
from pathlib import Path

# Below those that Linux gives to outgoing connections, of which one may come before the server.
# Above 10080, the highest that Chromium refuses.
PORTS = range(10_100, 32_000)


def free_port(count: int = 4) -> int:
    """Returns the first of `count` consecutive loopback ports that are free for TCP and UDP.

    The default leaves room for an engine's workers. The port is even, as RTP needs.
    """
    while True:
        ports = _next_ports(count + count % 2)
        if all(_free(port, kind) for port in ports for kind in ("tcp", "udp")):
            return ports[0]


def free_port_range(count: int) -> str:
    """Returns `count` free ports as a setting's value, such as "20000-20099"."""
    first = free_port(count)
    return f"{first}-{first + count - 1}"


def _next_ports(count: int) -> range:
    """All test processes share one counter, because a port looks free until its server starts."""
    path = Path(tempfile.gettempdir(), f"chibo-test-ports-{os.getuid()}")
    path.touch()
    with path.open("r+") as counter:
        fcntl.flock(counter, fcntl.LOCK_EX)
        first = int(counter.read() or PORTS.start)
        if first + count > PORTS.stop:
            first = PORTS.start
        counter.seek(0)
        counter.write(str(first + count))
    return range(first, first + count)


def _free(port: int, kind: str) -> bool:
    with socket.socket(type=socket.SOCK_STREAM if kind == "tcp" else socket.SOCK_DGRAM) as probe:
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True
