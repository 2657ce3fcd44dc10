"""A recording replaced, cut or added to: by somebody without any key, and by the operator."""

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
    """Other records, their chain computed again."""
    made, prev = [], "0" * 64
    for n, record in enumerate(change([json.loads(one) for one in path.read_bytes().splitlines()])):
        line = json.dumps(record | {"seq": n, "prev": prev}).encode()
        prev = sha256(line).hexdigest()
        made.append(line + b"\n")
    path.write_bytes(b"".join(made))


def with_false_voice(records: list[Record]) -> list[Record]:
    digest = sha256(FALSE).hexdigest()
    return [one | {"sha256": digest} if one.get("file") == VOICE else one for one in records]


def replaced(evidence: Path) -> None:
    (evidence / "recording" / VOICE).write_bytes(FALSE)
    anew(evidence / MANIFEST, with_false_voice)


def emptied(evidence: Path) -> None:
    """As if the content of the recorder's lines had been destroyed."""
    log = rows(evidence)
    for row in log:
        if row["type"] in ("checkpointed", "recording-finished"):
            row["salt"] = row["body"] = ""
    put(evidence, log)


def test_the_recorders_lines_emptied(evidence: Path) -> None:
    emptied(evidence)
    replaced(evidence)
    signed = "Bản ghi không có đoạn mà máy ghi đã ký trong báo cáo thứ 1"
    assert broken(evidence)[0].startswith(signed)
    (evidence / "statements.jsonl").write_bytes(b"")
    assert broken(evidence) == []
    (left,) = [one.sentence for one in verify(evidence).found if one.level == "unchecked"]
    lines = f"{line_of('checkpointed')}, {line_of('recording-finished')}"
    assert left == (
        f"2 tệp cuối của bản ghi chưa được máy ghi báo vào nhật ký. Nội dung dòng {lines} của "
        "nhật ký đã hủy."
    )


def test_what_is_put_after_the_recorders_last_record(evidence: Path) -> None:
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


def test_a_recorder_that_starts_again_adds_nothing(evidence: Path) -> None:
    anew(evidence / MANIFEST, lambda records: [*records, {"type": "resume"}, {"type": "end"}])
    assert verify(evidence).intact


def test_files_without_their_manifest(evidence: Path) -> None:
    (evidence / MANIFEST).unlink()
    assert broken(evidence) == ["Có tệp bản ghi mà không có bản kê của máy ghi."]
    for name in (1, 2):
        (evidence / f"recording/segments/{name}.webm").unlink()
    assert broken(evidence) == []
    assert not verify(evidence).intact


@pytest.mark.parametrize("name", ["Segments/2.webm", "segments/2.WEBM", "segments/3.webm"])
def test_files_that_the_manifest_does_not_list(evidence: Path, name: str) -> None:
    path = evidence / "recording" / name
    path.parent.mkdir(exist_ok=True)
    path.write_bytes(FALSE)
    assert broken(evidence) == [f"Tệp recording/{name} không có trong bản kê của máy ghi."]


def test_a_file_that_takes_the_place_of_another_when_unpacked(evidence: Path) -> None:
    (evidence / "Log.jsonl").write_bytes(b"")
    assert broken(evidence) == ["Tệp Log.jsonl sẽ đè lên tệp đã kiểm khi giải nén."]


def test_the_log_against_the_recorders_own_statement(tmp_path: Path) -> None:
    """The operator has the log name a recording that the recorder never signed."""
    line = line_of("checkpointed")

    def change(old: Entry, data: Record) -> bool:
        if old.seq == line:
            data["manifest_seq"] = 2
        return old.type not in ("head-witnessed", "report-sealed", "report-received")

    path = lay(tmp_path, forged(whole()[0], change))
    told = f"Dòng {line} của nhật ký ghi khác với báo cáo mà máy ghi đã ký."
    assert told in broken(path)


def test_a_log_that_ends_before_the_recorder_has_finished(tmp_path: Path) -> None:
    log = [one for one in whole()[0] if one.type != "recording-finished"]
    assert verify(lay(tmp_path, log)).intact
    anew(tmp_path / MANIFEST, lambda records: [*records, records[1] | {"file": "segments/3.webm"}])
    (tmp_path / "recording/segments/3.webm").write_bytes(b"media 1")
    assert broken(tmp_path) == []
    left = [one.sentence for one in verify(tmp_path).found if one.level == "unchecked"]
    assert left == ["1 tệp cuối của bản ghi chưa được máy ghi báo vào nhật ký."]
