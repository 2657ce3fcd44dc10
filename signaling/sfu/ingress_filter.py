"""Keeps the last part of a filling socket buffer for audio.

A full buffer drops whatever arrives. Before that, a socket filter has the kernel drop video and
receivers' feedback, which then cost neither room nor time. Linux only; elsewhere nothing is done.
"""

import array
import contextlib
import socket
import struct
import sys

SO_ATTACH_FILTER = 26
SO_DETACH_FILTER = 27
SO_MEMINFO = 55
START = 0.7  # share of the buffer
STOP = 0.5  # share of the buffer
# Each client numbers its payload types, so video is told by size. A redundant packet of speech has
# under 350 bytes.
MAX_AUDIO = 500
UDP_HEADER = 8
RECEIVER_REPORT = 201
TRANSPORT_FEEDBACK = 205

# Classic BPF: operation, instructions to skip if true, and if false, operand.
_BYTE = 0x30
_LENGTH = 0x80
_EQUAL = 0x15
_GREATER = 0x25
_RETURN = 0x06
_PROGRAM = (
    (_BYTE, 0, 0, UDP_HEADER),
    (_GREATER, 0, 5, 127),  # STUN and DTLS begin with a smaller byte
    (_BYTE, 0, 0, UDP_HEADER + 1),
    (_EQUAL, 4, 0, RECEIVER_REPORT),
    (_EQUAL, 3, 0, TRANSPORT_FEEDBACK),
    (_LENGTH, 0, 0, 0),
    (_GREATER, 1, 0, UDP_HEADER + MAX_AUDIO),
    (_RETURN, 0, 0, 0xFFFF),  # keep
    (_RETURN, 0, 0, 0),  # drop
)
_CODE = array.array("B", b"".join(struct.pack("HBBI", *line) for line in _PROGRAM))


class IngressFilter:
    def __init__(self) -> None:
        self.active = False

    def update(self, sock: socket.socket) -> None:
        """Turns the filter on or off by the buffer's fill; call on backlog and while active."""
        if sys.platform != "linux":
            return
        with contextlib.suppress(OSError):
            used, size = struct.unpack("II", sock.getsockopt(socket.SOL_SOCKET, SO_MEMINFO, 8))
            wanted = used > size * (STOP if self.active else START)
            if wanted != self.active:
                program = struct.pack("HP", len(_PROGRAM), _CODE.buffer_info()[0])
                option = SO_ATTACH_FILTER if wanted else SO_DETACH_FILTER
                sock.setsockopt(socket.SOL_SOCKET, option, program)
                self.active = wanted
