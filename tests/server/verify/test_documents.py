"""Tests validly sealed minutes and reports whose text differs from the log."""

from pathlib import Path

import pytest

from server.documents.reports.bundle import build_signed_report, pack_report, unpack_report
from server.session.log.events import ItemFinished, MinutesRead
from server.verify.command import verify
from tests.server.oversight.portal.resealing import resealed, reworded
from tests.server.verify.exports import SEAL
from tests.support.item_texts import at_text
from tests.support.meeting import Meeting, convened

HELD = "Biên bản và báo cáo có đủ kết luận, ý kiến, kết quả và họ tên như nhật ký ghi"


def begun() -> Meeting:
    m = Meeting(convened(official=5, seal=SEAL)).gather().open().roll_call().to_items()
    m.item("i1").give(
        "p01", "finish-item", item="i1", conclusion="Nhất trí.\n  Giao  tổ 1 & 2 <ba>"
    )
    return m.give("p02", "reserve-opinion", text="Xin bảo lưu ý kiến")


def closed() -> Meeting:
    m = begun().item("i2").voted(p01="approve", p02="approve", p03="approve")
    return m.give("p04", "leave").to_close()


def adjourned() -> Meeting:
    return (
        begun()
        .drop("p05")
        .give("p01", "adjourn", reason="Mất điện", until="2027-01-05T12:00:00.000Z")
    )


def abandoned() -> Meeting:
    m = Meeting(convened(official=5, seal=SEAL)).gather("p01", "p02", "p03").open()
    return m.give("p01", "abandon", reason="Không đủ người")


@pytest.mark.parametrize("session", [closed, adjourned, abandoned])
def test_documents_matching_log_pass_verification(session: object, tmp_path: Path) -> None:
    assert callable(session)
    path = tmp_path / "report.zip"
    path.write_bytes(
        pack_report(build_signed_report("s1", session().entries, SEAL), SEAL.public.spki)
    )
    findings = verify(path)
    assert findings.first_break is None
    assert any(finding.sentence.startswith(HELD) for finding in findings.found)


@pytest.mark.parametrize("ending", [".json", ".html"])
def test_resealed_report_with_altered_conclusion_is_detected(tmp_path: Path, ending: str) -> None:
    m = closed()
    package = build_signed_report("s1", m.entries, SEAL)
    forgery = resealed(package, reworded(ending)(package.files), SEAL)
    path = tmp_path / "report.zip"
    path.write_bytes(pack_report(forgery, SEAL.public.spki))
    assert unpack_report(path.read_bytes()).files != package.files
    line = next(entry.seq for entry in m.entries if entry.type == ItemFinished.TYPE)
    fault = verify(path).first_break
    assert fault is not None
    assert f"không có kết luận ghi ở dòng {line} của nhật ký: “Nhất trí." in fault.sentence


@pytest.mark.parametrize(("printed", "is_intact"), [("18 ha", True), ("28 ha", False)])
def test_changed_presentation_is_detected(tmp_path: Path, printed: str, is_intact: bool) -> None:
    m = at_text(seal=SEAL).give("p03", "present-text", item="i1", person="p04")
    line = m.state.seq
    package = build_signed_report("s1", m.give("p01", "abandon", reason="Mưa").entries, SEAL)
    page = package.files["minutes.html"].replace(b"18 ha", printed.encode())
    forgery = resealed(package, package.files | {"minutes.html": page}, SEAL)
    path = tmp_path / "report.zip"
    path.write_bytes(pack_report(forgery, SEAL.public.spki))
    fault = verify(path).first_break
    assert (fault is None) == is_intact
    assert is_intact or f"không có nội dung trình bày ghi ở dòng {line} " in fault.sentence


def test_minutes_differing_from_agreed_text_are_detected(tmp_path: Path) -> None:
    m = closed()
    package = build_signed_report("s1", m.entries, SEAL)
    agreed = "hội nghị nhất trí chương trình".encode()
    page = package.files["minutes.html"]
    assert agreed in page
    other = page.replace(agreed, "hội nghị nghe chương trình".encode())
    files = package.files | {"minutes.html": other}
    path = tmp_path / "report.zip"
    path.write_bytes(pack_report(resealed(package, files, SEAL), SEAL.public.spki))
    fault = verify(path).first_break
    assert fault is not None
    line = next(entry.seq for entry in m.entries if entry.type == MinutesRead.TYPE)
    assert f"Biên bản không có đoạn đã đọc ghi ở dòng {line} của nhật ký" in fault.sentence
