"""Resource limits and message framing for the subprocesses that `piped` starts.

Each of them imports this module, so it imports neither asyncio nor the logging library.
"""

import resource
from collections.abc import Iterable

MEMORY = 1024**3  # bytes of address space


def set_resource_limits(seconds: int) -> None:
    """For the subprocess to call before it reads anything. `seconds` are processor time."""
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY, MEMORY))
    resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds))
    resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))


def pack(parts: Iterable[bytes]) -> bytes:
    return b"".join(len(part).to_bytes(4, "big") + part for part in parts)


def unpack(data: bytes) -> list[bytes]:
    parts, at = [], 0
    while at < len(data):
        end = at + 4 + int.from_bytes(data[at : at + 4], "big")
        parts.append(data[at + 4 : end])
        at = end
    return parts
