import sqlite3
from typing import Any

import pytest

from recording.app_client import Signer
from server.base.errors import NotFound
from server.base.times import from_text
from server.federation.protocol.statements import countersignature
from server.session.log import events as log_events
from server.store.meeting import events
from server.store.tables.federation import peer
from tests.support.desk import NOW, Desk
from tests.support.meeting import Meeting
from tests.support.recorded import SESSION, Recorded
from voting.signing import PrivateKey, to_base64url


async def verdict(desk: Desk) -> Any:
    return await desk("GET", "/api/sessions/{session_id}/verdict", session_id=SESSION)


async def broken(desk: Desk) -> list[str]:
    outcome = await verdict(desk)
    assert not outcome.intact
    return [c["sentence"] for c in outcome.checks if c["level"] == "broken"]


def change(desk: Desk, sql: str, *values: Any) -> None:
    """Tampers with one row by writing directly to the database file."""
    file = desk.services.database.url.database
    with sqlite3.connect(str(file)) as conn:
        assert conn.execute(sql, values).rowcount == 1
    conn.close()


async def test_unmodified_session_passes_all_integrity_checks(
    desk: Desk, held: Meeting, recorded: Recorded
) -> None:
    outcome = await verdict(desk)
    assert outcome.intact
    by_level: dict[str, list[str]] = {"ok": [], "note": []}
    for check in outcome.checks:
        by_level[check["level"]].append(check["sentence"])
    assert by_level["ok"][0].startswith(f"Nhật ký liền mạch: {len(held.entries)} dòng")
    assert "3 phiếu có chữ ký đúng; 1 kết quả kiểm lại khớp." in by_level["ok"]
    assert "1 báo cáo của máy ghi có chữ ký đúng." in by_level["ok"]
    assert "5 tệp bản ghi nguyên vẹn." in by_level["ok"]
    assert "Việc ghi gián đoạn 1 lần, tổng cộng 30 giây." in by_level["note"]
    assert "Nhật ký chưa được cấp trên ký xác nhận." in by_level["note"]
    assert outcome.notes == len(by_level["note"])


async def test_altered_log_payload_is_detected(desk: Desk, recorded: Recorded) -> None:
    change(
        desk,
        "update event_payload set body = replace(body, 'Nhất trí', 'Bác bỏ') "
        'where body like \'%"conclusion":"Nhất trí báo cáo%\'',
    )
    assert "nội dung không khớp với mã của nó" in (await broken(desk))[0]


async def test_altered_header_or_missing_event_is_detected(
    desk: Desk, held: Meeting, recorded: Recorded
) -> None:
    change(desk, "update event set time = '2026-12-03T00:00:00.000Z' where seq = 9")
    assert "dòng 9: mã của dòng không khớp" in (await broken(desk))[0]
    change(desk, "update event set time = ? where seq = 9", held.entries[8].time)
    assert (await verdict(desk)).intact
    change(desk, "delete from event where seq = 9")
    assert "tại dòng 9" in (await broken(desk))[0]


async def test_truncated_log_is_detected_by_stored_head(
    desk: Desk, held: Meeting, recorded: Recorded
) -> None:
    change(desk, "delete from event where seq = ?", len(held.entries))
    assert "Điểm cuối nhật ký khác với điểm đã lưu." in await broken(desk)


async def test_verdict_mentions_erased_log_payload_but_stays_intact(
    desk: Desk, held: Meeting, recorded: Recorded
) -> None:
    note = next(entry.seq for entry in held.entries if entry.type == "note-added")
    change(desk, "delete from event_payload where seq = ?", note)
    outcome = await verdict(desk)
    assert outcome.intact
    assert any("1 dòng đã hủy nội dung" in c["sentence"] for c in outcome.checks)


async def test_verdict_names_altered_or_missing_recording_file(desk: Desk, recorded: Recorded):
    path = recorded.directory / "segments" / "TR_mic4-00000.webm"
    data = bytearray(path.read_bytes())
    data[len(data) // 2] ^= 1
    path.write_bytes(data)
    assert await broken(desk) == ["Tệp bản ghi segments/TR_mic4-00000.webm bị sửa."]
    path.unlink()
    assert await broken(desk) == [
        "Thiếu 1 tệp bản ghi mà bản kê có nêu: segments/TR_mic4-00000.webm."
    ]


async def test_truncated_or_missing_manifest_is_detected(desk: Desk, recorded: Recorded) -> None:
    manifest = recorded.directory / "manifest.jsonl"
    lines = manifest.read_bytes().splitlines(keepends=True)
    manifest.write_bytes(b"".join(lines[:-2]))
    [sentence] = await broken(desk)
    assert sentence.endswith("bản kê bị sửa hoặc bị cắt.")
    manifest.unlink()
    assert await broken(desk) == ["Không có bản ghi trên máy chủ."]


async def test_altered_recorder_checkpoint_is_detected(desk: Desk, recorded: Recorded) -> None:
    change(desk, "update checkpoint set body = replace(body, 'recording', 'stopped')")
    assert await broken(desk) == ["Báo cáo thứ 1 của máy ghi có chữ ký không đúng."]


async def test_checkpoints_signed_by_replaced_key_yield_only_note(desk: Desk, recorded: Recorded):
    spki = desk.services.config.recorder_spki_file
    spki.unlink()
    Signer.load(spki.with_name("new.pem"))
    spki.with_name("new.spki").rename(spki)
    outcome = await verdict(desk)
    assert outcome.intact
    assert any("không có khóa" in c["sentence"] for c in outcome.checks if c["level"] == "note")


async def test_countersignature_of_different_log_head_is_detected(
    desk: Desk, held: Meeting, recorded: Recorded
) -> None:
    upper = PrivateKey.generate()

    async def countersign(seq: int, head: str) -> None:
        before, at = len(held.entries), "2026-12-03T14:00:00.000Z"
        signature = upper.sign(countersignature(SESSION, seq, head, from_text(at)))
        held.append(
            [log_events.HeadWitnessed(seq, head, at, upper.key_id, signature)], log_events.UPPER
        )
        news = held.entries[before:]
        await desk.services.database.write(events.append, SESSION, news, "closed", NOW, NOW)

    def add_committee(conn: Any) -> None:
        spki = to_base64url(upper.public.spki)
        common = {"id": "upper", "kind": "committee", "enrolled_at": NOW, "confirmed_at": NOW}
        conn.execute(peer.insert().values(key_id=upper.key_id, spki=spki, **common))

    await desk.services.database.write(add_committee)
    await countersign(20, held.entries[19].hash)
    outcome = await verdict(desk)
    assert outcome.intact
    assert not any("cấp trên" in c["sentence"] for c in outcome.checks if c["level"] != "ok")
    await countersign(21, held.entries[18].hash)
    assert any("Cấp trên xác nhận một nhật ký khác" in sentence for sentence in await broken(desk))


async def test_a_session_without_a_log_has_no_verdict(desk: Desk) -> None:
    with pytest.raises(NotFound):
        await verdict(desk)
