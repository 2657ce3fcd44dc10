"""Tests that the independent verifier passes clean evidence and detects each alteration."""

import json
from pathlib import Path
from typing import Any

import pytest

from server.base.times import to_text
from server.session.log import events
from server.session.log.chain import Entry
from server.verify.command import main, verify
from tests.server.verify.exports import COMMITTEE, SEAL, written
from tests.support.evidence import forged, lines
from tests.support.meeting import Meeting, at_vote, convened
from voting.signing import PrivateKey, canonical_bytes, statement_hash, to_base64url


def held() -> Meeting:
    """Plays a whole countersigned session with a changed ballot, a hand and a disconnection."""
    m = Meeting(convened(official=6, seal=SEAL)).gather("p01", "p02", "p03", "p04").open()
    m.give("p01", "start-roll-call")
    for person in ("p01", "p02", "p03", "p04"):
        m.check_in(person)
    m.give("p03", "mark-in-room", person="p05")
    m.give("p03", "mark-absent", person="p06", with_reason=True, reason="Ốm")
    m.give("p01", "finish-roll-call").to_items().to_vote().open_vote()
    for person, choice in (("p01", "approve"), ("p02", "approve"), ("p03", "disapprove")):
        m.cast(person, choice)
    m.cast("p03", "approve").drop("p04").connect("p04").cast("p04", "abstain")
    m.give("p03", "enter-hand", motion="m1", person="p05", choice="approve")
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    m.to_close()
    witnessed = {
        "purpose": "countersignature",
        "session": "s1",
        "seq": m.state.seq,
        "head": m.state.head,
        "received_at": to_text(m.now),
    }
    received = {
        "purpose": "report-receipt",
        "session": "s1",
        "sha256": "a" * 64,
        "number": "7",
        "committee": "Đảng ủy xã Thử",
        "received_at": to_text(m.now),
    }
    m.append(
        [
            events.HeadWitnessed(
                m.state.seq,
                m.state.head,
                to_text(m.now),
                COMMITTEE.key_id,
                COMMITTEE.sign(witnessed),
            ),
            events.ReportReceived(
                "Đảng ủy xã Thử",
                "7",
                to_text(m.now),
                "a" * 64,
                COMMITTEE.key_id,
                COMMITTEE.sign(received),
            ),
        ],
        events.UPPER,
    )
    return m


@pytest.fixture(scope="module")
def entries() -> list[Entry]:
    return held().entries


@pytest.fixture
def evidence(tmp_path: Path, entries: list[Entry]) -> Path:
    return written(tmp_path, entries)


def first_break(path: Path) -> str:
    finding = verify(path).first_break
    return finding.sentence if finding else ""


