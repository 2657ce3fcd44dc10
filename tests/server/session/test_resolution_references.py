"""A reference whose target was renumbered or deleted is flagged before the vote."""

from dataclasses import replace

import pytest

from server.session.log.resolution import DraftTask, text_data
from server.session.log.resolution_references import with_targets
from server.session.log.resolution_tree import without_branch
from server.session.minutes.phrases import place_of
from tests.support.drafting import at_draft, at_flat_draft, proposed, seen, taken
from tests.support.meeting import Meeting
from tests.support.resolution_trees import VILLAGE, tree

RULES = tree("""
A: A. ĐÁNH GIÁ
  AI: I. KẾT QUẢ
B: B. NHIỆM VỤ
  BI: I. THU
    d1: Điều 1. Quỹ
      lead: Thu như sau:
        k1: 1. Mức thu
        k2: 2. Miễn
          a: a) Hộ nghèo
          b: b) Hộ neo đơn
  BII: II. CHI
    d2: Điều 2. Chi
      c1: 1. Mua ống
      c2: 2. Dẫn
""")


def flagged(m: Meeting) -> dict[str, list[str]]:
    return m.view("p05").drafts[0].warnings


@pytest.mark.parametrize(
    ("words", "targets"),
    [
        ("theo điểm a khoản 2 Điều 1.", "a"),
        ("các điểm a), b) khoản 2, Điều 1 của Nghị quyết này", "a b"),
        ("Điều 1, khoản 2", "k2"),
        ("khoản 1 và khoản 2 Điều 1", "k1 k2"),
        ("khoản 1 Điều này", "c1"),
        ("mục I phần B", "BI"),
        ("mục A.I", "AI"),
        ("điểm 2b", "b"),
        ("điểm 2(b)", "b"),
        ("điểm (a), (b) khoản 2 Điều 1", "a b"),
        ("khoản 1-2 Điều 1", "k1 k2"),
        ("khoản 1,2 Điều 1", "k1 k2"),
        ("khoản 1; 2 Điều 1", "k1 k2"),
        ("Điều 1 của Nghị quyết.", "d1"),
        ("Điều 1 của văn bản này", "d1"),
        ("theo Điều 1\nBáo cáo chi ủy", "d1"),
        ("Điều 1 của Luật này; Điều 1 của văn bản đó; Điều 1 quy định nêu trên", ""),
        ("khoản 1,2 triệu đồng; Điều 1 của Nghị quyết số 21", ""),
        ("làm theo Điều 1, báo cáo chi ủy", "d1"),
        ("khoản 2 Điều 1 Điều lệ Đảng", ""),
        ("Điều 1 của Quy định số 24-QĐ/TW", ""),
        ("thời điểm 1 tháng trước; khoản 1 triệu đồng; mục tiêu 1", ""),
    ],
)
def test_reference_finds_its_target(words: str, targets: str) -> None:
    text = replace(RULES, parts=(*RULES.parts[:-1], replace(RULES.parts[-1], text=words)))
    found = with_targets({}, text, text).get("c2", ())
    assert [name for _, meant in found for name in meant] == targets.split()


def test_part_is_named_by_the_authors_numbers() -> None:
    assert place_of(RULES, "a") == "điểm a khoản 2 Điều 1 mục I phần B"
    assert place_of(VILLAGE, "alone") == "gạch đầu dòng 2 điểm 1 phần II"


def test_members_and_chair_are_warned_until_the_number_is_corrected() -> None:
    m = proposed(at_draft(VILLAGE), "delete", "not")
    warning = "Điểm 5 phần I dẫn “điểm 3”; nếu thay đổi, nội dung đó sẽ là điểm 2 phần I."
    assert warning in m.view("p05").drafts[0].amendments[0].warnings
    assert warning in m.refused("p01", "put-amendment", amendment="a1", warn=True).reason
    assert warning in m.refused("p01", "put-point", **seen(m), part="not", warn=True).reason
    m.give("p01", "take-amendment", amendment="a1")
    warning = "Điểm 4 phần I dẫn “điểm 3”, nhưng nội dung đó nay là điểm 2 phần I."
    assert warning in m.refused("p01", "put-draft", **seen(m), warn=True).reason
    assert flagged(taken(m, "change", "poor", text="Miễn điểm 3.")).keys() == {"poor", "table"}
    assert flagged(taken(m, "change", "poor", text="Miễn điểm 2.")).keys() == {"table"}
    m.give("p01", "restore-part", **seen(m), part="poor").give("p01", "put-draft", **seen(m))
    assert warning in m.view("p05").drafts[0].vote_warnings


@pytest.mark.parametrize(
    ("action", "part", "row", "ending"),
    [
        ("add", "may", "poor", "nay là điểm 4 phần I."),
        ("delete", "levy", "table", "đã bị bỏ."),
        ("delete", "economy", "task", "Việc 1 dẫn “phần II”, nhưng nội dung đó nay là phần I."),
        ("delete", "fire", "burn", "“[1]”, nhưng nội dung đó đã bị bỏ."),
    ],
)
def test_warning_comes_and_goes_with_the_change(
    action: str, part: str, row: str, ending: str
) -> None:
    m = at_draft(replace(VILLAGE, tasks=(DraftTask("task", None, "Làm phần II", None),)))
    assert flagged(taken(m, action, part, text="Mới."))[row][0].endswith(ending)
    assert not flagged(m.give("p01", "set-aside-amendment", amendment="a1"))
    assert m.give("p01", "put-draft", **seen(m), warn=True).state.pending


def test_waiting_amendment_means_the_numbers_that_its_proposer_saw() -> None:
    m = proposed(at_draft(VILLAGE), "add", "poor", text="Làm điểm 4 trước.")
    m.give("p03", "edit-draft", **seen(m), text=text_data(without_branch(VILLAGE, "may")))
    (warning,) = flagged(m.give("p01", "take-amendment", amendment="a1"))["added-a1"]
    assert warning.endswith("“điểm 4”, nhưng nội dung đó nay là điểm 3 phần I.")


def test_reference_in_flat_draft_means_its_own_section() -> None:
    m = taken(at_flat_draft(VILLAGE), "delete", "school")
    assert not flagged(m)
    assert flagged(taken(m, "delete", "levy")).keys() == {"poor", "table"}


@pytest.mark.parametrize("action", ["delete", "add"])
def test_flat_draft_warns_of_sub_items_separated_from_their_point(action: str) -> None:
    m = proposed(at_flat_draft(VILLAGE), action, "visit", text="Phê bình các hộ:")
    (warning,) = m.view("p01").drafts[0].amendments[0].warnings
    assert "“- Hộ liệt sĩ.” vẫn còn, nhưng không nằm dưới “Thăm các hộ:”" in warning
    assert warning in m.refused("p01", "put-amendment", amendment="a1", warn=True).reason
    assert warning in m.refused("p01", "put-point", **seen(m), part="visit", warn=True).reason
    m.give("p01", "take-amendment", amendment="a1")
    assert "Hộ liệt sĩ" in m.refused("p01", "put-draft", **seen(m), warn=True).reason
    assert flagged(taken(m, "delete", "fallen")).keys() == {"alone"}
    assert not flagged(taken(m, "change", "alone", text="Thăm hộ neo đơn."))
