"""The minutes and the report agree with the session's log, in HTML and PDF."""

import json
import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from html import unescape
from typing import Any

import pypdfium2
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from server.base.texts import in_wording
from server.base.times import VIETNAM
from server.documents.render.html import render_html
from server.documents.render.pdf import page_count, render_pdf
from server.session.law.leaderless import leaderless_timeout_events
from server.session.log.attendance import tally_of
from server.session.log.events import Convened, LoggedEvent
from server.session.minutes.document import (
    date_vi,
    percent_vi,
    place_date,
    plain,
    superior_of,
    time_vi,
)
from server.session.minutes.facts import NotEnded, SessionFacts, fold_ended_log
from server.session.minutes.minutes import minutes_document, minutes_to_read_out, report_document
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.session import read_session
from tests.support.evidence import faults, lines
from tests.support.meeting import START, Meeting, at_vote, convened, meeting

CHOICES = ("approve", "disapprove", "abstain", None)


def log_of(m: Meeting) -> Sequence[LoggedEvent]:
    return [entry.logged() for entry in m.entries]


def facts_of(m: Meeting) -> SessionFacts:
    return fold_ended_log("s1", log_of(m)).ended


def text_of(page: bytes) -> str:
    """Returns the visible text of an HTML page."""
    body = page.decode().partition("<body>")[2]
    return " ".join(unescape(re.sub(r"<[^>]+>", " ", body)).split())


def pdf_text(data: bytes) -> str:
    document = pypdfium2.PdfDocument(data)
    text = "\n".join(page.get_textpage().get_text_bounded() for page in document)
    document.close()
    return " ".join(text.split())


@settings(max_examples=12, deadline=None)
@given(choices=st.lists(st.sampled_from(CHOICES), min_size=5, max_size=5))
def test_vote_counts_in_minutes_match_tally(choices: list[str | None]):
    m = at_vote(official=5)
    m.open_vote().wait(60)
    for n, choice in enumerate(choices, 1):
        if choice:
            m.cast(f"p{n:02}", choice)
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1").to_close()
    counted = tally_of(m.state.motions["m1"])
    facts = facts_of(m)
    vote = facts.votes[0]
    assert (vote.approve, vote.disapprove, vote.abstain, vote.not_voted, vote.base) == (
        choices.count("approve"),
        choices.count("disapprove"),
        choices.count("abstain"),
        choices.count(None),
        counted.base,
    )
    words = text_of(render_html(minutes_document(facts)))
    approve, *others = map(choices.count, CHOICES)
    assert f"{approve}/5 ({approve * 20}%) {' '.join(map(str, others))} 0 " in words
    assert "Số tán thành cần có: 3." in words
    assert ("Nội dung được thông qua." in words) == counted.passed
    assert f"{counted.approve}/{counted.base}" in text_of(render_html(report_document(facts)))


def whole() -> Meeting:
    """Returns a closed session with absences, notes, a repeated vote and an objection."""
    m = meeting(official=7, probationary=2, exempt=1)
    m.gather("p01", "p02", "p03", "p04", "p05", "p06").open()
    m.give("p01", "start-roll-call")
    for person in ("p01", "p02", "p03", "p04", "p05", "p06"):
        m.check_in(person)
    m.give("p01", "mark-absent", person="p07", with_reason=True, reason="đi viện")
    m.give("p01", "finish-roll-call").to_items().item("i1")
    m.give("p04", "ask-floor").give("p01", "give-floor", person="p04").give("p01", "end-floor")
    m.give("p03", "note", item="i1", person="p04", text="Đường vào bản <b>hỏng</b> & sạt #lở {x}")
    m.give("p03", "note", item="i1", person="p05", kind="task", text="rà soát hộ nghèo")
    m.give("p01", "finish-item", item="i1", conclusion="Đạt 4/5 nhiệm vụ").item("i2")
    m.open_vote()
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    m.give("p01", "void-vote", motion="m1", reason="mất tiếng khi đọc dự thảo")
    m.give("p01", "repeat-vote", motion="m1")
    for person, choice in (("p01", "approve"), ("p02", "approve"), ("p03", "approve")):
        m.cast(person, choice, "m2")
    m.cast("p04", "approve", "m2").cast("p05", "disapprove", "m2")
    m.give("p01", "close-vote", motion="m2", despite_disconnected=True)
    m.give("p05", "object", motion="m2", text="đề nghị ghi rõ thời hạn")
    m.give("p01", "announce", motion="m2")
    m.give("p05", "reserve-opinion", text="lùi sang quý II năm 2027")
    return m.to_close()


