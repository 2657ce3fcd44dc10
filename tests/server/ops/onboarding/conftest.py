"""An installation whose administrator imports lists through its routes."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.server.ops.onboarding.province import Province


@pytest.fixture
def settings() -> dict[str, str]:
    return {}


@pytest.fixture
async def province(
    tmp_path: Path, site_url: str, settings: dict[str, str]
) -> AsyncIterator[Province]:
    site = Province(tmp_path, site_url, **settings)
    async with site.running():
        await site.settle()
        yield site
