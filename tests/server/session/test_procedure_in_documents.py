"""Tests that minutes and report state the facts needed to judge a session's procedure."""

from dataclasses import replace

import pytest

from server.session.minutes.document import Table
from server.session.minutes.minutes import minutes_document, report_document
from tests.server.session.written import facts_of, minutes_and_report, words
from tests.support.meeting import Meeting, at_vote, meeting

THREE_OF_FIVE = {"p01": "approve", "p02": "approve", "p03": "approve"}


def repeated_and_passed(m: Meeting) -> Meeting:
    m.give("p01", "void-vote", motion="m1", reason="Lỗi đường truyền")
    m.give("p01", "repeat-vote", motion="m1")
    again = m.state.motions["m1"].repeated_by
    if m.state.motions[again].opened_at is None:
        m.open_vote(again)
    for person in THREE_OF_FIVE:
        m.cast(person, "approve", again)
    m.give("p01", "close-vote", motion=again, despite_disconnected=True)
    return m.give("p01", "announce", motion=again).to_close()


def test_documents_keep_counts_of_failed_vote_that_was_voided() -> None:
    m = at_vote().open_vote().cast("p01", "approve").cast("p02", "approve")
    for person in ("p03", "p04", "p05"):
        m.cast(person, "disapprove")
    m.give("p01", "close-vote", motion="m1")
    for text in minutes_and_report(repeated_and_passed(m)):
        assert "đã biểu quyết xong trước khi hủy: tán thành 2/5 (cần ít nhất 3)" in text
        assert "không tán thành 3" in text


def test_documents_say_vote_was_voided_before_it_ended() -> None:
    for text in minutes_and_report(
        repeated_and_passed(at_vote().open_vote().cast("p04", "disapprove"))
    ):
        assert "chưa kết thúc; đã có: tán thành 0/5 (cần ít nhất 3), không tán thành 1" in text


def test_documents_omit_counts_of_vote_voided_before_any_ballot() -> None:
    for text in minutes_and_report(repeated_and_passed(at_vote().open_vote())):
        assert "đã hủy, lý do (lời chủ trì): “Lỗi đường truyền" in text
        assert "không tán thành 0, không có ý kiến 0." not in text


@pytest.mark.usefixtures("wording_3")
def test_documents_list_removed_member_as_absent_from_vote() -> None:
    m = at_vote().give("p01", "remove", person="p05", reason="Gây mất trật tự")
    minutes, report = minutes_and_report(m.voted(**THREE_OF_FIVE).to_close())
    for text in (minutes, report):
        assert "Chủ trì mời đồng chí Đảng viên 05 rời phòng họp" in text
        assert "Gây mất trật tự" in text
    assert "không biểu quyết 2 (trong đó 1 vắng lúc biểu quyết);" in minutes
    table = next(block for block in report_document(facts_of(m)).blocks if isinstance(block, Table))
    assert table.rows[0][table.head.index("Không biểu quyết")] == "2 (trong đó 1 vắng)"


@pytest.mark.usefixtures("wording_3")
def test_the_report_states_permit_eligibility_notice_and_quorum() -> None:
    m = meeting().gather().open().roll_call().to_items().to_vote()
    facts = facts_of(m.voted(**THREE_OF_FIVE).to_close())
    for text in minutes_and_report(m):
        assert f"theo văn bản số {facts.authorisation.number}" in text
        assert facts.eligibility.rstrip(".") in text
        assert "Triệu tập lúc" in text
        assert "có mặt 5/5 đảng viên có quyền biểu quyết" in text


@pytest.mark.usefixtures("wording_3")
def test_report_claims_recording_only_if_segments_exist() -> None:
    facts = facts_of(at_vote().voted(**THREE_OF_FIVE).to_close())

    def report(segments: int) -> str:
        recording = replace(facts.recording, checkpoints=2, segments=segments)
        return words(report_document(replace(facts, recording=recording)))

    assert "được ghi âm, ghi hình" in report(3)
    assert "được ghi âm, ghi hình" not in report(0)
    assert "chưa lưu được đoạn" in report(0)


@pytest.mark.usefixtures("wording_3")
def test_minutes_last_paragraph_has_closing_time_and_hash() -> None:
    facts = facts_of(at_vote().voted(**THREE_OF_FIVE).to_close())
    last = words(minutes_document(facts)).splitlines()[-1]
    assert "Hội nghị kết thúc lúc" in last
    assert "SHA-256" in last
