"""Framing of the messages between the server and a decoder.

Decoders import this module, so it imports neither asyncio nor the logging library.
"""

import sys
from collections.abc import Callable, Iterable

MAX_PARTS = 10_000


def pack(parts: Iterable[bytes]) -> bytes:
    return b"".join(len(part).to_bytes(4, "big") + part for part in parts)


def unpack(data: bytes) -> list[bytes]:
    """Splits length-prefixed data into parts; returns none if it is truncated or has too many."""
    parts = list[bytes]()
    at = 0
    while at < len(data) and len(parts) < MAX_PARTS:
        end = at + 4 + int.from_bytes(data[at : at + 4], "big")
        parts.append(data[at + 4 : end])
        at = end
    return parts if at == len(data) else []


def receive() -> bytes:
    """Reads the server's next frame from the decoder's standard input."""
    return sys.stdin.buffer.read(int.from_bytes(sys.stdin.buffer.read(4), "big"))


def ask(*question: bytes) -> list[bytes]:
    """Sends a request from the decoder to the server and returns the reply."""
    sys.stdout.buffer.write(pack([pack(question)]))
    sys.stdout.buffer.flush()
    return unpack(receive())


def answering(reply: Callable[[list[bytes]], list[bytes]]) -> Callable[[bytearray], bytes]:
    """Returns a `Job.watch` callback that answers a decoder's requests until an empty frame."""

    def watch(output: bytearray) -> bytes:
        end = 4 + int.from_bytes(output[:4], "big")
        if end == 4 or len(output) < end:
            return b""
        question = unpack(bytes(output[4:end]))
        del output[:end]
        return pack([pack(reply(question))])

    return watch
