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
