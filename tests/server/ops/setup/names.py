"""Names that this machine knows for a test, and nobody else."""

import socket
from typing import Any

import pytest

REAL = socket.getaddrinfo


def know(monkeypatch: pytest.MonkeyPatch, **addresses: str) -> None:
    """`know(patch, hop="127.0.0.1")`: hop.example.vn is there; others under example.vn are not."""

    def find(host: Any, *args: Any, **more: Any) -> Any:
        if str(host).endswith("example.vn"):
            host = addresses.get(str(host).partition(".")[0])
            if host is None:
                raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
        return REAL(host, *args, **more)

    monkeypatch.setattr(socket, "getaddrinfo", find)
