"""Tests forgeries that keep every hash valid, which the verifier must still detect."""

import io
import zipfile
from pathlib import Path
from typing import Any

import pytest

from server.base.keys import fingerprint
from server.session.log.chain import Entry
from server.session.log.events import CheckedIn
from server.verify.command import main, verify
from tests.server.verify.exports import COMMITTEE, SEAL
from tests.server.verify.tampering import altered, broken, lay, whole
from tests.support.evidence import faults, forged
from tests.support.meeting import at_vote


def test_ballot_signature_cannot_be_reused_as_check_in() -> None:
    m = at_vote(seal=SEAL).open_vote()
    cast = m.ballot("p04", "approve", counter=7)
    m.give("p04", "cast-ballot", **cast).give("p04", "leave")
    m.append(
        [CheckedIn("p04", "remote", "device", cast["ballot"], cast["signature"])], "p04"
    )  # the law would have refused it
    (fault,) = faults(m.entries)
    assert fault == f"Điểm danh ở dòng {m.state.seq}: chữ ký trên một việc khác."


def test_unsigned_log_is_not_reported_intact(tmp_path: Path, capsys: pytest.CaptureFixture[str]):
    path = altered(tmp_path)
    assert "Chữ ký" not in "".join(broken(path))  # signed anew, to show that all else holds
    (path / "export.json").unlink()
    unsigned = ["Bản xuất không có chữ ký đọc được của máy chủ trên dòng cuối của nhật ký."]
    assert broken(path) == unsigned
    (path / "report.zip").write_bytes(whole()[1])
    (path / "signature.json").write_bytes(b"{}")
    assert unsigned[0] in broken(path)
    (tmp_path / "other").mkdir()
    alone = tmp_path / "other/log.jsonl"
    alone.write_bytes((path / "log.jsonl").read_bytes())
    capsys.readouterr()
    assert main([str(alone)]) == 0
    output = capsys.readouterr().out
    assert "Kết luận: nguyên vẹn." not in output
    assert "Kết luận: nhật ký tự khớp, nhưng không kèm chữ ký nào trên dòng cuối." in output


def test_missing_keys_for_countersignatures_fail_verification(tmp_path: Path) -> None:
    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "head-witnessed":
            data["signature"] = data["signature"][::-1]
        return True

    path = lay(tmp_path, forged(whole()[0], change))
    (path / "keys.json").unlink()
    assert "Bản xuất thiếu khóa (keys.json)" in broken(path)[0]


def test_verifier_prints_fingerprint_of_countersigning_key(tmp_path: Path) -> None:
    """Without it, an operator could countersign with a key of their own unnoticed."""
    print_of_key = fingerprint(COMMITTEE.public.spki)
    texts = [finding.sentence for finding in verify(lay(tmp_path, whole()[0])).found]
    (witnessed,) = [text for text in texts if text.startswith("Cấp trên đã ký xác nhận")]
    assert f"Mã đối chiếu: {print_of_key}." in witnessed


@pytest.mark.filterwarnings("ignore:Duplicate name")
@pytest.mark.parametrize("name", ["minutes.pdf", "manifest.json"])
def test_duplicate_file_name_in_zip_is_detected(tmp_path: Path, name: str) -> None:
    """Zip programs differ in which of two files with the same name they open."""
    path = lay(tmp_path, whole()[0])
    genuine = zipfile.ZipFile(io.BytesIO(whole()[1]))
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as target:
        target.writestr(name, b"%PDF another")
        for entry in genuine.namelist():
            target.writestr(entry, genuine.read(entry))
    (path / "report.zip").write_bytes(buffer.getvalue())
    assert broken(path) == [f"Có hai tệp cùng tên {name}."]


def test_zip_bomb_is_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = tmp_path / "export.zip"
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as target:
        target.writestr("log.jsonl", bytes(4 * 1024 * 1024))
    assert path.stat().st_size < 10_000
    monkeypatch.setattr("server.verify.source.MAX_READ_BYTES", 1024 * 1024)
    assert broken(path) == ["Tệp log.jsonl lớn bất thường."]


def test_extra_file_in_export_is_noted_as_not_checked(tmp_path: Path) -> None:
    path = lay(tmp_path, whole()[0])
    (path / "minutes.pdf").write_bytes(b"%PDF another")
    notes = [finding.sentence for finding in verify(path).found if finding.level == "note"]
    assert "Tệp minutes.pdf không thuộc bản xuất nên không được kiểm." in notes
