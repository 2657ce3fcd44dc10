"""The checks of role and stage that all commands share."""

import pytest

from tests.server.session.law.scripted import (
    outcome,
)


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("agenda, p99 leave", "not_participant"),
        ("agenda, remove p04, p04 leave", "not_participant"),
        ("agenda, suspend p04, p04 leave", "may_not_attend"),
        ("agenda, p02 note", "not_chair_or_secretary"),
        ("agenda, end-leaderless", "not_secretary"),
        ("agenda, p03 take-chair", "not_deputy"),
        ("agenda, p04 ask-chair", "not_deputy_or_secretary"),
        ("roll, mark-absent p03, p03 note", "not_checked_in"),
    ],
)
def test_command_needs_its_role(script, expected):
    assert outcome(script) == expected


def test_minute_taker_who_went_home_is_not_refused_for_absence_after_the_close():
    assert outcome("agreed, p03 leave, close, p03 correct-report") == "report_not_returned"


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("opened, abandon, start-roll-call", "ended"),
        ("motion, open-vote m9", "motion_unknown"),
        ("counted, recess", "vote_not_announced"),
    ],
)
def test_refusal_names_what_stands_in_the_way(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("agenda, join p04, drop p04, name-secretary p04", "caller_takes_no_office"),
        (
            "agenda, join p05, hang_up p05, connect p05, name-secretary p05",
            "caller_takes_no_office",
        ),
    ],
)
def test_member_who_counts_only_through_a_call_takes_no_office(script, expected):
    assert outcome(script) == expected
