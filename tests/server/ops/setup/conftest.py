"""Fixtures that simulate the host for `chibo setup` and `chibo check`."""

import os
import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import patch

import pytest

from server.base import machine
from server.ops.setup import outside_services
from tests.server.ops.setup.administrator import Administrator
from tests.support.ports import free_port


@pytest.fixture(autouse=True)
def no_other_caddy(monkeypatch: pytest.MonkeyPatch) -> None:
    """Keeps the checks away from a Caddy that runs on the developer's machine."""
    monkeypatch.setattr(outside_services, "CADDY_ADMIN", f"127.0.0.1:{free_port()}")


@pytest.fixture
def quiet_machine(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Simulates a host with a synchronised clock and no chibo environment variables."""
    monkeypatch.setattr(machine, "is_clock_synchronised", lambda: True)
    monkeypatch.setattr(machine, "media_buffer", lambda: 4 << 20)
    inherited = {k: v for k, v in os.environ.items() if not k.startswith(("CHIBO_", "LIVEKIT_"))}
    with patch.dict(os.environ, inherited | {"CHIBO_SETTINGS": ""}, clear=True):
        yield


@pytest.fixture
def admin(tmp_path: Path, capsys: pytest.CaptureFixture[str], quiet_machine: None) -> Administrator:
    return Administrator(tmp_path, capsys)


@pytest.fixture
def root_folder(admin: Administrator, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """A root-owned folder with a data folder that belongs to the server's user, `nobody`."""
    # Under `make ahead`, libfaketime can abort another user's child: its semaphores are root's.
    monkeypatch.delenv("LD_PRELOAD", raising=False)
    with tempfile.TemporaryDirectory(dir="/tmp") as name:
        folder = Path(name)
        folder.chmod(0o755)
        (folder / "data").mkdir()
        shutil.chown(folder / "data", "nobody")
        admin.file = Path(shutil.move(admin.file, folder))
        admin.writes(f"CHIBO_DATA={folder}/data")
        yield folder
