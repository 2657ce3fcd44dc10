"""The documents of untidy sessions can be filed unchanged: in order, and with nothing twice."""

import re

import pytest

from server.session.law.scoring import score_sheet
from server.session.log.resolution import DraftTask, Part, ResolutionText
from tests.server.session.law.scripted import after
from tests.support import drafting
from tests.support.meeting import Meeting
from tests.support.sealed import resolution_text, sealed_texts

AT_ITEM_2 = "report, at 19:40, finish-item i1, start-item i2"
RETURN = "Chủ trì cho quay lại mục 1"


def body_and_annex(m: Meeting) -> tuple[str, str]:
    body, _, annex = sealed_texts(m)[0].partition("PHỤ LỤC")
    return body, annex


def headings(body: str, annex: str) -> list[tuple[str, str]]:
    """Returns the number of each item's heading, and the time that the annex gives for it."""
    times = dict(re.findall(r"Mục (\w+) được bàn từ (\d\d giờ \d\d)", annex))
    numbers = re.findall(r"^(\d\w?)\. ", body, re.MULTILINE)
    return [(number, times.get(number, "")) for number in numbers]


def under_item(body: str, number: int) -> str:
    return re.split(r"\n(?:\d|III)\. ", body)[number]


def test_item_that_was_begun_by_mistake_leaves_a_line_in_the_annex_only() -> None:
    back = "later 20, reopen-item i1, note i1 text='Nói thêm', at 19:50, finish-item i1"
    body, annex = body_and_annex(after(f"{AT_ITEM_2}, {back}, start-item i2, at 20:00"))
    assert headings(body, annex) == [("1", "19 giờ 30"), ("2", "19 giờ 50"), ("3", "")]
    assert "Nói thêm" in under_item(body, 1)
    assert not re.search("quay lại|bàn tiếp", body)
    assert f"{RETURN} lúc 19 giờ 40." in annex


def test_item_that_was_reopened_by_mistake_leaves_a_line_in_the_annex_only() -> None:
    slip = "at 19:50, reopen-item i1, later 15, finish-item i1, start-item i2"
    body, annex = body_and_annex(after(f"{AT_ITEM_2}, {slip}, at 20:00"))
    assert headings(body, annex) == [("1", "19 giờ 30"), ("2", "19 giờ 40"), ("3", "")]
    assert not re.search("quay lại|bàn tiếp", body)
    assert f"{RETURN} lúc 19 giờ 50." in annex


def test_real_return_to_an_item_stands_once_under_its_heading() -> None:
    back = "at 19:50, reopen-item i1, note i1 text='Nói thêm', at 20:00, finish-item i1"
    body, annex = body_and_annex(after(f"{AT_ITEM_2}, {back}, start-item i2, at 20:10"))
    assert headings(body, annex) == [("1", "19 giờ 30"), ("2", "19 giờ 40"), ("3", "")]
    assert re.search(f"{RETURN}.\n.*Nói thêm", under_item(body, 1))
    assert "hội nghị bàn tiếp mục này." in under_item(body, 2)
    assert "Mục 2 được bàn từ 19 giờ 40. Từ 20 giờ 00, hội nghị bàn tiếp mục này." in annex
    assert annex.count(RETURN) == 1


@pytest.mark.parametrize(
    "steps",
    [
        "items, postpone-item i1, start-item i2, at 20:00",
        "items, postpone-item i1, start-item i2, at 20:00, postpone-item i2, start-item i1",
    ],
)
def test_postponed_item_keeps_its_place(steps: str) -> None:
    body, annex = body_and_annex(after(steps))
    assert [number for number, _ in headings(body, annex)] == ["1", "2", "3"]


@pytest.mark.parametrize(("again", "is_after_the_return"), [("Nhất trí", False), ("Hoãn", True)])
def test_conclusion_of_a_reopened_item_stands_where_it_was_given(again, is_after_the_return):
    m = after("report, at 19:40, finish-item i1 conclusion='Nhất trí', start-item i2")
    m.play(f"at 19:50, reopen-item i1, note i1, finish-item i1 conclusion='{again}'")
    before, later = body_and_annex(m)[0].split(RETURN)
    conclusion = f"không biểu quyết riêng): “{again}"
    assert (conclusion in before, conclusion in later) == (
        not is_after_the_return,
        is_after_the_return,
    )


LOWERED = "report, p04 ask-floor, lower-hand p04"
VOTE = "open-vote m1, later 30, close-vote m1 despite_disconnected=yes, announce m1, later 30"


