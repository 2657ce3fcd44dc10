"""Tampers with each kind of evidence in an export and expects the verifier to detect it.

The forger has an operator's means: they can recompute the hash chain and sign with the
installation's key, but not with the keys of members, recorder or upper committee.
"""

import io
import json
import zipfile
from collections.abc import Callable
from pathlib import Path

import pytest

from server.documents.reports.bundle import pack_report, unpack_report
from server.session.log.chain import Entry
from tests.server.oversight.portal.resealing import resealed
from tests.server.verify.exports import SEAL
from tests.server.verify.tampering import Data, broken, lay, line_of, put, rows, whole
from tests.support.evidence import forged, lines
from voting.signing import PrivateKey, canonical_bytes, to_base64url


@pytest.fixture
def evidence(tmp_path: Path) -> Path:
    return lay(tmp_path, whole()[0])


def test_untouched_export_is_intact(evidence: Path) -> None:
    assert broken(evidence) == []


# ---- the file changed in place: the first line that does not hold is named


def payload(log: list[Data]) -> None:
    log[11]["body"] = log[11]["body"].replace("command", "Command")


def header(log: list[Data]) -> None:
    log[11]["actor"] = "p09"


def order(log: list[Data]) -> None:
    log[11], log[12] = log[12], log[11]


def missing(log: list[Data]) -> None:
    del log[11]


def inserted(log: list[Data]) -> None:
    log.insert(11, dict(log[10]))


@pytest.mark.parametrize("change", [payload, header, order, missing, inserted])
def test_tampered_log_entry_is_reported_by_line_number(
    evidence: Path, change: Callable[[list[Data]], None]
) -> None:
    log = rows(evidence)
    change(log)
    put(evidence, log)
    assert broken(evidence)[0].startswith("Nhật ký bị sửa tại dòng 12: ")


def test_truncated_log_is_detected(evidence: Path) -> None:
    put(evidence, rows(evidence)[:-1])
    count = len(whole()[0])
    assert f"không phải {count} dòng như máy chủ đã ký" in broken(evidence)[0]


# ---- the chain computed anew and signed by the installation: what others signed gives it away


def ballot(data: Data) -> None:
    data["signature"] = PrivateKey.generate().sign(data["ballot"])


def certificate(data: Data) -> None:
    data["spki"] = to_base64url(PrivateKey.generate().public.spki)


def other_owner(data: Data) -> None:
    data["person"] = "p05"


def countersignature(data: Data) -> None:
    data["received_at"] = "2026-12-03T00:00:00.000Z"


def receipt(data: Data) -> None:
    data["sha256"] = "b" * 64


def checkpoint(data: Data) -> None:
    data["hash"] = "c" * 64


def manifest_head(data: Data) -> None:
    data["manifest_head"] = "d" * 64


@pytest.mark.parametrize(
    ("kind", "change", "sentence"),
    [
        ("ballot-cast", ballot, "Phiếu ở dòng {line}: Chữ ký"),
        ("device-certified", certificate, "Chứng nhận khóa máy ở dòng {line} không khớp."),
        ("device-certified", other_owner, "Chứng nhận khóa máy ở dòng {line} không khớp."),
        ("head-witnessed", countersignature, "Chữ ký của cấp trên ở dòng {line} không đúng."),
        ("report-received", receipt, "Chữ ký của cấp trên ở dòng {line} không đúng."),
        ("checkpointed", checkpoint, "Báo cáo của máy ghi nêu ở dòng {line} của nhật ký không còn"),
        ("checkpointed", manifest_head, "mà nhật ký đã xác nhận ở dòng {line}"),
    ],
)
def test_verifier_detects_altered_device_committee_or_recorder_signed_entry(
    tmp_path: Path, kind: str, change: Callable[[Data], None], sentence: str
) -> None:
    first = line_of(kind)

    def changed(old: Entry, data: Data) -> bool:
        if old.seq == first:
            change(data)
        return True

    faults = broken(lay(tmp_path, forged(whole()[0], changed)))
    wanted = sentence.format(line=first)
    assert any(wanted in fault for fault in faults), faults


# ---- beside the log


def test_altered_or_missing_recording_segment_is_detected(evidence: Path) -> None:
    (evidence / "recording/segments/1.webm").write_bytes(b"another")
    assert broken(evidence) == ["Tệp bản ghi segments/1.webm bị sửa."]
    (evidence / "recording/segments/1.webm").unlink()
    assert broken(evidence) == ["Thiếu 1 tệp bản ghi mà bản kê có nêu: segments/1.webm."]