@pytest.mark.usefixtures("wording_3")
def test_minutes_contain_all_required_fields():
    words = text_of(render_html(minutes_document(facts_of(whole()))))
    for wanted in (
        "ĐẢNG CỘNG SẢN VIỆT NAM",
        "ĐẢNG BỘ XÃ THỬ",
        "CHI BỘ BẢN THỬ",
        "BIÊN BẢN",
        "Hôm nay, ngày 03 tháng 12 năm 2026, ",
        "Bắt đầu lúc 19 giờ 20 phút.",
        "Chủ trì: đồng chí Đảng viên 01, Bí thư. Thư ký: đồng chí Đảng viên 03.",
        "Tổng số đảng viên: 10",
        "Có mặt: 6. Vắng có lý do: 2. Vắng không lý do: 2.",
        "đồng chí Đảng viên 07, “đi viện”",
        "(1) Kết quả tháng 11; (2) Nghị quyết tháng 12; (3) Đề nghị kết nạp",
        "Phát biểu: đồng chí Đảng viên 04.",
        "Ý kiến của đồng chí Đảng viên 04 (thư ký ghi): “Đường vào bản <b>hỏng</b> & sạt #lở {x}.”",
        "Giao đồng chí Đảng viên 05 (thư ký ghi, không qua biểu quyết): “rà soát hộ nghèo.”",
        "đã hủy, lý do (lời chủ trì): “mất tiếng khi đọc dự thảo",
        "Biểu quyết công khai lần 2",
        "Không tán thành: đồng chí Đảng viên 05.",
        "đề nghị ghi rõ thời hạn",
        "Ý kiến bảo lưu của đồng chí Đảng viên 05 (tự ghi): “lùi sang quý II năm 2027.”",
        "Chưa giải quyết tại hội nghị này, lý do (lời chủ trì): “Thiếu hồ sơ.”",
        "Tập trung thực hiện nghị quyết.",
        "Biên bản được đọc trước hội nghị và được thông qua lúc",
        "NGƯỜI GHI BIÊN BẢN",
        "CHỦ TRÌ HỘI NGHỊ",
    ):
        assert wanted in words, wanted


def roster(first: Convened, **standings: dict[str, Any]) -> Meeting:
    """Returns a meeting with changed roster fields, as in `p05={"suspended": True}`."""
    lines = (replace(line, **standings.get(line.id, {})) for line in first.roster)
    return Meeting(replace(first, roster=tuple(lines)))


def broken_off(m: Meeting) -> tuple[str, str]:
    m.give("p01", "adjourn", reason="Mất điện", until=m.now + timedelta(days=1))
    return text_of(render_html(minutes_document(facts_of(m)))), text_of(
        render_html(report_document(facts_of(m)))
    )


def test_minutes_omit_attendance_if_session_ended_before_roll_call():
    for words in broken_off(meeting().gather().open()):
        assert "trước khi điểm danh nên chưa xác định số có mặt" in words
        assert "Có mặt" not in words
        assert "không lý do" not in words


