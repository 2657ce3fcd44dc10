"""An installation with a convened session."""

from pathlib import Path

import pytest

from server.config import Config
from tests.support.live_session import settle
from tests.support.settings import settings


@pytest.fixture
async def config(tmp_path: Path, site_url: str) -> Config:
    config = Config.load(settings(tmp_path, site_url))
    await settle(config)
    return config