def test_altered_or_truncated_recording_manifest_is_detected(evidence: Path) -> None:
    path = evidence / "recording/manifest.jsonl"
    whole_file = path.read_bytes()
    path.write_bytes(whole_file.replace(b"segments/1", b"segments/7"))
    assert broken(evidence)[0] == "Bản kê bản ghi bị sửa tại dòng 3."
    path.write_bytes(b"".join(whole_file.splitlines(True)[:-1]))  # cut off, and still a chain
    told = f"mà nhật ký đã xác nhận ở dòng {line_of('checkpointed')}: bản kê bị sửa hoặc bị cắt"
    assert told in broken(evidence)[0]


def test_altered_recorder_statement_fails_signature_check(evidence: Path) -> None:
    path = evidence / "statements.jsonl"
    row = json.loads(path.read_bytes())
    path.write_bytes(canonical_bytes(row | {"body": row["body"].replace("ing", "ed")}) + b"\n")
    assert broken(evidence)[0] == "Báo cáo thứ 1 của máy ghi có chữ ký không đúng."


def repacked(name: str, data: bytes) -> bytes:
    buffer = io.BytesIO()
    source = zipfile.ZipFile(io.BytesIO(whole()[1]))
    with zipfile.ZipFile(buffer, "w") as target:
        for entry in source.namelist():
            target.writestr(entry, data if entry == name else source.read(entry))
    return buffer.getvalue()


def test_altered_or_resealed_report_is_detected(evidence: Path) -> None:
    path = evidence / "report.zip"
    path.write_bytes(repacked("minutes.pdf", b"%PDF another"))
    assert broken(evidence) == ["Tệp minutes.pdf của báo cáo bị sửa."]
    manifest = unpack_report(whole()[1]).manifest
    figures = manifest | {"counts": manifest["counts"] | {"attended": 1}}
    path.write_bytes(repacked("manifest.json", canonical_bytes(figures)))
    assert "Chữ ký niêm phong của báo cáo không đúng" in broken(evidence)[0]
    signature = {
        "key_id": SEAL.key_id,
        "spki": to_base64url(SEAL.public.spki),
        "signature": SEAL.sign(figures),
    }
    both = io.BytesIO()
    with zipfile.ZipFile(both, "w") as target:
        target.writestr("manifest.json", canonical_bytes(figures))
        target.writestr("signature.json", canonical_bytes(signature))
        for name, data in unpack_report(whole()[1]).files.items():
            target.writestr(name, data)
    path.write_bytes(both.getvalue())
    line = line_of("report-received")
    assert broken(evidence) == [f"Biên nhận ở dòng {line} là của một báo cáo khác."]


def test_changed_report_with_an_unlinked_key_stays_altered(evidence: Path) -> None:
    key = PrivateKey.generate()
    forgery = resealed(unpack_report(whole()[1]), {"minutes.pdf": b"%PDF another"}, key)
    (evidence / "report.zip").write_bytes(pack_report(forgery, key.public.spki))
    line = line_of("report-received")
    assert broken(evidence) == [f"Biên nhận ở dòng {line} là của một báo cáo khác."]
    log = rows(evidence)
    for row in log:
        if row["type"] in ("report-sealed", "report-received"):
            row |= {"salt": "", "body": ""}
    put(evidence, log)
    assert broken(evidence) == [
        "Báo cáo được niêm phong bằng khóa khác với khóa ghi khi triệu tập."
    ]


def test_export_with_an_unlinked_key_needs_that_keys_signature(evidence: Path) -> None:
    path = evidence / "keys.json"
    keys = json.loads(path.read_bytes())
    keys["installation"]["spki"] = to_base64url(PrivateKey.generate().public.spki)
    path.write_bytes(canonical_bytes(keys))
    assert broken(evidence) == ["Chữ ký của máy chủ trên dòng cuối của nhật ký không đúng."]


def test_altered_log_head_fails_signature_check(evidence: Path) -> None:
    path = evidence / "export.json"
    export = json.loads(path.read_bytes())
    export["head"]["time"] = "2026-12-03T00:00:00.000Z"
    path.write_bytes(canonical_bytes(export))
    assert broken(evidence) == ["Chữ ký của máy chủ trên dòng cuối của nhật ký không đúng."]


def test_exported_log_file_equals_serialised_entries(evidence: Path) -> None:
    assert (evidence / "log.jsonl").read_bytes() == lines(whole()[0])
