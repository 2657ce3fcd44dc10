"""Lists of criteria and scales, as a Party body writes them."""

import pytest

from voting.points import entries, scale, worth_the_same


@pytest.mark.parametrize(
    ("written", "pairs"),
    [
        ("Thông báo : 1;Dự thảo:20", (("Thông báo", 1), ("Dự thảo", 20))),
        (";".join(["A: 1"] * 12), (("A", 1),) * 12),
        (";".join(["A: 1"] * 13), ()),
        ("A: 1; B", ()),
        ("A\nB: 1", ()),
    ],
)
def test_list_has_up_to_twelve_complete_entries_on_one_line(written, pairs):
    assert entries(written) == pairs


def test_scale_may_begin_at_100_and_give_two_steps_the_same_points():
    assert scale("100: 4; 1: 4; 0: 1") == ((100, 4), (1, 4), (0, 1))


@pytest.mark.parametrize(
    "written",
    ["", "101: 4; 0: 1", "90: 4; 90: 3; 0: 1", "90: 4; 50: 5; 0: 1", "90: 4; 1: 0", "Đủ: 4; 0: 1"],
)
def test_scale_must_fall_from_at_most_100_percent_to_zero(written):
    assert scale(written) == ()


@pytest.mark.parametrize(
    ("old", "new", "same"),
    [
        ("90: 4; 0: 1", "80: 4; 50: 3; 0: 0", True),
        ("90: 4; 0: 1", "90: 3; 0: 2", False),
        ("A: 1", "B: 0; C: 1", True),
        ("official", "present", False),
    ],
)
def test_scales_compare_by_their_top_step_and_criteria_by_their_sum(old, new, same):
    assert worth_the_same(old, new) is same
