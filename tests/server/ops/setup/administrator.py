"""A test helper that edits a settings file and runs `chibo` commands."""

import os
from pathlib import Path
from unittest.mock import patch

import pytest

from server.cli import main
from tests.support.databases import with_schema
from tests.support.ports import free_port

needs_thread_timeout = pytest.mark.skipif(
    "FAKETIME" in os.environ, reason="under faketime a thread's wait has no timeout"
)


class Administrator:
    def __init__(self, folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
        self.file, self.data, self._capsys = folder / "chibo.env", folder / "data", capsys
        kinds = ("", "MEDIA_", "MEDIA_TCP_", "MEDIA_UDP_")
        self.ports = {f"CHIBO_{kind}PORT": free_port() for kind in kinds}
        self.file.write_text(f"CHIBO_DATA={self.data}\nCHIBO_MEDIA_WORKERS=1\n")
        self.writes(*(f"{name}={port}" for name, port in self.ports.items()))

    def writes(self, *lines: str) -> None:
        self.file.write_text(self.file.read_text() + "".join(f"{line}\n" for line in lines))

    def has_database(self) -> None:
        """Leaves the database that `chibo migrate` would create, without its time."""
        with_schema(f"sqlite:///{self.data}/chibo.db")

    def types(self, *words: str) -> tuple[int, str]:
        """Runs a `chibo` command; returns its exit status and output."""
        with patch.dict(os.environ):  # a command leaves its settings there
            status = main([*words, "--settings", str(self.file)])
        return status, "".join(self._capsys.readouterr())

    def sets_up(self, *words: str) -> tuple[int, str]:
        port = str(self.ports["CHIBO_PORT"])
        flags = ("--address", "localhost", "--proxy", "127.0.0.1", "--port", port)
        return self.types("setup", *flags, *words)