@pytest.mark.usefixtures("wording_3")
def test_minutes_list_uncalled_members_after_interrupted_roll_call():
    m = meeting().gather().open().give("p01", "start-roll-call").check_in("p01").check_in("p02")
    m.give("p03", "mark-absent", person="p04", with_reason=False)
    minutes, reported = broken_off(m)
    assert "Có mặt: 2. Vắng có lý do: 0. Vắng không lý do: 1." in minutes
    assert "Chưa điểm danh: đồng chí Đảng viên 03; đồng chí Đảng viên 05;" in minutes
    assert "3 đồng chí chưa điểm danh." in reported


@pytest.mark.usefixtures("wording_3")
def test_member_ejected_from_room_before_roll_call_is_not_listed_absent():
    m = meeting().gather().give("p01", "remove", person="p05", reason="gây rối").open().roll_call()
    m.to_items().to_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
    words = text_of(render_html(minutes_document(facts_of(m))))
    assert "Vắng không lý do: 0." in words
    assert "Chủ trì mời đồng chí Đảng viên 05 rời phòng họp" in words
    assert "trước khi điểm danh, lý do (lời chủ trì): “gây rối.”" in words
    assert "Vắng không lý do: 0." in m.state.minutes_text
    assert faults(m.entries) == []


def test_suspended_or_temporarily_relocated_member_has_excused_absence():
    m = roster(
        convened(official=7, probationary=2),
        p06={"temporary": "here"},
        p07={"temporary": "elsewhere"},
        p08={"suspended": True},
    )
    m.gather("p01", "p02", "p03", "p04", "p05").open().roll_call().to_items().to_vote()
    m.voted(p01="approve", p02="approve", p03="approve", p04="approve").to_close()
    facts = facts_of(m)
    assert {a.name[-2:]: a.reason.raw for a in facts.absent_with_reason} == {
        "07": "đang sinh hoạt tạm thời ở nơi khác",
        "08": "đang bị đình chỉ sinh hoạt",
    }
    assert [a.name[-2:] for a in facts.absent_without] == ["06", "09"]


def test_temporary_members_are_excluded_from_cell_attendance_totals():
    """A member on temporary activities counts in the cell they belong to (208-QĐ/TW)."""
    first = replace(convened(official=7), wording=3)
    m = roster(first, p06={"temporary": "here"}, p07={"temporary": "here"})
    m.gather("p01", "p02", "p03", "p04", "p06").open().roll_call().to_items()
    m.to_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
    facts, read = facts_of(m), m.state.minutes_text
    page, sent = (
        text_of(render_html(minutes_document(facts))),
        text_of(render_html(report_document(facts))),
    )
    guests = "không tính ở trên và không biểu quyết: 2, có mặt 1."
    for words in (read, page):
        assert "Tổng số đảng viên: 6 (chính thức 5, dự bị 1;" in words
        assert "Có mặt: 4. Vắng có lý do: 0. Vắng không lý do: 2. Từ nơi khác đến" in words
        assert "đồng chí Đảng viên 07, từ nơi khác đến" in words
        assert guests in words
    assert "Có mặt 4/6 đảng viên (5 chính thức, 1 dự bị). Vắng có lý do 0" in sent
    assert guests in sent
    findings = Findings()
    read_session(read_log(lines(m.entries).split(b"\n")[:-1], findings), findings)
    assert "6 đảng viên của chi bộ, 2 đảng viên từ nơi khác đến" in str(findings.found)
    with in_wording(0):
        assert "Tổng số đảng viên: 8 (chính thức 7, dự bị 1;" in text_of(
            render_html(minutes_document(facts))
        )
        assert "từ nơi khác đến sinh hoạt tạm thời 2)" in text_of(
            render_html(report_document(facts))
        )


