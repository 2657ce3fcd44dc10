"""Packed recordings in a real S3 bucket, and what `chibo check` says about buckets."""

import io
import random
import subprocess
import zipfile
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from server.archive.fixity import SessionFixityCheck
from server.base.errors import Unavailable
from server.ops.setup.checks import check_backups
from server.recordings.storage import packing
from server.recordings.storage.bucket_packs import BucketFolder, batches, read_segment
from server.recordings.storage.upload import SegmentUploader
from server.store.blobs import S3Blobs
from tests.interop.minio_rig import PASSWORD, USER, Minio, minio
from tests.server.ops.installed import installation
from tests.server.recordings.retention.destruction import (
    accepted,
    do,
    seconded,
    without_term,
    worked,
)
from tests.support.handover import OFFICER, handed_over, segments
from tests.support.installations import SESSION, Pair
from tests.support.peers import cell_side, committee, pair
from tests.support.retention import LEADER, SAID, Taping, checked_export, leader, reported

__all__ = ["cell_side", "committee", "minio", "pair"]

FILES = {f"{n}.webm": random.Random(n).randbytes(20_000) for n in range(10)}


@pytest.fixture(autouse=True)
def endpoint(minio: Minio, monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in minio.env.items():
        monkeypatch.setenv(name, value)


async def test_packed_recording_is_played_exported_checked_handed_over_and_destroyed(
    pair: Pair, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    (cell, above), bucket = pair, S3Blobs("s3://chibo/life")
    folders = f"cell/{SESSION}/segments", f"committee/recording/{SESSION}"
    monkeypatch.setattr(packing, "MIN_FILES", 2)
    object.__setattr__(cell.config, "recording_url", "s3://chibo/life/cell")
    await above.stop()
    object.__setattr__(above.config, "blob_url", "s3://chibo/life/committee")
    await above.start()
    taping = await Taping.begun(cell)
    await SegmentUploader(cell.services).step()
    assert len(await bucket.list_folder(folders[0])) == 3
    recorded = set(segments(cell))
    await reported(pair, taping)
    await SegmentUploader(cell.services).step()
    assert not segments(cell)
    (pack,) = await bucket.list_folder(folders[0])
    with zipfile.ZipFile(io.BytesIO(await bucket.get(pack))) as archive:
        assert len(archive.namelist()) == len(recorded) + 1 == 4
        assert set(map(archive.read, archive.namelist())) > recorded

    await bucket.clear(folders[1])  # so that the cell hands it over again, from its pack
    await SessionFixityCheck(above.services, SESSION).run()
    await handed_over(pair)
    for hours, objects in ((0, 3), (1, 1)):
        now = above.services.clock() + timedelta(hours=hours)
        await packing.SegmentPacker(replace(above.services, clock=lambda now=now: now)).run()
        assert len(await bucket.list_folder(folders[1])) == objects

    async with await leader(cell) as secretary, await above.officer() as officer:
        sides = (cell, secretary, LEADER), (above, officer, OFFICER)
        for side, who, base in sides:
            await (check := SessionFixityCheck(side.services, SESSION)).run()
            assert check.faults == []
            assert (await who.get(f"{base}/recording/TR_mic1-0.webm")).content.startswith(SAID)
            await without_term(side)
        assert (await checked_export(secretary, LEADER, tmp_path)).intact
        await accepted(pair)
        for side, who, base in sides:
            await do(who, base, "ask")
            await seconded(side)
            await worked(side, who, base)
            await handed_over(pair)
            await worked(side, who, base)
    assert [await bucket.list_folder(folder) for folder in folders] == [[], []]


async def test_single_segment_stays_until_its_pack_is_read_back(monkeypatch: pytest.MonkeyPatch):
    store = S3Blobs("s3://chibo/lossy")
    folder, put = BucketFolder(store, "s/segments"), store.put
    await put("s/segments/0.webm", FILES["0.webm"])
    with monkeypatch.context() as patch:
        patch.setattr(store, "put", lambda name, data: put(name, data[:-1]))
        with pytest.raises(Unavailable):
            await folder.pack(FILES, {"0.webm"})
    assert await store.list_folder("s") == ["s/segments/0.webm"]
    for _ in range(2):
        await folder.pack(FILES, {"0.webm"})
        assert len(await store.list_folder("s")) == 1
    await put("s/segments/late.webm", b"late speech")
    assert await read_segment(store, "s/segments/late.webm") == b"late speech"
    assert await read_segment(store, "s/segments/0.webm") == FILES["0.webm"]


@pytest.mark.parametrize("cut", [False, True])
async def test_pack_is_read_by_ranges_unless_its_directory_is_damaged(cut: bool):
    store = S3Blobs(f"s3://chibo/cut-{cut}")
    await BucketFolder(store, "s/segments").pack(FILES, set())
    (pack,) = await store.list_folder("s")
    if cut:
        await store.put(pack, (await store.get(pack))[:-100])
    else:
        store.get = None
    folder = BucketFolder(store, "s/segments")
    assert {name: await folder.read_packed(name) for name in FILES} == FILES


async def test_many_segments_become_few_objects_that_are_read_by_ranges():
    store, noise = S3Blobs("s3://chibo/many"), random.Random(1)
    files = {f"{n:064}": noise.randbytes(12_000) for n in range(1200)}
    for batch in batches(dict.fromkeys(files, 12_000)):
        await BucketFolder(store, "s/segments").pack({name: files[name] for name in batch}, set())
    assert len(await store.list_folder("s")) == 3
    store.get, folder = None, BucketFolder(store, "s/segments")
    for name in list(files)[99::100]:
        assert await folder.read_packed(name) == files[name]


def test_check_says_that_buckets_are_not_backed_up_and_whether_they_have_versions(
    minio: Minio, tmp_path: Path
):
    def said() -> str:
        config = replace(installation(tmp_path), blob_url="s3://checked/files")
        (line,) = (str(line) for line in check_backups(config) if "s3://checked" in line.text)
        assert line.startswith("!")
        assert "KHÔNG được chibo sao lưu" in line
        return line

    def put(path: str, body: str = "") -> None:
        signed = ["--aws-sigv4", "aws:amz:us-east-1:s3", "--user", f"{USER}:{PASSWORD}"]
        signed += ["-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD", "-H", "Content-Type: text/xml"]
        subprocess.run(["curl", "-fsS", *signed, "-XPUT", "-d", body, minio.url + path], check=True)

    assert "chưa biết" in said()
    put("/checked")
    assert "Kho không cấp số phiên bản" in said()
    for status, words in (("Enabled", "Kho có cấp"), ("Suspended", "Kho không cấp")):
        body = f"<VersioningConfiguration><Status>{status}</Status></VersioningConfiguration>"
        put("/checked?versioning=", body)
        assert words in said()
