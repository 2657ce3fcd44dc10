"""The folders `blobs` and `recordings` that stay in the data folder after a move."""

from collections.abc import AsyncIterator
from dataclasses import replace
from pathlib import Path

import pytest

from server.ops.remains.former_folders import FormerFolders
from server.store import revocations
from server.store.archive import disposals, retention
from server.store.core import CoreServices
from tests.support.site import Site

DESTROYED = {
    "blobs/document/disposed/file.pdf",
    "blobs/document/withdrawn/1.webp",
    "blobs/issued/s1-notice",
    "recordings/s1/key.age",
    "recordings/s1/segments/1.webm",
}
KEPT = {
    "blobs/document/other/file.pdf",
    "blobs/issued/sent-again",
    "recordings/s1/manifest.jsonl",
    "recordings/s2/key.age",
    "recordings/s2/segments/1.webm",
}


@pytest.fixture
async def moved(tmp_path: Path) -> AsyncIterator[CoreServices]:
    """An installation whose new stores are empty, as after a mistyped setting."""
    site = Site(
        tmp_path / "data",
        CHIBO_BLOB_URL=(tmp_path / "bucket").as_uri(),
        CHIBO_RECORDING_DIR=str(tmp_path / "shared"),
    )
    async with site.running():
        yield site.services


def leave(data: Path, names: set[str]) -> None:
    for name in names:
        (data / name).parent.mkdir(parents=True, exist_ok=True)
        (data / name).write_text("words")


def left(data: Path) -> set[str]:
    return {name for name in DESTROYED | KEPT if (data / name).exists()}


async def record_destructions(services: CoreServices) -> None:
    write = services.database.write
    now = services.clock()
    decision = {
        "blobs": ["issued/s1-notice", "issued/sent-again"],
        "folders": ["document/disposed"],
        "documents": {},
    }
    await write(disposals.change, "s1", "papers", {"destroyed": decision, "wiped_at": now})
    await write(retention.change, "s1", {"wiped_at": now})
    await write(revocations.record, "paper", "withdrawn", now)
    await services.blobs.put("issued/sent-again", b"words")


async def test_former_folders_lose_what_was_destroyed_and_nothing_else(moved: CoreServices):
    data = moved.config.data_dir
    leave(data, DESTROYED | KEPT)
    folders = FormerFolders(moved)
    await folders.delete_destroyed()
    assert left(data) == DESTROYED | KEPT
    await record_destructions(moved)
    await folders.delete_destroyed()
    assert left(data) == KEPT


@pytest.mark.parametrize("folder", ["blobs", "recordings"])
async def test_folder_that_the_operator_deleted_is_not_made_again(moved: CoreServices, folder: str):
    data = moved.config.data_dir / "host"
    leave(data, {name for name in DESTROYED if name.startswith(folder)})
    await record_destructions(moved)
    host = replace(moved, config=replace(moved.config, data_dir=data))
    await FormerFolders(host).delete_destroyed()
    assert not left(data)
    assert [path.name for path in data.iterdir()] == [folder]