@pytest.mark.usefixtures("wording_3")
@pytest.mark.parametrize("voided", [True, False])
def test_minutes_keep_notes_and_votes_of_postponed_item(voided: bool):
    m = at_vote().give("p03", "note", item="i2", person="p04", text="Nên lùi hạn")
    m.open_vote().cast("p02", "approve").give("p04", "object", motion="m1", text="Chưa nghe rõ")
    if voided:
        m.give("p01", "void-vote", motion="m1", reason="Mất tiếng.")
    else:
        m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    m.give("p01", "postpone-item", item="i2", reason="Chờ cấp trên.")
    draft_read = minutes_to_read_out(m.state)
    minutes, _ = broken_off(m)
    for words in (draft_read, minutes):
        assert "Nên lùi hạn" in words
        assert ("Mất tiếng." if voided else "1/5") in words
        assert "Chưa nghe rõ" in words
        assert "Chờ cấp trên." in words
        assert ".." not in words


@pytest.mark.usefixtures("wording_3")
def test_minutes_record_roll_call_agenda_approval_and_recess():
    m = at_vote(official=7).drop("p07").give("p01", "recess").wait(600).give("p01", "resume")
    began, ended = (t.astimezone(VIETNAM) for t in (m.now - timedelta(seconds=601), m.now))
    assert "Điểm danh xong: có mặt 7/7 đảng viên" in minutes_to_read_out(m.state)
    read = minutes_to_read_out(m.state)
    minutes, _ = broken_off(m)
    for words in (read, minutes):
        assert f"nghỉ giải lao từ {began:%H giờ %M phút} đến {ended:%H giờ %M phút}." in words
    assert "Điểm danh xong: có mặt 7/7 đảng viên có quyền biểu quyết." in minutes
    assert "Chương trình được thông qua lúc 19 giờ 20 phút." in minutes
    minutes, _ = broken_off(meeting().gather().open().roll_call())
    assert "Chương trình chưa được thông qua." in minutes


@pytest.mark.usefixtures("wording_3")
def test_final_minutes_contain_agreed_text_verbatim_plus_closing():
    m = at_vote(official=7).voted(p01="approve", p02="approve", p03="approve", p04="approve")
    m.give("p03", "note", item="i2", person="p04", text="Nên lùi hạn\nsang tháng Giêng")
    m.to_agreement().wait(300).give("p05", "leave").give("p01", "close")
    folded = fold_ended_log("s1", log_of(m))
    sealed = [plain(block) for block in minutes_document(folded.ended, folded.read).blocks]
    agreed = m.state.minutes_text.rstrip("\n").split("\n\n")[1:]
    assert sealed[: len(agreed)] == agreed
    left, closed = sealed[len(agreed) :]
    assert "Đảng viên 05 rời hội nghị lúc" in left
    assert "được thông qua lúc" in closed
    assert "SHA-256" in closed


@pytest.mark.usefixtures("wording_3")
def test_minutes_list_members_who_spoke_outside_any_agenda_item():
    m = meeting().gather().open().roll_call().give("p01", "give-floor", person="p04")
    m.give("p01", "end-floor").give("p01", "approve-agenda")
    read = minutes_to_read_out(m.state)
    minutes, _ = broken_off(m)
    for words in (read, minutes):
        assert "Phát biểu ngoài các mục: đồng chí Đảng viên 04." in words


@pytest.mark.usefixtures("wording_3")
def test_report_shows_void_reason_and_repeated_vote_result():
    words = text_of(render_html(report_document(facts_of(whole()))))
    assert "Thông qua Nghị quyết tháng 12 (lần 2) 4/7" in words
    assert "đã hủy, lý do (lời chủ trì): “mất tiếng khi đọc dự thảo." in words


@pytest.mark.usefixtures("wording_3")
def test_minutes_record_late_arrivals_departures_and_returns():
    m = meeting().gather("p01", "p02", "p03", "p04").open().roll_call().to_items().to_vote()
    m.wait(600).connect("p05").check_in("p05").give("p04", "leave").wait(600).check_in("p04")
    came, left, back = (
        i.astimezone(VIETNAM)
        for i in (
            m.state.members["p05"].intervals[0].start,
            m.state.members["p04"].returns[0].start,
            m.state.members["p04"].intervals[-1].start,
        )
    )
    read = minutes_to_read_out(m.state)
    minutes, _ = broken_off(m)
    for words in (read, minutes):
        assert f"Đảng viên 05 đến lúc {came:%H giờ %M phút}, sau khi điểm danh xong." in words
        assert f"lúc {left:%H giờ %M phút}, trở lại lúc {back:%H giờ %M phút}." in words
        assert "Đảng viên 02 đến lúc" not in words


