"""The cell uploads its recording, and the committee plays it without the cell."""

import errno
import os
import shutil
import zipfile
from collections import Counter
from io import BytesIO
from pathlib import Path

import pytest
from pyrage import x25519

from recording.encryption import encryptor
from server.recordings.committee import selection
from server.recordings.queries import status as status_store
from server.recordings.storage import committee_copies
from server.store.database import Connection
from server.store.federation import handovers, outbox
from server.store.tables.recordings import handed_file, handover
from server.verify.command import verify
from tests.support.handover import (
    OFFICER,
    SILENT,
    Line,
    failures,
    handed_over,
    reported,
    reported_and_handed_over,
    segments,
    standing,
    stored,
    worker_of,
)
from tests.support.installations import SESSION, Pair, ok
from tests.support.recorded_report import recorded
from tests.support.reported import get_verdict, sentences
from tests.support.snapshots import from_snapshot
from tests.support.waiting import until

PAGE = ("TR_page", 0, "p05", "screen_share", 12)
# The number of a request, and when it breaks. Only uploads have a body that can be torn.
BREAKS = [
    (0, "before"),  # the poll for requests
    (1, "before"),  # the offer
    (1, "after"),
    (2, "before"),  # the first file
    (2, "within"),
    (2, "after"),
    (4, "before"),
    (6, "within"),  # the last file
    (6, "after"),
    (8, "before"),  # the offer that ends the transfer
    (8, "after"),
]


async def test_committee_plays_and_verifies_recording_after_cell_server_is_gone(
    pair: Pair, tmp_path: Path
):
    await from_snapshot(pair, reported)
    media = segments(pair[0])
    await handed_over(pair)
    await pair[0].stop()
    shutil.rmtree(pair[0].config.data_dir)
    async with await pair[1].officer() as officer:
        shown = ok(await officer.get(f"{OFFICER}/recording"))
        urls = [segment["url"] for track in shown["tracks"] for segment in track["segments"]]
        played = [(await officer.get(url)).content for url in urls]
        assert Counter(played) == media
        assert shown["elsewhere"] == []
        copy = ok(await officer.get(f"{OFFICER}/copy"))
        assert (copy["files"], copy["files_here"], copy["coming"]) == (5, 5, 0)
        export = await officer.get(f"{OFFICER}/export?recording=1")
        (tmp_path / "taken.zip").write_bytes(export.content)
        dossier = ok(await officer.get(OFFICER))
        assert [line["act"] for line in dossier["access"]["lines"]][-1] == "opened"
    findings = verify(tmp_path / "taken.zip")
    assert findings.first_break is None, findings.first_break
    text = " ".join(finding.sentence for finding in findings.found)
    # The report's log ends before the recorder tells the end of its manifest.
    assert "4 tệp bản ghi nguyên vẹn" in text
    assert "1 tệp cuối của bản ghi chưa được máy ghi báo vào nhật ký" in text
    verdict = await get_verdict(pair[1])
    assert verdict["intact"], sentences(verdict)
    assert "5 tệp hình, tiếng nguyên vẹn" in sentences(verdict, "ok")


async def test_tampered_committee_export_fails_verification(pair: Pair, tmp_path: Path):
    await from_snapshot(pair, reported_and_handed_over)
    async with await pair[1].officer() as officer:
        export = await officer.get(f"{OFFICER}/export?recording=1")
    with zipfile.ZipFile(BytesIO(export.content)) as file:
        true = {name: file.read(name) for name in file.namelist()}
    segment, log = "recording/segments/TR_mic1-00000.webm", true["log.jsonl"]
    forged = {
        segment: b"never said",
        "keys.json": None,
        "report.zip": None,
        "log.jsonl": log[: log[:-1].rindex(b"\n") + 1],
        "recording/manifest.jsonl": true["recording/manifest.jsonl"].replace(b"p04", b"p01"),
    }
    for name, data in forged.items():
        with zipfile.ZipFile(tmp_path / "forged.zip", "w") as file:
            for other, content in (true | {name: data}).items():
                if content is not None:
                    file.writestr(other, content)
        assert verify(tmp_path / "forged.zip").first_break, name


