"""Fixtures: running installations of a cell, its committee and a province."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from tests.support.installations import Installation, introduce


@pytest.fixture
async def cell_side(tmp_path: Path) -> AsyncIterator[Installation]:
    site = Installation.prepare(tmp_path / "cell", "cell", "Chi bộ bản Thử", "installation1")
    await site.start()
    yield site
    await site.stop()


@pytest.fixture
async def committee(tmp_path: Path) -> AsyncIterator[Installation]:
    site = Installation.prepare(tmp_path / "committee", "committee", "Đảng ủy xã Thử")
    await site.start()
    yield site
    await site.stop()


@pytest.fixture
async def province(tmp_path: Path) -> AsyncIterator[Installation]:
    site = Installation.prepare(tmp_path / "province", "committee", "Tỉnh ủy Thử")
    await site.start()
    yield site
    await site.stop()


@pytest.fixture
async def pair(
    cell_side: Installation, committee: Installation
) -> tuple[Installation, Installation]:
    await introduce(cell_side, committee)
    return cell_side, committee