@pytest.mark.usefixtures("wording_3")
def test_minutes_must_be_reread_after_member_returns():
    m = at_vote().give("p04", "leave").voted(p01="approve", p02="approve", p03="approve")
    m.give("p01", "finish-item", item="i2").give("p01", "postpone-item", item="i3", reason="Chờ")
    m.give("p01", "conclude", text="").give("p01", "read-minutes").check_in("p04")
    body = {"minutes_hash": m.state.minutes_hash}
    assert m.refused("p01", "agree-minutes", **body).code == "minutes_changed"


@pytest.mark.usefixtures("wording_3")
def test_minutes_of_session_past_midnight_show_both_dates():
    m = meeting()
    m.now = START + timedelta(hours=4)
    m.gather().open().roll_call().to_items().to_vote().voted(p01="approve").wait(3600).to_close()
    for words in (
        text_of(render_html(minutes_document(facts_of(m)))),
        text_of(render_html(report_document(facts_of(m)))),
    ):
        assert "23 giờ 30 phút" in words
        assert "ngày 03 tháng 12 năm 2026" in words
        assert "00 giờ 30 phút, ngày 04 tháng 12 năm 2026" in words


@pytest.mark.usefixtures("wording_3")
def test_minutes_list_replaced_chair_and_secretary_only_if_they_served():
    m = meeting().alive("p02", "p03", "p04", "p05").wait(11 * 60).give("p02", "take-chair")
    m.give("p02", "open").give("p02", "name-secretary", person="p03")
    m.give("p02", "start-roll-call")
    for person in ("p02", "p03", "p04", "p05"):
        m.check_in(person)
    m.give("p02", "finish-roll-call").give("p02", "approve-agenda")
    m.give("p02", "name-secretary", person="p04").give("p02", "hand-chair", person="p03")
    read = minutes_to_read_out(m.state)
    m.give("p03", "adjourn", reason="Mất điện", until=m.now + timedelta(days=1))
    for words in (read, text_of(render_html(minutes_document(facts_of(m))))):
        assert "Trước đó chủ trì: đồng chí Đảng viên 02." in words
        assert "Trước đó ghi biên bản: đồng chí Đảng viên 03." in words


@pytest.mark.usefixtures("wording_3")
def test_minutes_must_be_reread_after_chair_handover():
    m = at_vote().voted(p01="approve", p02="approve", p03="approve")
    m.give("p01", "finish-item", item="i2").give("p01", "postpone-item", item="i3", reason="Chờ")
    m.give("p01", "conclude", text="").give("p01", "read-minutes")
    m.give("p01", "hand-chair", person="p02")
    assert m.refused("p02", "agree-minutes", minutes_hash=m.state.minutes_hash).code == (
        "minutes_changed"
    )


@pytest.mark.usefixtures("wording_3")
def test_short_recording_gap_is_printed_with_seconds():
    m = at_vote().voted(p01="approve")
    m.recorder_stops().recorder_returns().to_close()
    (gap,) = facts_of(m).recording.gaps
    assert gap.end is not None
    begin, end = gap.start.astimezone(VIETNAM), gap.end.astimezone(VIETNAM)
    span = f"{begin:%H giờ %M phút %S giây} đến {end:%H giờ %M phút %S giây}"
    assert f"Việc ghi âm, ghi hình gián đoạn từ {span}" in text_of(
        render_html(minutes_document(facts_of(m)))
    )
    assert f"Gián đoạn 1 lần: {span}" in text_of(render_html(report_document(facts_of(m))))


