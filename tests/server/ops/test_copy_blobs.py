from pathlib import Path

import pytest

from server.config import Config
from server.ops.copy_blobs import CopyFailed, copy_blobs
from server.store.blobs import open_blobs


async def test_blob_store_copy_never_overwrites_different_file(tmp_path: Path) -> None:
    config = Config.load({"CHIBO_DATA": str(tmp_path / "data")}, at_work=False)
    url = (tmp_path / "old").as_uri()
    old, new = open_blobs(url), open_blobs(config.blob_url)
    with pytest.raises(CopyFailed, match="không có tệp nào"):
        await copy_blobs(config, url)
    await old.put("report/a", b"sealed")
    for _ in range(2):
        assert "1 tệp" in await copy_blobs(config, url)
    await old.put("report/a", b"other")
    await old.put("report/b", b"later")
    with pytest.raises(CopyFailed, match="report/a"):
        await copy_blobs(config, url)
    assert [await new.get("report/a"), await new.get("report/b")] == [b"sealed", b"later"]


async def test_blob_copy_error_names_failing_store(tmp_path: Path) -> None:
    config = Config.load({"CHIBO_DATA": str(tmp_path)}, at_work=False)
    url = (tmp_path / "old").as_uri()
    await open_blobs(url).put("report/a", b"sealed")
    (tmp_path / "blobs").mkdir()
    (tmp_path / "blobs/report").write_text("a file where the folder belongs")
    with pytest.raises(CopyFailed, match=f"Không dùng được kho {config.blob_url}"):
        await copy_blobs(config, url)
