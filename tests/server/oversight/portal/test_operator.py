"""Detecting recordings and logs that the cell's server operator has altered."""

import hashlib
import shutil
from pathlib import Path

from recording import manifest
from server.federation.protocol.client import PeerClient
from server.recordings.committee.evidence import ManifestCollector
from server.store.database import Connection
from server.store.tables.recordings import received_file
from tests.support.installations import SESSION, Pair, as_it_ran, meeting_of, ok
from tests.support.recorded_report import Record, anew, held, without_end
from tests.support.reported import delivered, get_verdict, rechecked_verdict, sentences
from tests.support.snapshots import from_snapshot


def swapped(folder: Path) -> None:
    path, other = folder / "segments/TR_mic1-00000.webm", folder / "segments/TR_mic4-00000.webm"
    first, second = path.read_bytes(), other.read_bytes()
    path.write_bytes(second)
    other.write_bytes(first)


def renamed(folder: Path) -> None:
    names = {"p01.0a1b2c3d": "p04.0a1b2c3d", "p04.0a1b2c3d": "p01.0a1b2c3d"}

    def change(records: list[Record]) -> list[Record]:
        return [
            r | {"participant": names[r["participant"]]} if "track" in r else r for r in records
        ]

    anew(folder, change)


def cut_out(folder: Path) -> None:
    anew(folder, lambda records: [r for r in records if r.get("track") != "TR_mic4"])
    for path in (folder / "segments").glob("TR_mic4*"):
        path.unlink()


def later(folder: Path) -> None:
    def change(records: list[Record]) -> list[Record]:
        return [
            r | {"start_utc_ms": r["start_utc_ms"] + 5000} if "track" in r else r for r in records
        ]

    anew(folder, change)


def other_sound(folder: Path) -> None:
    """Replaces an audio segment and rewrites the manifest to match its hash."""
    data = b"somebody else" * 50
    (folder / "segments/TR_mic4-00001.webm").write_bytes(data)
    fields = {"sha256": hashlib.sha256(data).hexdigest(), "bytes": len(data)}
    anew(
        folder,
        lambda records: [
            r | fields if r.get("file") == "segments/TR_mic4-00001.webm" else r for r in records
        ],
    )


def put_in(folder: Path) -> None:
    """Appends a fabricated audio segment to an otherwise genuine manifest."""
    data = b"never said" * 50
    (folder / "segments/TR_mic9-00000.webm").write_bytes(data)
    fields = {"track": "TR_mic9", "index": 0, "file": "segments/TR_mic9-00000.webm"}
    fields |= {"sha256": hashlib.sha256(data).hexdigest(), "bytes": len(data)}

    def change(records: list[Record]) -> list[Record]:
        return [*records, next(r for r in records if r.get("track") == "TR_mic4") | fields]

    anew(folder, change)


def cut_off(folder: Path) -> None:
    path = folder / manifest.NAME
    path.write_bytes(b"".join(path.read_bytes().splitlines(keepends=True)[:-2]))


def one_byte(folder: Path) -> None:
    path = folder / "segments/TR_cam1-00000.webm"
    path.write_bytes(b"X" + path.read_bytes()[1:])


def longer(folder: Path) -> None:
    path = folder / "segments/TR_cam1-00000.webm"
    path.write_bytes(path.read_bytes() + b"\0")


FORGERIES = {
    swapped: ("1 tệp ghi tiếng của đồng chí Đảng viên 01", "tiếng của đồng chí Đảng viên 04"),
    renamed: ("Bản ghi khác với bản mà máy ghi đã báo vào nhật ký",),
    cut_out: ("Bản ghi khác với bản", "không có tiếng: Đảng viên 04"),
    later: ("Bản ghi khác với bản mà máy ghi đã báo vào nhật ký",),
    other_sound: ("Bản ghi khác với bản mà máy ghi đã báo vào nhật ký",),
    without_end: ("Đoạn cuối của bản ghi khác",),
    put_in: ("thêm tiếng của đồng chí Đảng viên 04",),
    cut_off: ("Đoạn cuối của bản ghi khác",),
    one_byte: ("1 tệp ghi hình của đồng chí Đảng viên 01",),
    longer: ("1 tệp ghi hình của đồng chí Đảng viên 01",),
    lambda folder: (folder / "segments/TR_mic4-00000.webm").unlink(): (
        "Thiếu 1 tệp ghi tiếng của đồng chí Đảng viên 04",
    ),
    lambda folder: (folder / manifest.NAME).unlink(): (
        "không còn bản ghi mà nhật ký đã xác nhận 2 lần",
    ),
    lambda folder: (folder / manifest.NAME).write_bytes(b"{}\n"): ("không đọc được",),
}
# What the officer reads once their machine has seen the true recording.
NAMED_LATER = {
    renamed: "ghi tiếng của đồng chí Đảng viên 04 thành của đồng chí Đảng viên 01",
    cut_out: "bỏ tiếng của đồng chí Đảng viên 04",
    later: "sửa hình của đồng chí Đảng viên 01",
    without_end: "sửa tiếng của đồng chí Đảng viên 01",
}