@pytest.mark.usefixtures("wording_3")
def test_quoted_motion_loses_its_trailing_full_stop():
    facts = facts_of(whole())
    items = tuple(
        replace(item, votes=tuple(replace(vote, text="Góp công.") for vote in item.votes))
        for item in facts.items
    )
    words = text_of(render_html(minutes_document(replace(facts, items=items))))
    assert "“Góp công”. Tính trên" in words
    assert "“Góp công” đã hủy" in words


@pytest.mark.usefixtures("wording_3")
def test_report_contains_attendance_tasks_and_log_length():
    m = whole()
    words = text_of(render_html(report_document(facts_of(m))))
    for wanted in (
        "Kính gửi: Đảng ủy xã Thử",
        "Có mặt 6/10 đảng viên",
        "Giao đồng chí Đảng viên 05 (thư ký ghi, không qua biểu quyết): “rà soát hộ nghèo.”",
        "Ý kiến bảo lưu của đồng chí Đảng viên 05",
        f"Nhật ký hội nghị tính đến khi kết thúc: {m.state.seq} dòng",
        "T/M CHI BỘ",
        "Nơi nhận:",
    ):
        assert wanted in words, wanted


def test_user_text_is_html_escaped_in_minutes():
    page = render_html(minutes_document(facts_of(whole()))).decode()
    assert "<b>hỏng</b>" not in page
    assert "&lt;b&gt;hỏng&lt;/b&gt; &amp; sạt #lở {x}" in page
    assert "<script" not in page
    assert "http" not in page


def test_minutes_and_report_pdfs_have_expected_text_and_fonts():
    facts = facts_of(whole())
    for document in (minutes_document(facts), report_document(facts)):
        pdf = render_pdf(document, facts.ended_at)
        words = pdf_text(pdf)
        assert "<b>hỏng</b> & sạt #lở {x}" in words or document.kind == "report"
        assert document.title in words
        assert document.subject in words
        assert 1 <= page_count(pdf) <= 4
        fonts = set(re.findall(rb"/BaseFont */[A-Z]{6}\+([A-Za-z-]+)", pdf))
        assert not fonts or all(font.startswith(b"Tinos") for font in fonts)


def test_minutes_and_report_render_deterministically():
    m = whole()
    once = facts_of(m)
    m.wait(3600)
    m.append([], "system")
    again = facts_of(m)
    assert once == again
    for document in (minutes_document(once), report_document(once)):
        assert render_html(document) == render_html(document)
        assert render_pdf(document, once.ended_at) == render_pdf(document, again.ended_at)


@pytest.mark.usefixtures("wording_3")
def test_documents_state_that_session_was_abandoned_or_adjourned():
    m = at_vote().give("p01", "abandon", reason="mất điện toàn xã")
    words = text_of(render_html(minutes_document(facts_of(m))))
    assert "không ra nghị quyết, lý do (lời chủ trì): “mất điện toàn xã.”" in words
    assert "Biên bản chưa được thông qua." in words
    adjourned = at_vote().give("p01", "adjourn", reason="trời bão", until="2026-12-05T12:30:00Z")
    words = text_of(render_html(report_document(facts_of(adjourned))))
    assert "chuyển sang 19 giờ 30 phút, ngày 05 tháng 12 năm 2026" in words


