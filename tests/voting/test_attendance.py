"""Who counts in a session's attendance figure."""

import pytest

from voting.attendance import Attendee, attendance_figure
from voting.electorate import Category, MemberStanding


@pytest.mark.parametrize(
    ("standing", "barred", "if_present", "if_absent"),
    [
        ({}, False, (1, 1), (0, 1)),
        ({"category": Category.PROBATIONARY}, False, (1, 1), (0, 1)),
        ({"exempt": True}, False, (1, 1), (0, 0)),
        ({"temporary_elsewhere": True}, False, (1, 1), (0, 0)),
        ({"suspended": True}, True, (1, 1), (0, 0)),
        ({"temporary_here": True}, False, (0, 0), (0, 0)),
    ],
)
def test_own_members_count_if_they_came_or_had_to_come(standing, barred, if_present, if_absent):
    member = MemberStanding("m", **standing)
    assert attendance_figure([Attendee(member, True, barred)]) == if_present
    assert attendance_figure([Attendee(member, False, barred)]) == if_absent
