"""What each command does to approved minutes, with each ending of the session."""

import re
from dataclasses import replace
from functools import cache

import pytest

from server.oversight.verdict.record_points import record_grounds
from server.session.law.commands import LAWS
from server.session.law.refusal import Unlawful
from server.session.law.scoring import score_sheet
from server.session.record.record import SessionRecord
from tests.server.session.law.scripted import Scripted, summons, timed_out
from tests.support.sealed import sealed_texts, timed_texts
from tests.support.working import BROUGHT

pytestmark = pytest.mark.slow

APPENDIX = "SAU KHI ĐỌC BIÊN BẢN"
# Steps after the approval, and the words that they add. Those before a `|` precede the reading.
READ_AGAIN = {
    "mark-absent p05 with_reason=yes reason=Ốm": "Đảng viên 05 (“Ốm”)",
    "mark-in-room p05 | strike-check-in p05": "Dự họp: 4/6",
    "p04 reserve-opinion": "Đảng viên 04 bảo lưu ý kiến",
    "note p04": "Đảng viên 04 phát biểu",
    "note p04 | correct-note note=n1 text='Sửa cầu'": "Sửa cầu",
    "give-task p04 due=2026-12-20": "hạn ngày 20/12/2026",
    "review-task task=s0:t1 outcome=done": "Chủ trì ghi nhận: Đã hoàn thành",
    "petition": "Kiến nghị với cấp trên",
    "claim_score": "Số điểm đề nghị",
    "claim_score | agree_score": "Hội nghị tự chấm",
    "suspend p06": "bị đình chỉ sinh hoạt",
    "p04 ask-floor, lower-hand p04": "hạ tay",
}
APPENDED = {
    "hand-chair p02": "01, Bí thư; sau đó là đồng chí Đảng viên 02",
    "drop p01, at 21:12, p02 take-chair": "sau đó là đồng chí Đảng viên 02",
    "name-secretary p04": "03; sau đó là đồng chí Đảng viên 04",
    "give-floor p04": "Đồng chí Đảng viên 04 được mời phát biểu",
    "remove p04": "04 được chủ trì mời rời phòng họp",
    "remove p04 | readmit p04": "sau đó được vào lại",
    "p04 leave, give-floor p02": "04 rời họp ",
    "drop p04 | explain-absence p04 since=2026-12-03T14:00:00Z cause=permitted": "đã xin phép",
    "p04 check-in-by-code": "sau đó dự tại phòng họp",
    "p04 check-in-by-code | name_site p04": "sang danh sách của điểm cầu “Điểm trường”",
    "join p05 | hold-telephones": "05 bị tạm ngắt cuộc gọi",
    "join p05 | end-call p05": "Chủ trì ngắt cuộc gọi",
    "recess, at 21:05, resume": "Hội nghị giải lao.",
    "drop p02 p04, petition": "Kiến nghị với cấp trên",  # too few to approve it
}
FIRST_CHECK_INS = (
    "attend p05",
    "p05 check-in-by-code",
    "mark-in-room p05",
    "mark_all_in_room p05 p06",
    "vouch p05",
    "join p05",
)
WITHDRAWN = (
    "give-task p04 due=2026-12-20 text='Sửa cầu' | withdraw-task task=t1",
    "petition text='Sửa cầu' | withdraw-petition petition=k1",
)
UNCHANGED = (
    "p04 ask-floor, p04 withdraw-floor",
    "give-floor p04 | give-floor p04, end-floor, give-floor p04, p04 leave-floor",
    "mute p04, mute-all, put-paper-away, allow-chat, p04 say",
    "at 21:14, p02 ask-chair, answer",
    "at 21:14, p04 keep-open",
    "revoke_device p04, show-task task=s0:t1",
    "knock g1 | answer-guest g1 admitted=no",
)


class Session(Scripted):
    def mark_all_in_room(self, *people):
        self.give("p01", "mark-all-in-room", people=people)

    def name_site(self, *people):
        self.give("p01", "name-site", name="Điểm trường", people=people)

    def claim_score(self):
        lines = score_sheet(self.state, self.now, {})
        self.give("p01", "claim-score", points={line.key: 0 for line in lines if not line.whole})

    def agree_score(self):
        self.give("p01", "agree-score", total=self.state.work.score.total)

    def revoke_device(self, person):
        self.give(person, "revoke-device", key_id=self.state.members[person].certificates[0].key_id)


