"""A fixture that generates the flashing video and beeping audio once per test session."""

from pathlib import Path

import pytest


@pytest.fixture(scope="session")
def flash_and_beep(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, Path]:
    from recording import synthetic

    folder = tmp_path_factory.mktemp("assets")
    video, audio = folder / "flash", folder / "beep"
    synthetic.flash_and_beep(video, audio)
    return video, audio
