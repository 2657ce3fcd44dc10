"""Checking the reason that a log gives for a returned report against the committee's own."""

from datetime import datetime

import pytest

from server.base.times import from_text
from server.documents.reports.bundle import log_as_jsonl
from server.federation.protocol.statements import review
from server.oversight.verdict.returns import check_returned_reports
from server.session.log import events
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.support.meeting import meeting
from voting.signing import PrivateKey

AT = "2026-12-04T01:00:00.000Z"
TRUE = "Vì sao biên bản không ghi ý kiến phản đối?"
OURS = PrivateKey.generate()


@pytest.mark.parametrize(
    ("sha256", "note", "signed", "told"),
    [
        ("a" * 64, TRUE, "", ""),
        ("a" * 64, "Sai lỗi chính tả.", "", f"Ý kiến đúng: “{TRUE}”"),
        ("a" * 64, "Sai lỗi chính tả.", TRUE, f"Ý kiến đúng: “{TRUE}”"),
        ("b" * 64, TRUE, "", "chưa hề nhận"),
        # Returned twice before the cell had answered: the first note is ours too.
        ("a" * 64, "Thiếu phần giao việc.", "Thiếu phần giao việc.", ""),
    ],
)
def test_log_misquoting_committees_reason_for_returning_report_gives_finding(
    sha256: str, note: str, signed: str, told: str
) -> None:
    at: datetime = from_text(AT)
    signature = OURS.sign(review("s1", sha256, "returned", signed, at)) if signed else ""
    m = meeting()
    event = events.ReportReviewed(
        sha256, "returned", note, AT, OURS.key_id if signed else "", signature
    )
    m.append([event], events.UPPER)
    log = read_log(log_as_jsonl(m.entries).split(b"\n")[:-1], Findings())
    text = " ".join(
        row.sentence for row in check_returned_reports(log, {"a" * 64: TRUE}, [OURS.public])
    )
    assert (told in text) if told else not text
