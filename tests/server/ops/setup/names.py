"""Fake DNS resolution for tests."""

import socket
from typing import Any

import pytest

REAL = socket.getaddrinfo


def know(monkeypatch: pytest.MonkeyPatch, **addresses: str) -> None:
    """Fakes DNS under example.vn: `hop="127.0.0.1"` resolves hop.example.vn; others fail."""

    def find(host: Any, *args: Any, **more: Any) -> Any:
        if str(host).endswith("example.vn"):
            host = addresses.get(str(host).partition(".")[0])
            if host is None:
                raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
        return REAL(host, *args, **more)

    monkeypatch.setattr(socket, "getaddrinfo", find)