async def test_interrupted_recording_upload_resumes_without_duplicates(pair: Pair):
    await from_snapshot(pair, reported)
    media = segments(pair[0])

    def again(conn: Connection) -> None:
        conn.execute(handed_file.delete())
        conn.execute(handover.delete())
        outbox.end_backoff(conn, pair[1].services.keys.installation_id, pair[0].services.clock())
        handovers.begin(conn, SESSION, pair[0].services.clock())

    for case in BREAKS:
        for side in pair:
            await side.services.database.write(again if side is pair[0] else forget)
        shutil.rmtree(pair[1].config.data_dir / "blobs/recording", ignore_errors=True)
        line = Line(*case)
        await handed_over(pair, line)
        assert stored(pair[1]) == media, case
        files = {path: n for path, n in line.arrived.items() if path.endswith(".webm")}
        assert set(files.values()) == {1}, case
    assert (await get_verdict(pair[1]))["intact"]


def forget(conn: Connection) -> None:
    conn.execute(handed_file.delete())


async def test_silent_members_video_stays_at_cell_until_officer_plays_it(pair: Pair):
    await reported(pair, SILENT, PAGE)
    await handed_over(pair)
    assert stored(pair[1]) == segments(pair[0], SILENT[0])
    async with await pair[1].officer() as officer:
        away = f"{OFFICER}/recording/{SILENT[0]}-0.webm"
        assert len(ok(await officer.get(f"{OFFICER}/recording"))["tracks"]) == 5
        await pair[0].stop()
        shown = ok(await officer.get(f"{OFFICER}/recording"))
        assert (len(shown["tracks"]), shown["elsewhere"]) == (4, ["Đảng viên 05"])
        refused = await officer.get(away)
        assert (refused.status_code, refused.json()["code"]) == (503, "recording_file_elsewhere")
        verdict = await get_verdict(pair[1])
        assert "7 tệp hình, tiếng nguyên vẹn" in sentences(verdict, "ok")  # hashed, not kept
        await pair[0].start()
        assert (await officer.get(away)).is_success
        assert stored(pair[1]) == segments(pair[0])  # what was played is kept


async def test_silent_members_video_of_the_roll_call_plays_without_the_cell(pair: Pair):
    await reported(pair, ("TR_cam5", 0, "p05", "camera", 10))
    await handed_over(pair)
    await pair[0].stop()
    async with await pair[1].officer() as officer:
        assert ok(await officer.get(f"{OFFICER}/recording"))["elsewhere"] == []
        assert (await officer.get(f"{OFFICER}/recording/TR_cam5-0.webm")).is_success


async def test_officer_can_request_remaining_recording_files(pair: Pair, tmp_path: Path):
    await from_snapshot(pair, reported_and_handed_over, SILENT)
    async with await pair[1].officer() as officer:
        part = await officer.get(f"{OFFICER}/export?recording=1")
        (tmp_path / "part.zip").write_bytes(part.content)
        report = verify(tmp_path / "part.zip")
        assert report.first_break is None
        assert "1 tệp bản ghi không kèm theo" in " ".join(row.sentence for row in report.found)
        before = ok(await officer.get(f"{OFFICER}/copy"))
        assert (before["files"], before["files_here"], before["coming"]) == (6, 5, 0)
        assert ok(await officer.post(f"{OFFICER}/copy"))["coming"] == 1
        await handed_over(pair)
        assert ok(await officer.get(f"{OFFICER}/copy"))["files_here"] == 6
    assert stored(pair[1]) == segments(pair[0])


async def test_recording_from_before_upgrade_is_uploaded_on_request(pair: Pair):
    await from_snapshot(pair, reported, SILENT)

    def before(conn: Connection) -> None:
        conn.execute(handover.delete())

    await pair[0].services.database.write(before)
    await worker_of(pair[0]).send_due()
    assert await standing(pair[0]) is None
    async with await pair[1].officer() as officer:
        ok(await officer.post(f"{OFFICER}/copy"))
    await worker_of(pair[0]).send_due()
    await handed_over(pair)
    assert stored(pair[1]) == segments(pair[0])


async def test_committee_ruling_makes_cell_upload_all_recording_tracks(pair: Pair):
    await from_snapshot(pair, reported, SILENT)
    day = f"{pair[1].services.clock():%Y-%m-%d}"
    decided = {"settings": [{"key": selection.RULE, "value": "true"}], "effective_from": day}
    document = {"issuer": "Đảng ủy xã Thử", "number": "12-QĐ/ĐU", "date": day}
    async with await pair[1].officer("administrator") as administrator:
        ok(await administrator.post("/api/admin/rulings", json=decided | document))
    await handed_over(pair)
    assert stored(pair[1]) == segments(pair[0])


