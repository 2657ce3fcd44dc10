"""Fixtures: a committee with a real mail server."""

from collections.abc import AsyncIterator, Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from server.base.settings.messages import MailServer
from tests.support.installations import Installation
from tests.support.post_office import PostOffice


@pytest.fixture
def office() -> Iterator[PostOffice]:
    with PostOffice().open() as opened:
        yield opened


@pytest.fixture
async def committee(tmp_path: Path, office: PostOffice) -> AsyncIterator[Installation]:
    site = Installation.prepare(tmp_path / "committee", "committee", "Đảng ủy xã Thử")
    mail = MailServer.parse(f"smtp://localhost:{office.port}", "danguy@example.vn")
    site.config = replace(site.config, mail=mail)
    await site.start()
    yield site
    await site.stop()
