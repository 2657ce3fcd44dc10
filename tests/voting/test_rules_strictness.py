"""Values at the edge of a binding ruling."""

from voting.rules_strictness import is_within


def test_same_list_in_another_order_keeps_the_limit():
    assert is_within("online.barred_contents", ("congress", "election"), ("election", "congress"))


def test_any_share_is_stricter_than_none():
    assert is_within("quorum.attendance_floor", "1/100", None)