@pytest.mark.parametrize(
    ("steps", "words", "is_slip"),
    [
        ("report, recess, later 54, resume", "giải lao trong chưa đầy một phút", True),
        ("report, recess, at 19:40, resume", "Hội nghị giải lao", False),
        (f"{LOWERED}, later 10, give-floor p04", "hạ tay", True),
        (f"{LOWERED}, later 600, give-floor p04", "hạ tay", False),
        ("report, mark-in-room p05, later 9, strike-check-in p05", "nhầm", True),
        (f"motion, mark-in-room p05, {VOTE}, strike-check-in p05", "nhầm", False),
        ("report, connect p05, remove p05, later 9, readmit p05", "vào họp lại", True),
        (f"motion, connect p05, remove p05, {VOTE}, readmit p05", "vào họp lại", False),
    ],
)
def test_slip_is_stated_in_the_annex_and_anything_else_also_in_the_body(steps, words, is_slip):
    m = after(steps)
    body, annex = body_and_annex(m)
    assert (body.count(words), annex.count(words)) == (not is_slip, 1)
    assert not (is_slip and words in sealed_texts(m)[1])


@pytest.mark.parametrize(
    ("steps", "is_noted"),
    [
        ("give-floor p04", False),
        ("give-floor p04, note i1 person=p02, end-floor, give-floor p04", False),
        ("give-floor p04, note i1 person=p04 kind=task", False),
        ("give-floor p04, note i1 person=p04", True),
        ("note i1 person=p04, give-floor p04", True),
        ("give-floor p04, end-floor, give-floor p04, note i1 person=p04", True),
    ],
)
def test_minutes_and_closing_review_agree_on_a_turn_without_notes(steps, is_noted):
    m = after(f"report, {steps}, finish-item i1, postpone-item i2, postpone-item i3, conclude")
    sentence = "Đồng chí Đảng viên 04 được mời phát biểu; không có ghi chép nội dung."
    assert body_and_annex(m)[0].count(sentence) == (not is_noted)
    turns = [(turn.item, turn.name) for turn in m.view("p01").check.unnoted_turns]
    assert turns == ([] if is_noted else [("i1", "Đảng viên 04")])


def test_speaker_whose_amendment_is_quoted_is_not_said_to_lack_notes() -> None:
    m = drafting.amend(drafting.at_draft().give("p01", "give-floor", person="p04"), "p04")
    assert "không có ghi chép nội dung" not in sealed_texts(m)[0]


def test_minutes_do_not_repeat_the_attached_resolution() -> None:
    minutes, _ = sealed_texts(drafting.adopt(drafting.at_draft()).to_close())
    assert "Kèm theo biên bản có Nghị quyết" in minutes
    assert drafting.LEVY not in minutes


def test_documents_state_no_seconds_and_the_report_no_caveat() -> None:
    m = after("report, later 200, recess, later 54, resume, drop p04, later 339, abandon")
    minutes, report = sealed_texts(m)
    assert "giây" not in minutes + report
    assert set(re.findall(r"(\d+) phút làm việc|làm việc (\d+) phút", minutes + report)) == {
        ("8", ""),
        ("", "8"),
    }
    assert "máy chủ nhận biết" not in minutes.partition("PHỤ LỤC")[0] + report


@pytest.mark.parametrize(
    ("point", "row"),
    [
        ("Giao đồng chí Đảng viên 04 mua ống, xong trước 20/12/2026.", None),
        ("Giao đồng chí Đảng viên 04 mua ống trước ngày 20 tháng 12 năm 2026.", None),
        ("Giao đồng chí Đảng viên 04 mua ống.", "1 · Nêu tại điểm 1 · Đảng viên 04 · 20/12/2026"),
        ("Giao tổ 1 mua ống trước 20/12/2026.", "1 · Nêu tại điểm 1 · Đảng viên 04 · 20/12/2026"),
    ],
)
def test_resolution_prints_a_tracked_point_once_and_loses_nothing(point, row):
    task = DraftTask("t1", "p04", point, "2026-12-20")
    text = ResolutionText("Nghị quyết tháng 12", (Part("pipe", "point", point),), (task,))
    resolution = resolution_text(drafting.adopt(drafting.at_draft(text)).to_close())
    assert resolution.count(point) == 1
    assert re.findall(r"^1 · .*", resolution, re.MULTILINE) == ([row] if row else [])


def test_heading_of_the_task_table_keeps_its_rows() -> None:
    point = "Giao đồng chí Đảng viên 04 mua ống, xong trước 20/12/2026."
    parts = (Part("pipe", "point", point), Part("tasks", "section", "PHÂN CÔNG"))
    text = ResolutionText("Nghị quyết", parts, (DraftTask("t1", "p04", point, "2026-12-20"),))
    assert "\n1 · Nêu tại" in resolution_text(drafting.adopt(drafting.at_draft(text)).to_close())


def test_item_in_which_the_session_was_scored_is_not_said_to_be_empty() -> None:
    m = after("announced, finish-item i2, postpone-item i3")
    m.give("p01", "add-item", title="Chấm điểm", agreed=True).item("added-4")
    points = {line.key: 0 for line in score_sheet(m.state, m.now, {}) if not line.whole}
    m.give("p01", "claim-score", points=points)
    assert "Số điểm tự chấm nêu tại phần Kết luận." in under_item(body_and_annex(m)[0], 4)
