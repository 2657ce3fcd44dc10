"""Warnings on sub-items that a change of a flat draft separates from their point."""

from dataclasses import replace

import pytest

from server.session.law.draft_sub_items import separated_by, separated_now
from server.session.law.drafts import circulate
from server.session.log.resolution_tree import without_branch
from tests.server.session.law.drafted import drafted, drafted_flat, rewritten
from tests.support.drafting import current, taken
from tests.support.meeting import Meeting, convened
from tests.support.resolution_trees import tree

LISTS = tree("""
head: I. RỪNG
  lead: Quy định như sau:
    may: 1. Được:
      wood: a) Lấy củi.
    not: 2. Cấm:
      burn: a) Đốt nương.
      graze: b) Thả trâu.
""")
BEFORE = tree("may: 1. Được:\n  wood: a) Lấy củi.\nnot: 2. Cấm:")
MOVED = tree("may: 1. Được:\nnot: 2. Cấm:\n  wood: a) Lấy củi.")


def separated(m):
    return [row for row, _ in separated_now(m.state.drafts["i2"])]


@pytest.mark.parametrize(("part", "rows"), [("not", ["burn"]), ("head", []), ("lead", [])])
def test_only_the_first_sub_item_of_a_deleted_point_is_flagged(part, rows):
    assert separated(taken(drafted_flat(LISTS), "delete", part)) == rows


def test_change_is_blamed_only_for_the_sub_items_that_it_separates():
    m = taken(drafted_flat(LISTS), "delete", "not")
    assert separated_by(m.state.drafts["i2"], without_branch(current(m), "may")) == [
        "Nếu thay đổi, các ý từ “a) Lấy củi.” vẫn còn, nhưng không nằm dưới “Được:” nữa."
    ]


def test_move_is_flagged_only_in_a_flat_draft():
    assert separated(rewritten(drafted_flat(BEFORE), MOVED)) == ["wood"]
    assert separated(rewritten(drafted(BEFORE), MOVED)) == []


def test_point_of_a_tree_may_become_a_heading():
    heading = tree("may: I. ĐƯỢC\n  wood: a) Lấy củi.")
    assert separated(rewritten(drafted(BEFORE), heading)) == []


def test_move_before_the_opening_is_not_flagged():
    m = Meeting(replace(convened(), law=2))
    for text in (BEFORE, MOVED):
        m.append(circulate(m.state, "p01", "i2", text), "p01")
    assert separated(m) == []