def test_clean_evidence_passes_and_each_check_is_printed(
    evidence: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main([str(evidence)]) == 0
    output = capsys.readouterr().out
    assert "Kết luận: nguyên vẹn." in output
    assert "5 phiếu có chữ ký đúng; 1 kết quả kiểm lại khớp." in output
    assert "Cấp trên đã ký xác nhận 1 lần" in output
    assert "Cấp trên đã ký nhận báo cáo số 7." in output
    assert "2 tệp bản ghi nguyên vẹn." in output
    assert "SAI" not in output


def test_flipped_bit_anywhere_in_log_is_detected(evidence: Path) -> None:
    log = evidence / "log.jsonl"
    whole = log.read_bytes()
    for position in range(20, len(whole), len(whole) // 60):
        changed = bytearray(whole)
        changed[position] ^= 1
        log.write_bytes(bytes(changed))
        assert not verify(evidence).intact, position


@pytest.mark.parametrize("name", ["body", "salt", "hash", "type"])
def test_flipped_bit_in_log_field_name_is_detected(evidence: Path, name: str) -> None:
    log = evidence / "log.jsonl"
    whole = log.read_bytes()
    at = whole.index(f'"{name}":'.encode()) + 1
    for position in range(at, at + len(name)):
        changed = bytearray(whole)
        changed[position] ^= 1
        log.write_bytes(bytes(changed))
        assert not verify(evidence).intact, position


def test_altered_log_text_is_reported_with_line_number(evidence: Path) -> None:
    log = evidence / "log.jsonl"
    log.write_bytes(log.read_bytes().replace("Đã thông qua".encode(), "Đã thông quá".encode(), 1))
    assert first_break(evidence).startswith("Nhật ký bị sửa tại dòng ")
    assert "nội dung không khớp với mã của nó" in first_break(evidence)


@pytest.mark.parametrize("gone", [5, 20, -1])
def test_missing_log_entry_is_detected(evidence: Path, entries: list[Entry], gone: int) -> None:
    kept = [x for x in entries if x is not entries[gone]]
    (evidence / "log.jsonl").write_bytes(lines(kept))
    assert not verify(evidence).intact


def test_altered_recording_file_is_reported_by_name(evidence: Path) -> None:
    (evidence / "recording/segments/2.webm").write_bytes(b"other media")
    assert first_break(evidence) == "Tệp bản ghi segments/2.webm bị sửa."


def test_altered_recording_manifest_is_detected(evidence: Path) -> None:
    manifest = evidence / "recording/manifest.jsonl"
    manifest.write_bytes(manifest.read_bytes().replace(b"1.webm", b"9.webm"))
    assert first_break(evidence) == "Bản kê bản ghi bị sửa tại dòng 3."


def test_altered_recorder_statement_is_detected(evidence: Path) -> None:
    statements = evidence / "statements.jsonl"
    statements.write_bytes(statements.read_bytes().replace(b"recording", b"stopped__"))
    assert "máy ghi có chữ ký không đúng" in first_break(evidence)


def test_changed_ballot_is_detected_despite_recomputed_chain(tmp_path: Path, entries: list[Entry]):
    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "ballot-cast" and data["ballot"]["choice"] == "abstain":
            data["ballot"]["choice"] = "approve"
            data["hash"] = statement_hash(data["ballot"])
        return True

    forgery = forged(entries, change)
    assert "Chữ ký" in first_break(written(tmp_path, forgery))


def test_falsified_vote_result_is_detected(tmp_path: Path, entries: list[Entry]) -> None:
    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "vote-announced":
            data["approve"] += 1
            data["not_voted"] -= 1
        return True

    # The ballots before it stay as they were, so they still name heads of this very log.
    forgery = forged(entries, change)
    assert "Kết quả công bố ở dòng" in first_break(written(tmp_path, forgery))


def test_dropping_ballot_referenced_by_later_ballot_is_detected(
    tmp_path: Path, entries: list[Entry]
) -> None:
    def change(old: Entry, data: dict[str, Any]) -> bool:
        return not (old.type == "ballot-cast" and data["ballot"]["choice"] == "disapprove")

    assert not verify(written(tmp_path, forged(entries, change))).intact


def test_verifier_detects_altered_log_entry_through_head_signed_in_later_ballot(
    tmp_path: Path, entries: list[Entry]
) -> None:
    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "marked-absent":
            data["reason"] = "Không rõ"
        return True

    texts = [f.sentence for f in verify(written(tmp_path, forged(entries, change))).found]
    assert any("Nhật ký buổi họp không khớp với bản lưu trên máy" in text for text in texts)


def test_false_attendance_count_at_close_is_detected(tmp_path: Path, entries: list[Entry]) -> None:
    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "closed":
            data["attended"] += 1
        return True

    assert "ghi có mặt 6; tính lại từ nhật ký là 5" in first_break(
        written(tmp_path, forged(entries, change))
    )


def test_result_announced_during_recorder_outage_is_detected(tmp_path: Path) -> None:
    m = at_vote(seal=SEAL).open_vote().cast("p01", "approve").recorder_stops()
    m.give("p01", "close-vote", motion="m1")
    result = events.VoteAnnounced("m1", 1, 0, 0, 4, 5, 3, False, "1/5, cần 3: không thông qua")
    m.append([result], "p01")  # the law would have refused it
    assert "khi máy ghi đang dừng" in first_break(written(tmp_path, m.entries))


def test_forged_report_receipt_is_detected(tmp_path: Path, entries: list[Entry]) -> None:
    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "report-received":
            data["number"] = "8"
        return True

    assert "Chữ ký của cấp trên" in first_break(written(tmp_path, forged(entries, change)))


def test_log_head_signed_by_wrong_key_is_detected(evidence: Path) -> None:
    export = json.loads((evidence / "export.json").read_bytes())
    export["head"]["signature"] = PrivateKey.generate().sign({"x": 1})
    (evidence / "export.json").write_bytes(canonical_bytes(export))
    assert "Chữ ký của máy chủ" in first_break(evidence)


def test_verifier_says_countersigning_key_is_missing_from_export(evidence: Path) -> None:
    keys = json.loads((evidence / "keys.json").read_bytes())
    other = PrivateKey.generate()
    keys["committees"][0] = {"spki": to_base64url(other.public.spki)}
    (evidence / "keys.json").write_bytes(canonical_bytes(keys))
    texts = [str(f) for f in verify(evidence).found]
    assert any("không có khóa trong bản xuất" in text for text in texts)


def test_erased_content_is_reported_as_erased_not_altered(evidence: Path, entries: list[Entry]):
    rows = [json.loads(line) for line in (evidence / "log.jsonl").read_bytes().splitlines()]
    for row in rows:
        if row["type"] == "vouched" or row["type"] == "item-finished":
            row["salt"] = row["body"] = ""
    data = b"".join(canonical_bytes(row) + b"\n" for row in rows)
    (evidence / "log.jsonl").write_bytes(data)
    findings = verify(evidence)
    assert findings.intact
    assert any("đã hủy nội dung" in f.sentence for f in findings.found)


def erase(evidence: Path, kind: str) -> list[int]:
    """Erases the content of all log entries of that kind and returns their sequence numbers."""
    rows = [json.loads(line) for line in (evidence / "log.jsonl").read_bytes().splitlines()]
    gone = [row for row in rows if row["type"] == kind]
    for row in gone:
        row["salt"] = row["body"] = ""
    (evidence / "log.jsonl").write_bytes(b"".join(canonical_bytes(row) + b"\n" for row in rows))
    return [row["seq"] for row in gone]


@pytest.mark.parametrize("kind", ["ballot-cast", "checked-in", "vote-opened", "closed", "left"])
def test_checks_needing_erased_entries_are_reported_erased_not_broken(
    evidence: Path, kind: str, capsys: pytest.CaptureFixture[str]
) -> None:
    gone = erase(evidence, kind)
    findings = verify(evidence)
    assert findings.first_break is None, findings.found
    assert findings.intact == (not gone)
    assert main([str(evidence)]) == (2 if gone else 0)
    if gone:
        told = f"[ĐÃ HỦY] Nội dung dòng {', '.join(map(str, gone))} đã hủy"
        assert told in capsys.readouterr().out


def test_forgery_before_erased_entry_is_still_detected(tmp_path: Path, entries: list[Entry]):
    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "roll-call-finished":
            data["present"] = 99
        return True

    path = written(tmp_path, forged(entries, change))
    assert erase(path, "ballot-cast")
    assert "99" in first_break(path)


@pytest.mark.parametrize("content", [b"", b"{}\n", b"[]\n", b"\xff\xfe\n", b'{"seq":1}\n'])
def test_garbage_log_fails_verification_without_exception(tmp_path: Path, content: bytes) -> None:
    (tmp_path / "log.jsonl").write_bytes(content)
    assert main([str(tmp_path / "log.jsonl")]) == 1


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("decision.json", b'{"record": {"purpose": "report-decision"}}\n'),
        ("index.json", b'{\n  "format": "chibo-report-folder/1"\n}\n'),
        ("film.mp4", b"\0\0\0 ftypisom\xff"),
    ],
)
def test_file_of_another_kind_is_not_called_altered(tmp_path: Path, name, content, capsys) -> None:
    (tmp_path / name).write_bytes(content)
    path = tmp_path if name == "index.json" else tmp_path / name
    assert main([str(path), "--language", "en"]) == 2
    assert "does not check files of this kind" in capsys.readouterr().out


@pytest.mark.parametrize("index", [b"{}", b"[]", b"\xff", b'{"format": "other/1"}'])
def test_foreign_index_does_not_excuse_a_missing_log(evidence: Path, index: bytes) -> None:
    (evidence / "log.jsonl").unlink()
    (evidence / "index.json").write_bytes(index)
    assert main([str(evidence)]) == 1


def test_verifier_imports_nothing_from_rest_of_server_or_its_frameworks() -> None:
    import ast

    folder = Path(__file__).parents[3] / "server/verify"
    for file in folder.rglob("*.py"):
        for node in ast.walk(ast.parse(file.read_text("utf-8"))):
            if isinstance(node, ast.ImportFrom) and node.module:
                top = node.module.split(".")
                assert top[0] != "server" or top[:2] == ["server", "verify"], file
                assert top[0] not in ("recording", "signaling", "pydantic", "sqlalchemy"), file