@pytest.mark.usefixtures("wording_3")
def test_documents_state_who_ended_leaderless_session():
    m = at_vote().drop("p01", "p02").wait(15 * 60)
    m.give("p03", "end-leaderless", reason="Mất điện cả xã")
    itself = at_vote().drop("p01", "p02").wait(120 * 60)
    itself.append(
        leaderless_timeout_events(itself.state, START - timedelta(days=1), itself.now), "system"
    )
    for broken_off, who in (
        (m, "đồng chí Đảng viên 03, thư ký hội nghị, kết thúc hội nghị"),
        (itself, "hệ thống tự kết thúc hội nghị"),
    ):
        facts = facts_of(broken_off)
        for words in (
            text_of(render_html(minutes_document(facts))),
            text_of(render_html(report_document(facts))),
        ):
            assert "không ra nghị quyết" in words
            assert f"Từ {time_vi(facts.leaderless_since)}, ngày 03 tháng 12 năm 2026" in words
            assert who in words
    other = text_of(
        render_html(minutes_document(facts_of(at_vote().give("p01", "abandon", reason="Lũ về"))))
    )
    assert "quyền chủ trì" not in other


def test_minutes_record_switch_between_room_and_online_attendance():
    m = at_vote()
    m.code_good = True
    m.give("p04", "check-in-by-code", code="123456").wait(600).check_in("p04")
    at = time_vi(m.now)
    m.give("p05", "check-in-by-code", code="123456")
    m.give("p01", "abandon", reason="Lũ về")
    facts = facts_of(m)
    assert (facts.attended, facts.in_room) == (6, 1)
    words = text_of(render_html(minutes_document(facts)))
    assert f"Đồng chí Đảng viên 04 dự tại phòng họp, từ {at} dự trực tuyến." in words
    assert "Đồng chí Đảng viên 05 dự trực tuyến, từ" in words
    assert faults(m.entries) == []


@pytest.mark.usefixtures("wording_3")
def test_documents_omit_no_resolution_phrase_if_abandoned_after_passed_vote():
    m = at_vote().voted(p01="approve", p02="approve", p03="approve")
    m.give("p01", "abandon", reason="Lũ về")
    for words in (
        text_of(render_html(minutes_document(facts_of(m)))),
        text_of(render_html(report_document(facts_of(m)))),
    ):
        assert "không ra nghị quyết" not in words
        assert "khi chưa hết chương trình" in words


def test_building_report_of_running_session_raises_not_ended():
    with pytest.raises(NotEnded):
        facts_of(at_vote())


def test_dates_and_percentages_use_vietnamese_format():
    assert date_vi(START) == "ngày 03 tháng 12 năm 2026"
    assert date_vi(START.replace(month=2, day=5)) == "ngày 05 tháng 02 năm 2026"
    assert percent_vi(14, 20) == "70%"
    assert percent_vi(2, 3) == "66,66%"
    assert percent_vi(0, 0) == "0%"
    assert superior_of("Đảng ủy xã Mường Tha") == "ĐẢNG BỘ XÃ MƯỜNG THA"
    assert json.dumps(percent_vi(1, 3), ensure_ascii=False) == '"33,33%"'


TYPED = "😀 ✓ ❤️ \uf0b7 中文 ລາວ ꪼꪕ ọ̃́ a\u0007b 🇻🇳"


def test_unprintable_characters_become_placeholders_in_pdf():
    m = at_vote().give("p02", "reserve-opinion", text=f"Nhất trí {TYPED}")
    m.voted(p01="approve", p02="approve", p03="approve").to_close()
    facts = facts_of(m)
    document = pypdfium2.PdfDocument(render_pdf(minutes_document(facts), facts.ended_at))
    printed = " ".join(page.get_textpage().get_text_range() for page in document)
    assert "Nhất trí □" in " ".join(printed.split())
    assert "Dấu □ thay cho ký hiệu mà bản in không có" in " ".join(printed.split())
    assert "😀 ✓ ❤️" in render_html(minutes_document(facts)).decode()


def test_document_dateline_uses_commune_name_of_upper_committee():
    date = "ngày 03 tháng 12 năm 2026"
    assert place_date("Đảng ủy xã Mường Tha", START) == f"Mường Tha, {date}"
    assert place_date("Đảng ủy phường 5", START) == f"Phường 5, {date}"
    assert place_date("Đảng ủy Công ty Vận tải biển", START) == date.capitalize()