@cache
def concluded():
    return Session(replace(summons(), tasks=BROUGHT)).play("concluded, at 21:00")


def approved(script):
    before, _, steps = script.rpartition(" | ")
    approval = "read-minutes, agree-minutes, at 21:01"
    return concluded().copy().play(", ".join(filter(None, (before, approval, steps))))


def sealed_parts(m, *more_endings):
    """Yields, for each ending, the minutes as they were read and what is appended."""
    for ending in ("", "abandon", "adjourn until=2026-12-10T12:00:00Z", *more_endings):
        ended = m.copy().play(f"{m.state.chair} {ending}") if ending else timed_out(m.copy())
        body = sealed_texts(ended)[0].partition("PHỤ LỤC")[0]
        assert "được thông qua lúc 21 giờ 00" in body
        yield body.partition(APPENDIX)[::2]


def test_every_command_that_can_follow_the_approval_is_tried():
    scripts = " ".join((*READ_AGAIN, *APPENDED, *WITHDRAWN, *UNCHANGED, *FIRST_CHECK_INS))
    scripts = scripts.replace("_", "-")
    possible = {name for name, law in LAWS.items() if "minutes" in law.stages}
    assert possible - set(re.findall(r"[\w-]+", scripts)) == {
        *("check-in", "admit-call", "note-standing"),  # inside attend, join and suspend
        *("cast-ballot", "show-slip", "hide-slip", "enter-hand", "enter-hands", "object"),  # votes
        *("reopen-item", "read-minutes", "agree-minutes"),  # replace the approval
        *("present-text", "strike-presentation"),  # refused after the approval
        *("close", "abandon", "adjourn", "end-leaderless"),
    }


@pytest.mark.parametrize(("script", "words"), (READ_AGAIN | APPENDED).items())
def test_change_is_read_again_or_appended(script, words):
    m = approved(script)
    last_acts = ["close"] if script in APPENDED else []
    for read, appended in sealed_parts(m, *last_acts):
        assert (words in read, words in appended) == (False, True)
        assert "được thông qua lúc 21 giờ 00" in appended
    if script in READ_AGAIN:
        assert m.outcome("close") == "minutes_changed"
        assert words in m.play("read-minutes, agree-minutes, close").state.minutes_text


@pytest.mark.parametrize("script", WITHDRAWN)
def test_withdrawal_is_read_again_or_appended(script):
    m = approved(script)
    for read, appended in sealed_parts(m):
        assert "Sửa cầu" in read
        assert re.search("Đoạn đã được sửa hoặc bỏ: .*Sửa cầu", appended)
    assert m.outcome("close") == "minutes_changed"
    assert "Sửa cầu" not in m.play("read-minutes").state.minutes_text


@pytest.mark.parametrize("script", UNCHANGED)
def test_other_commands_append_nothing(script):
    assert [appended for _, appended in sealed_parts(approved(script), "close")] == [""] * 4


def appended_lines(m):
    """Returns what is appended to the minutes once they are closed, without their last words."""
    body = sealed_texts(m.give(m.state.chair, "close"))[0].partition("PHỤ LỤC")[0]
    return body.partition(APPENDIX)[2].splitlines()[1:-1]


@pytest.mark.parametrize("step", FIRST_CHECK_INS)
def test_member_who_first_comes_after_the_approval_stays_absent(step):
    m = approved("connect p05, at 21:02")
    with pytest.raises(Unlawful) as refusal:
        m.play(step)
    assert refusal.value.code == "work_has_ended"
    assert m.view("p01").next.first.code == "review_task"  # as before they came, not their call
    [line] = appended_lines(m)
    assert "Đảng viên 05 " in line
    assert re.search("Đảng viên 05 .*21 giờ 01", timed_texts(m)[0])
    assert not m.state.members["p05"].attended


@pytest.mark.parametrize(
    ("script", "is_too_late"), [("p04 leave", True), ("p04 leave, petition", False)]
)
def test_chair_is_shown_who_can_no_longer_be_checked_in(script, is_too_late):
    too_late = {person.id: person.too_late for person in approved(script).view("p01").people}
    assert (too_late["p04"], too_late["p05"]) == (False, is_too_late)