async def test_recording_upload_retries_until_committee_has_disk_space(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
):
    await from_snapshot(pair, reported)

    def full(_fd: int) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    faults = ((committee_copies, "DISK_RESERVE", 2**60), (os, "fsync", full))
    for day, (module, name, value) in enumerate(faults, 1):
        monkeypatch.setattr(module, name, value)
        tried = []
        for hour in range(4):
            await worker_of(pair[0], later=24 * day + hour).send_due()
            tried.append(sum(row.attempts for row in await failures(pair[0])))
        monkeypatch.undo()
        assert tried[1:] == list(range(tried[1], tried[1] + 3))  # each pause is longer
        (row,) = await failures(pair[0])
        assert "hết chỗ" in row.error
        async with await pair[0].officer("administrator") as administrator:
            [peer] = ok(await administrator.get("/api/admin/peers"))["peers"]
            assert peer["recordings"] == {"sessions": 1, "why": row.error}
        assert not stored(pair[1])
    await pair[0].stop()
    verdict = await get_verdict(pair[1])
    assert (sentences(verdict, "broken"), verdict["unchecked"]) == ("", 1)
    assert "Chưa kiểm được 5/5 tệp" in sentences(verdict, "unchecked")
    await pair[0].start()
    await handed_over(pair)
    assert stored(pair[1]) == segments(pair[0])
    assert (await get_verdict(pair[1]))["intact"]


async def test_altered_recording_file_is_refused_and_named_in_verdict(pair: Pair):
    await from_snapshot(pair, reported)
    folder = pair[0].config.recording_dir / SESSION / "segments"
    (folder / "TR_mic4-00000.webm").write_bytes(b"somebody else")
    (folder / "TR_mic4-00001.webm").unlink()
    await handed_over(pair)
    assert stored(pair[1]) == segments(pair[0], "TR_mic4")
    broken = sentences(await get_verdict(pair[1]), "broken")
    assert "1 tệp ghi tiếng của đồng chí Đảng viên 04" in broken
    assert "Thiếu 1 tệp ghi tiếng của đồng chí Đảng viên 04" in broken


async def test_encrypted_recording_uploads_unchanged_and_plays_only_with_key(pair: Pair):
    key = x25519.Identity.generate()
    await reported(pair, seal=encryptor(str(key.to_public())))
    await handed_over(pair)
    assert stored(pair[1]) == segments(pair[0])
    await pair[0].stop()
    assert (await get_verdict(pair[1]))["intact"]
    async with await pair[1].officer() as officer:
        away = await officer.get(f"{OFFICER}/recording")
        assert (away.status_code, away.json()["code"]) == (503, "cell_away")
        pair[1].config.recording_identity_file.write_text(f"{key}\n")
        assert len(ok(await officer.get(f"{OFFICER}/recording"))["tracks"]) == 3
        played = await officer.get(f"{OFFICER}/recording/TR_mic1-0.webm")
        assert played.content == b"TR_mic1 0" * 50


async def test_damaged_recording_copy_is_refetched_on_playback(pair: Pair):
    await from_snapshot(pair, reported_and_handed_over)
    folder = pair[1].config.data_dir / "blobs/recording"
    damaged = next(path for path in folder.rglob("*") if b"TR_mic1 0" in _read(path))
    damaged.write_bytes(b"")
    async with await pair[1].officer() as officer:
        assert (await officer.get(f"{OFFICER}/recording/TR_mic1-0.webm")).is_success
    assert stored(pair[1]) == segments(pair[0])


def _read(path: Path) -> bytes:
    return path.read_bytes() if path.is_file() else b""


async def test_worker_uploads_recording_automatically_after_report(pair: Pair):
    cell_side, committee = pair
    await cell_side.hold(recorded(cell_side))
    finished = {"head": "", "segments": 5, "duration_ms": 1, "bytes": 1}
    now = cell_side.services.clock()
    await cell_side.services.database.write(status_store.finish, SESSION, finished, now)
    async with cell_side.worker():

        async def done() -> bool:
            return (await standing(cell_side)).state == "done"

        await until(done)
    assert stored(committee) == segments(cell_side)