async def test_verdict_names_each_kind_of_recording_forgery(pair: Pair, tmp_path: Path):
    await from_snapshot(pair, held)
    folder, true = pair[0].config.recording_dir / SESSION, tmp_path / "true"
    shutil.copytree(folder, true)

    def forget(conn: Connection) -> None:
        conn.execute(received_file.delete())

    for forge, expected in FORGERIES.items():
        forge(folder)
        verdict = await rechecked_verdict(pair[1])
        assert not verdict["intact"], forge
        for sentence in expected:
            assert sentence in sentences(verdict, "broken"), forge
        shutil.rmtree(folder)
        shutil.copytree(true, folder)
        await pair[1].services.database.write(forget)
    verdict = await rechecked_verdict(pair[1])
    assert verdict["intact"], sentences(verdict)
    assert "5 tệp hình, tiếng nguyên vẹn" in sentences(verdict, "ok")
    for forge, sentence in NAMED_LATER.items():
        forge(folder)
        assert sentence in sentences(await rechecked_verdict(pair[1]), "broken"), forge
        shutil.rmtree(folder)
        shutil.copytree(true, folder)


async def test_committee_fetches_recording_manifest_before_dossier_is_opened(pair: Pair):
    await from_snapshot(pair, held)
    services = pair[1].services
    client = PeerClient(services.keys, services.clock)
    await ManifestCollector(services, client).poll()
    await client.close()
    cut_out(pair[0].config.recording_dir / SESSION)
    broken = sentences(await get_verdict(pair[1]), "broken")
    assert "bỏ tiếng của đồng chí Đảng viên 04" in broken


async def test_committee_refuses_altered_segment_and_ignores_cells_speaker_renaming(pair: Pair):
    await from_snapshot(pair, held)
    folder, path = pair[0].config.recording_dir / SESSION, f"/api/officer/sessions/{SESSION}"
    async with await pair[1].officer() as officer:
        ok(await officer.get(f"{path}/recording"))
        swapped(folder)
        renamed(folder)
        shown = ok(await officer.get(f"{path}/recording"))
        names = {track["id"]: track["name"] for track in shown["tracks"]}
        assert names["TR_mic4"] == "Đảng viên 04"
        refused = await officer.get(f"{path}/recording/TR_mic4-0.webm")
        assert (refused.status_code, refused.json()["code"]) == (409, "recording_file_altered")
        ok_file = await officer.get(f"{path}/recording/TR_mic4-1.webm")
        assert ok_file.content == b"TR_mic4 1" * 50
    # Put back since: what was given once stays in the verdict.
    swapped(folder)
    assert "tiếng của đồng chí Đảng viên 04" in sentences(await get_verdict(pair[1]), "broken")


async def test_recording_of_unreachable_cell_is_unchecked_not_intact(pair: Pair):
    await from_snapshot(pair, held)
    await pair[0].stop()
    verdict = await rechecked_verdict(pair[1])
    assert (verdict["intact"], verdict["unchecked"]) == (False, 1)
    assert "Chưa kiểm được bản ghi âm, ghi hình" in sentences(verdict, "unchecked")
    assert not sentences(verdict, "broken")
    await pair[0].start()
    assert (await rechecked_verdict(pair[1]))["intact"]


async def test_recording_files_lost_or_replaced_after_first_check_are_flagged(pair: Pair):
    """The loss is found by playback, and the replacement by a requested recheck."""
    await from_snapshot(pair, held)
    assert "chỉ được kiểm lúc gửi qua, từ" in sentences(await get_verdict(pair[1]), "ok")
    folder, path = pair[0].config.recording_dir / SESSION, f"/api/officer/sessions/{SESSION}"
    lost, replaced = (folder / f"segments/TR_mic4-0000{n}.webm" for n in (0, 1))
    true = lost.read_bytes()
    lost.unlink()
    async with await pair[1].officer() as officer:
        assert (await officer.get(f"{path}/recording/TR_mic4-0.webm")).status_code == 404
        gone = "Mất 1 tệp ghi tiếng của đồng chí Đảng viên 04"
        assert gone in sentences(ok(await officer.get(f"{path}/verdict")), "broken")
        lost.write_bytes(true)  # the disk was away
        assert ok(await officer.post(f"{path}/verdict"))["intact"]
        replaced.write_bytes(b"never said" * 50)
        altered = "1 tệp ghi tiếng của đồng chí Đảng viên 04"
        assert altered in sentences(ok(await officer.post(f"{path}/verdict")), "broken")
        shutil.rmtree(folder)
        assert "không còn bản ghi" in sentences(await rechecked_verdict(pair[1]), "broken")


async def test_log_received_only_after_close_is_not_certified_intact(pair: Pair):
    """Such a log could have been rewritten before the committee saw any of it."""
    cell_side, committee = pair
    m = meeting_of(cell_side).gather().open().roll_call().to_items()
    m.give("p01", "start-item", item="i1")
    m.give("p01", "finish-item", item="i1", conclusion="Kết luận viết lại sau khi bế mạc.")
    m.item("i2").voted(p01="approve", p02="approve", p03="approve").to_close()
    await delivered(pair, m, live=False)
    verdict = await rechecked_verdict(committee)
    assert not verdict["intact"]
    assert "chưa kiểm được có bị viết lại" in sentences(verdict, "unchecked")
    assert "trong lúc họp" not in sentences(verdict, "ok")
    # The same entries, received during the session.
    await as_it_ran(committee, m)
    verdict = await rechecked_verdict(committee)
    assert "viết lại" not in sentences(verdict)
    assert "nhận ngay trong lúc họp" in sentences(verdict, "ok")
