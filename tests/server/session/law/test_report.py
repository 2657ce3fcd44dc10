"""What is logged about a session's report: numbers, receipt, review and corrections."""

from dataclasses import replace

import pytest

from server.session.law.report import (
    numbering_events,
    receipt_events,
    review_events,
    unanswered_parts,
)
from server.session.log import events
from tests.server.session.law.drafted import logged, offered
from tests.support.meeting import at_vote, refusal_code

NOTE = "[Điểm danh] Thiếu tên.\n[Biểu quyết] Sai số."
TIME = "2026-12-04T02:00:00.000Z"
SEALED = events.ReportSealed("first", (), "key", "")
RESEALED = replace(SEALED, sha256="second")
RETURNED = events.ReportReviewed("first", "returned", NOTE, TIME, "key", "")
RECEIVED = events.ReportReceived("Đảng ủy", "1", TIME, "first", "key", "")
NUMBERED = events.DocumentsNumbered(2026, (("minutes", 12),))


def ended(*later):
    m = at_vote().give("p01", "abandon", reason="Mất điện")
    m.append(later, events.SYSTEM)
    return m


@pytest.mark.parametrize(
    "later",
    [(), (replace(RETURNED, state="accepted"),), (RETURNED, RESEALED)],
    ids=["not reviewed", "accepted", "reissued"],
)
def test_only_a_returned_latest_report_can_be_corrected(later):
    m = ended(SEALED, *later)
    assert not offered(m, "p01", "correct-report")
    assert m.refused("p01", "correct-report", text="Đã sửa.").code == "report_not_returned"


def test_each_return_gets_one_correction_which_makes_the_next_version():
    m = ended()
    for version, report in ((2, "first"), (3, "second")):
        m.append([replace(SEALED, sha256=report), replace(RETURNED, sha256=report)], events.SYSTEM)
        assert logged(m, "p01", "correct-report", text="Đã sửa.") == [
            events.ReportCorrected(version, report, "Đã sửa.")
        ]
        assert m.refused("p01", "correct-report", text="Nữa.").code == "report_not_returned"


def test_correction_needs_words_and_by_section_an_answer_to_each_heading():
    m = ended(SEALED, RETURNED)
    assert m.refused("p01", "correct-report", text=" ").code == "text_missing"
    refusal = m.refused("p01", "correct-report", text="Đã sửa.", by_section=True)
    assert (refusal.code, refusal.params) == ("section_unanswered", {"section": "Điểm danh"})
    answer = "[Biểu quyết] Đã đếm lại.\n[Điểm danh] Đã thêm."
    assert logged(m, "p01", "correct-report", text=answer, by_section=True)


def test_heading_that_a_return_repeats_is_asked_once():
    assert unanswered_parts(f"{NOTE}\n{NOTE}", "[Điểm danh] \n[Biểu quyết] Xong.") == ["Điểm danh"]


def test_documents_are_numbered_once_between_the_end_and_the_seal():
    assert numbering_events(ended().state, NUMBERED) == [NUMBERED]
    assert numbering_events(ended(NUMBERED, SEALED).state, NUMBERED) == []
    for m in (at_vote(), ended(SEALED)):
        assert refusal_code(numbering_events, m.state, NUMBERED) == "not_for_others_to_note"


def test_each_report_has_one_receipt():
    assert receipt_events(ended(SEALED).state, RECEIVED) == [RECEIVED]
    state, second = ended(SEALED, RECEIVED, RESEALED).state, replace(RECEIVED, sha256="second")
    assert receipt_events(state, RECEIVED) == []
    assert receipt_events(state, second) == [second]


def test_review_is_logged_once_and_only_of_the_latest_report():
    assert review_events(ended(SEALED).state, RETURNED) == [RETURNED]
    state = ended(SEALED, RETURNED).state
    later = replace(RETURNED, reviewed_at="2026-12-05T02:00:00.000Z")
    assert review_events(state, RETURNED) == []
    assert review_events(state, later) == [later]
    reissued = ended(SEALED, RESEALED).state
    assert refusal_code(review_events, reissued, RETURNED) == "review_of_another_report"
