"""A province with two communes, set up over the API by the installation's administrator."""

from collections.abc import AsyncIterator

import pytest

from tests.server.accounts.bodies.province import Province
from tests.support.settling import Settled


@pytest.fixture
async def province(settled: Settled) -> AsyncIterator[Province]:
    async with settled(Province, CHIBO_KIND="committee") as site:
        yield site
