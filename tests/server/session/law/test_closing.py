"""The minutes and the end of a session."""

import pytest
from pydantic import ValidationError

from server.session.law.requests import Adjourn
from server.session.log import events
from tests.server.session.law.scripted import after, outcome


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("concluded, hand-chair p03, p03 read-minutes", "no_secretary"),
        ("minutes, read-minutes", "minutes-read"),
        ("minutes, close", "minutes_not_agreed"),
        ("agreed, read-minutes", "minutes_already_agreed"),
        ("agreed, agree-minutes", "nothing"),
    ],
)
def test_minutes_are_read_before_a_minute_taker_and_agreed_once(script, expected):
    assert outcome(script) == expected


def test_minutes_are_logged_as_read_word_for_word():
    (reading,) = after("concluded").logged("read-minutes")
    assert reading.verbatim is True


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("opened, adjourn until=2026-12-03T19:30:00+07:00", "adjourned_to_the_past"),
        ("opened, adjourn until=2026-12-03T19:30:01+07:00", "adjourned"),
        ("opened, adjourn until=2026-12-10T19:30:00", "adjourned_to_the_past"),
    ],
)
def test_session_is_adjourned_to_a_later_time_with_a_zone(script, expected):
    assert outcome(script) == expected


def test_adjournment_ends_with_the_calendar_in_vietnam():
    request = {"command_id": "adjourn-1", "reason": "Mất điện"}
    assert Adjourn(**request, until="9999-12-31T23:59:00+07:00").until.year == 9999
    with pytest.raises(ValidationError):
        Adjourn(**request, until="9999-12-31T23:59:00Z")


def test_session_without_a_pending_vote_is_abandoned_with_one_entry():
    assert after("opened").logged("abandon") == [events.Abandoned("Có việc")]
