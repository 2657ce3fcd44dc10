"""Tests that replacing, truncating or extending a recording is detected."""

import json
from collections.abc import Callable, Sequence
from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest

from server.session.log.chain import Entry
from server.verify.command import verify
from tests.server.verify.tampering import broken, lay, line_of, put, rows, whole
from tests.support.evidence import forged

MANIFEST, VOICE = "recording/manifest.jsonl", "segments/2.webm"
FALSE = b"another voice"
Record = dict[str, Any]


@pytest.fixture
def evidence(tmp_path: Path) -> Path:
    return lay(tmp_path, whole()[0])


def anew(path: Path, change: Callable[[list[Record]], Sequence[Record]]) -> None:
    """Rewrites a recording manifest with changed records and a recomputed hash chain."""
    lines, prev = [], "0" * 64
    for n, record in enumerate(change([json.loads(row) for row in path.read_bytes().splitlines()])):
        line = json.dumps(record | {"seq": n, "prev": prev}).encode()
        prev = sha256(line).hexdigest()
        lines.append(line + b"\n")
    path.write_bytes(b"".join(lines))


def with_false_voice(records: list[Record]) -> list[Record]:
    digest = sha256(FALSE).hexdigest()
    return [row | {"sha256": digest} if row.get("file") == VOICE else row for row in records]


def replaced(evidence: Path) -> None:
    (evidence / "recording" / VOICE).write_bytes(FALSE)
    anew(evidence / MANIFEST, with_false_voice)


def emptied(evidence: Path) -> None:
    """Erases the content of the recorder's entries in the exported log."""
    log = rows(evidence)
    for row in log:
        if row["type"] in ("checkpointed", "recording-finished"):
            row["salt"] = row["body"] = ""
    put(evidence, log)


def test_erasing_recorders_log_entries_does_not_hide_replaced_audio(evidence: Path) -> None:
    emptied(evidence)
    replaced(evidence)
    signed = "Bản ghi không có đoạn mà máy ghi đã ký trong báo cáo thứ 1"
    assert broken(evidence)[0].startswith(signed)
    (evidence / "statements.jsonl").write_bytes(b"")
    assert broken(evidence) == []
    (left,) = [
        finding.sentence for finding in verify(evidence).found if finding.level == "unchecked"
    ]
    lines = f"{line_of('checkpointed')}, {line_of('recording-finished')}"
    assert left == (
        f"2 tệp cuối của bản ghi chưa được máy ghi báo vào nhật ký. Nội dung dòng {lines} của "
        "nhật ký đã hủy."
    )


def test_manifest_records_added_after_recording_finished_are_detected(evidence: Path) -> None:
    false = {"type": "segment", "sha256": sha256(FALSE).hexdigest()}
    path = evidence / MANIFEST
    true = path.read_bytes()
    (evidence / "recording/segments/9.webm").write_bytes(FALSE)
    anew(path, lambda records: [*records, false | {"file": "segments/9.webm"}])
    after = "Bản kê bản ghi bị viết thêm từ dòng 4, sau khi máy ghi đã báo xong."
    assert broken(evidence) == [after]
    (evidence / "recording/segments/9.webm").unlink()
    (evidence / "recording" / VOICE).write_bytes(FALSE)
    path.write_bytes(true)
    anew(path, lambda records: [*records, false | {"file": VOICE}])
    assert broken(evidence) == [f"Tệp bản ghi {VOICE} bị sửa.", after]


def test_recorder_restart_without_new_segments_stays_intact(evidence: Path) -> None:
    anew(evidence / MANIFEST, lambda records: [*records, {"type": "resume"}, {"type": "end"}])
    assert verify(evidence).intact


def test_recording_without_manifest_is_not_intact(evidence: Path) -> None:
    (evidence / MANIFEST).unlink()
    assert broken(evidence) == ["Có tệp bản ghi mà không có bản kê của máy ghi."]
    for name in (1, 2):
        (evidence / f"recording/segments/{name}.webm").unlink()
    assert broken(evidence) == []
    assert not verify(evidence).intact


@pytest.mark.parametrize("name", ["Segments/2.webm", "segments/2.WEBM", "segments/3.webm"])
def test_recording_file_not_listed_in_manifest_fails_verification(evidence: Path, name: str):
    path = evidence / "recording" / name
    path.parent.mkdir(exist_ok=True)
    path.write_bytes(FALSE)
    assert broken(evidence) == [f"Tệp recording/{name} không có trong bản kê của máy ghi."]


def test_file_name_differing_only_in_case_is_detected(evidence: Path) -> None:
    (evidence / "Log.jsonl").write_bytes(b"")
    assert broken(evidence) == ["Tệp Log.jsonl sẽ đè lên tệp đã kiểm khi giải nén."]


def test_log_contradicting_recorders_signed_statement_is_detected(tmp_path: Path) -> None:
    line = line_of("checkpointed")

    def change(old: Entry, data: Record) -> bool:
        if old.seq == line:
            data["manifest_seq"] = 2
        return old.type not in ("head-witnessed", "report-sealed", "report-received")

    path = lay(tmp_path, forged(whole()[0], change))
    expected = f"Dòng {line} của nhật ký ghi khác với báo cáo mà máy ghi đã ký."
    assert expected in broken(path)


def test_segments_after_last_logged_checkpoint_are_unchecked(tmp_path: Path) -> None:
    log = [entry for entry in whole()[0] if entry.type != "recording-finished"]
    assert verify(lay(tmp_path, log)).intact
    anew(tmp_path / MANIFEST, lambda records: [*records, records[1] | {"file": "segments/3.webm"}])
    (tmp_path / "recording/segments/3.webm").write_bytes(b"media 1")
    assert broken(tmp_path) == []
    left = [finding.sentence for finding in verify(tmp_path).found if finding.level == "unchecked"]
    assert left == ["1 tệp cuối của bản ghi chưa được máy ghi báo vào nhật ký."]