def test_latecomer_is_told_that_the_work_has_ended_and_is_offered_no_check_in():
    view = approved("connect p05").view("p05")
    assert (view.next.act, view.next.others) == (None, [])
    assert "đã hết phần làm việc" in view.next.blocked.reason
    assert not {"check-in", "check-in-by-code"} & set(view.may)


@pytest.mark.parametrize(
    ("script", "person"), [("p04 leave", "p04"), ("connect p05, petition", "p05")]
)
def test_check_in_stays_open_to_an_attendee_and_when_another_approval_is_due(script, person):
    m = approved(script)
    assert "check-in" in m.view(person).may
    assert m.check_in(person).state.members[person].present


def test_hold_that_lasts_until_the_close_is_not_appended():
    assert appended_lines(approved("join p05, hold-telephones | at 21:05")) == []


def test_only_the_return_of_a_member_who_was_read_out_as_away_is_appended():
    m = approved("drop p04 p06 | at 21:05").connect("p04")
    assert appended_lines(m) == ["Đồng chí Đảng viên 04 đã vào lại."]
    assert "Đảng viên 04 mất kết nối từ 21 giờ 00 đến 21 giờ 05" in timed_texts(m)[0]


def test_appended_change_of_the_chair_is_no_entry_of_a_list():
    assert appended_lines(approved("hand-chair p02"))[0].startswith("Chủ trì: ")


@pytest.mark.parametrize(("close_at", "lost_minutes"), [("21:02", 0), ("21:12", 11)])
def test_page_closed_after_the_approval_costs_its_minutes(close_at, lost_minutes):
    m = approved(f"drop p04, at {close_at}, close")
    people = SessionRecord(m.state).people
    assert people["p01"].minutes - people["p04"].minutes == lost_minutes
    body, _, annex = sealed_texts(m)[0].partition("PHỤ LỤC")
    assert ("thông qua biên bản, mất kết nối từ 21 giờ 01" in annex) == bool(lost_minutes)
    assert APPENDIX not in body


POINT = "mà hội nghị chưa thông qua lại"
MARK = "(không có trong biên bản đã thông qua)"
# The additions that the report prints, and words of the line that it marks.
IN_REPORT = {
    "p04 reserve-opinion": "bảo lưu",
    "give-task p04 due=2026-12-20 text='Sửa cầu'": "Sửa cầu",
    "review-task task=s0:t1 outcome=done": "Đã hoàn thành",
    "petition text='Sửa cầu'": "Sửa cầu",
    "claim_score | agree_score": "tự chấm",
}


@pytest.mark.parametrize("script", [*READ_AGAIN, *WITHDRAWN, *APPENDED, *UNCHANGED])
def test_report_and_verdict_have_a_point_on_what_needed_another_approval(script):
    m = timed_out(approved(script))
    is_expected = script in (*READ_AGAIN, *WITHDRAWN) or "petition" in script
    points = [ground.key for ground in record_grounds(SessionRecord(m.state))]
    assert (POINT in sealed_texts(m)[1]) == is_expected
    assert ("record.changed_after_approval" in points) == is_expected


def test_outage_after_the_approval_makes_no_point_of_an_appended_line():
    work = "announced, at 21:00, finish-item i2, postpone-item i3, conclude"
    m = Session(summons()).play(
        f"{work}, read-minutes, agree-minutes, at 21:01, dial p05, at 21:02"
    )
    timed_out(m.server_down(600))
    assert APPENDIX in sealed_texts(m)[0]
    assert POINT not in sealed_texts(m)[1]


@pytest.mark.parametrize(("script", "words"), IN_REPORT.items())
def test_report_marks_an_addition_unless_the_minutes_were_approved_again(script, words):
    report = sealed_texts(timed_out(approved(script)))[1]
    marked_lines = [line for line in report.splitlines() if MARK in line]
    assert marked_lines
    assert all(words in line for line in marked_lines)
    report = sealed_texts(approved(script).play("read-minutes, agree-minutes, close"))[1]
    assert (MARK in report, POINT in report) == (False, False)
