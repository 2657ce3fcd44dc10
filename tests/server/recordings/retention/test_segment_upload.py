"""Moving a recording's segments from the recorder's folder to the store."""

from pathlib import Path

import pytest

from server.recordings.storage.upload import SegmentUploader
from server.store.blobs import LocalBlobs
from tests.support.handover import segments
from tests.support.installations import SESSION, Pair
from tests.support.retention import Taping


async def test_segment_stays_on_disk_until_upload_is_verified(
    pair: Pair, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cell, put = pair[0], LocalBlobs.put
    object.__setattr__(cell.config, "recording_url", (tmp_path / "store").as_uri())
    taping = await Taping.begun(cell)
    await taping.end()
    recorded = segments(cell)

    async def truncating(store: LocalBlobs, name: str, data: bytes) -> None:
        await put(store, name, data[:-1] if "/segments/" in name else data)

    with monkeypatch.context() as patch:
        patch.setattr(LocalBlobs, "put", truncating)
        await SegmentUploader(cell.services).step()
    assert segments(cell) == recorded

    await SegmentUploader(cell.services).step()
    assert not segments(cell)
    stored = LocalBlobs(tmp_path / "store")
    names = await stored.list_folder(f"{SESSION}/segments")
    assert {await stored.get(name) for name in names} == set(recorded)


async def test_restored_manifest_does_not_erase_the_longer_one(pair: Pair, tmp_path: Path) -> None:
    cell, name = pair[0], f"{SESSION}/manifest.jsonl"
    object.__setattr__(cell.config, "recording_url", (tmp_path / "store").as_uri())
    await (await Taping.begun(cell)).end()
    longer = (cell.config.recording_dir / name).read_bytes() + b"written after the backup\n"
    await LocalBlobs(tmp_path / "store").put(name, longer)
    await SegmentUploader(cell.services).step()
    kept = (tmp_path / "store").glob(f"{name}.*")
    assert [path.read_bytes() for path in kept] == [longer]
