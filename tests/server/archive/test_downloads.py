"""Dossiers and exports are put together on the data disk."""

import io
import tempfile
import zipfile

from server.oversight.exports import cell as exports
from tests.server.archive.kept import held_between
from tests.support.installations import SESSION
from tests.support.retention import leader
from tests.support.snapshots import from_snapshot


async def test_exports_need_no_system_temp_dir_and_refuse_recordings_if_disk_is_full(
    pair, tmp_path, monkeypatch
):
    cell, committee = pair
    await from_snapshot(pair, held_between)
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path / "missing"))
    async with await leader(cell) as secretary, await committee.officer() as officer:
        for client, base in ((secretary, "/api/sessions"), (officer, "/api/officer/sessions")):
            for kind in ("export", "dossier"):
                answer = await client.get(f"{base}/{SESSION}/{kind}")
                assert zipfile.ZipFile(io.BytesIO(answer.content)).testzip() is None
                assert int(answer.headers["content-length"]) == len(answer.content)
        monkeypatch.setattr(exports, "DISK_RESERVE", 2**60)
        for kind in ("export", "dossier"):
            url = f"/api/sessions/{SESSION}/{kind}"
            assert (await secretary.get(f"{url}?recording=1")).json()["code"] == "disk_full"
            assert (await secretary.get(url)).is_success
    assert not [file for side in pair for file in side.config.data_dir.glob("scratch/[!.]*")]
