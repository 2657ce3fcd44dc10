"""A machine for `chibo setup` and `chibo check`."""

import os
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import patch

import pytest

from server.setup import machine
from tests.server.setup.administrator import Administrator


@pytest.fixture
def quiet_machine(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """One whose clock is kept, and that nobody has set anything on."""
    monkeypatch.setattr(machine, "clock_is_kept", lambda: True)
    monkeypatch.setattr(machine, "media_buffer", lambda: 4 << 20)
    kept = {k: v for k, v in os.environ.items() if not k.startswith(("CHIBO_", "LIVEKIT_"))}
    with patch.dict(os.environ, kept | {"CHIBO_SETTINGS": ""}, clear=True):
        yield


@pytest.fixture
def admin(tmp_path: Path, capsys: pytest.CaptureFixture[str], quiet_machine: None) -> Administrator:
    return Administrator(tmp_path, capsys)
