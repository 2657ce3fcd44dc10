"""IPC between the control process and a worker: messages on a socket pair, some with a descriptor.

The worker receives connections (with the bytes already read from them) and room snapshots. It sends
one message, that it is ready. The end of either process closes the channel.
"""

import array
import json
import socket
from dataclasses import asdict, dataclass

CONNECTION = b"c"
RESTORE = b"r"
MAX_MESSAGE = 160 << 10  # bytes; a socket pair carries at least this by default


@dataclass(frozen=True, slots=True)
class Ready:
    """A worker's message that its ports are open, with the CPU seconds used so far."""

    pid: int
    cpu: float
    udp_port: int
    tcp_port: int

    def encode(self) -> bytes:
        return json.dumps(asdict(self)).encode()

    @classmethod
    def decode(cls, data: bytes) -> Ready:
        return cls(**json.loads(data))


def pair() -> tuple[socket.socket, socket.socket]:
    """Creates a non-blocking socket pair that keeps message boundaries."""
    ends = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
    for end in ends:
        end.setblocking(False)
    return ends


def send(channel: socket.socket, kind: bytes, body: bytes, descriptor: int | None = None) -> None:
    """Sends a message with an optional descriptor. Raises OSError if the peer is gone or slow."""
    if descriptor is None:
        channel.send(kind + body)
    else:
        socket.send_fds(channel, [kind + body], [descriptor])


def receive(channel: socket.socket) -> tuple[bytes, bytes, socket.socket | None]:
    """Reads the next message as (kind, payload, connection); the kind is empty at EOF.

    Raises BlockingIOError if there is none.
    """
    size = array.array("i").itemsize
    data, control, _, _ = channel.recvmsg(MAX_MESSAGE, socket.CMSG_SPACE(size))
    descriptors = array.array("i")
    for level, kind, content in control:
        if level == socket.SOL_SOCKET and kind == socket.SCM_RIGHTS:
            descriptors.frombytes(content[: len(content) - len(content) % size])
    connection = socket.socket(fileno=descriptors[0]) if descriptors else None
    return data[:1], data[1:], connection
