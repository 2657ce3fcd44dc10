"""A province with two communes, set up over the API by the installation's administrator."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.server.accounts.bodies.province import Province


@pytest.fixture
async def province(tmp_path: Path, database_url: str) -> AsyncIterator[Province]:
    site = Province(tmp_path, database_url, CHIBO_KIND="committee")
    async with site.running():
        await site.settle()
        yield site
