"""Tests that an export with missing or malformed parts is never reported intact."""

import hashlib
import json
from pathlib import Path
from typing import Any

import pytest

from server.session.log.chain import Entry
from server.verify.command import main, verify
from tests.server.verify.tampering import altered, broken, lay, put, rows, whole
from tests.support.evidence import forged
from voting.signing import canonical_bytes, statement_hash


@pytest.fixture
def evidence(tmp_path: Path) -> Path:
    return lay(tmp_path, whole()[0])


@pytest.mark.parametrize("content", [b"null", b"[]", b"0", b'""', b"{}", b'{"head":null}'])
def test_rewritten_log_with_empty_export_json_fails_verification(tmp_path: Path, content: bytes):
    """A forger without the key cannot sign the log's head, and leaves the signature out."""
    path = altered(tmp_path)
    (path / "export.json").write_bytes(content)
    assert broken(path)[0].startswith("Tệp export.json không đúng mẫu")


@pytest.mark.parametrize(
    ("name", "at", "value"),
    [
        ("export.json", ("head", "seq"), "12"),
        ("export.json", ("session",), None),
        ("keys.json", ("committees",), None),
        ("keys.json", ("committees", 0), "key"),
        ("keys.json", ("installation",), []),
        ("keys.json", ("recorder",), 0),
    ],
)
def test_export_field_of_wrong_type_is_reported_by_path(
    evidence: Path, name: str, at: tuple[str | int, ...], value: object
) -> None:
    path = evidence / name
    whole_file: Any = json.loads(path.read_bytes())
    part = whole_file
    for step in at[:-1]:
        part = part[step]
    part[at[-1]] = value
    path.write_bytes(canonical_bytes(whole_file))
    where = ".".join(str(step + 1 if isinstance(step, int) else step) for step in at)
    assert broken(evidence) == [f"Tệp {name} không đúng mẫu ở phần “{where}”."]


def test_wrong_session_id_fails_verification_and_unknown_format_is_unchecked(
    evidence: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = evidence / "export.json"
    about = json.loads(path.read_bytes())
    path.write_bytes(canonical_bytes(about | {"session": "s2"}))
    assert broken(evidence) == [
        "Tệp export.json là của buổi họp khác, không phải buổi họp trong nhật ký."
    ]
    path.write_bytes(canonical_bytes(about | {"format": "chibo-export/9"}))
    assert main([str(evidence)]) == 2
    output = capsys.readouterr().out
    assert "Bản xuất theo mẫu “chibo-export/9”" in output
    assert "Kết luận: có phần chưa kiểm được; không thấy chỗ sai." in output


def test_head_signature_is_checked_even_if_first_entry_is_erased(tmp_path: Path) -> None:
    """The first entry is the one that names the signing key."""
    path = altered(tmp_path)
    about = json.loads((path / "export.json").read_bytes())
    log = rows(path)
    log[0]["salt"] = log[0]["body"] = ""
    put(path, log)
    assert broken(path) == []
    about["head"]["time"] = "2026-12-03T00:00:00.000Z"
    (path / "export.json").write_bytes(canonical_bytes(about))
    assert broken(path) == ["Chữ ký của máy chủ trên dòng cuối của nhật ký không đúng."]


def test_entry_with_null_data_is_malformed_not_erased(evidence: Path) -> None:
    log = rows(evidence)
    last = log[-1]
    last["body"] = '{"command":null,"data":null}'
    salted = bytes.fromhex(last["salt"]) + last["body"].encode()
    last["payload_hash"] = hashlib.sha256(salted).hexdigest()
    header = {k: v for k, v in last.items() if k not in ("hash", "salt", "body")}
    last["hash"] = statement_hash(header)
    put(evidence, log)
    assert broken(evidence)[0] == f"Nhật ký bị sửa tại dòng {len(log)}: nội dung không đúng mẫu."


def test_report_missing_from_export_is_reported_unchecked(evidence: Path) -> None:
    (evidence / "report.zip").unlink()
    left = [finding.sentence for finding in verify(evidence).found if finding.level == "unchecked"]
    assert left == ["Bản xuất không kèm báo cáo đã niêm phong mà nhật ký có nêu."]


def test_entry_naming_person_outside_roster_is_detected(tmp_path: Path) -> None:
    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "connected" and data["person"] == "p05":
            data["person"] = "p77"
        return True

    path = lay(tmp_path, forged(whole()[0], change))
    assert any("nêu người không có trong danh sách" in fault for fault in broken(path))
