"""Officers who ask to attend a session."""

import pytest

from server.session.law.guests import timeout_events
from server.session.log import events
from tests.server.session.law.scripted import after, clock, outcome


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("opened, knock g1", "guest-asked"),
        ("opened, knock g1, knock g1", "nothing"),
        ("one-room: opened, knock g1", "guest_one_room"),
        ("waiting, knock g1", "guest-asked"),  # the opening is overdue
        ("agreed, knock g1", "guests_no_more"),
    ],
)
def test_guest_may_ask_from_the_summoned_time_until_the_minutes_are_agreed(script, expected):
    assert outcome(script) == expected


def test_session_takes_twenty_requests_from_all_guests_together():
    m = after("opened")
    for _ in range(10):
        m.play("knock g1, depart g1, knock g2, depart g2")
    assert m.outcome("knock g3") == "guests_no_more"


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("opened, knock g1, depart g1", "guest-left"),
        ("opened, depart g1", "nothing"),
        ("opened, knock g1, abandon, depart g1", "nothing"),
    ],
)
def test_only_a_guest_of_a_running_session_leaves(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("opened, answer-guest g1", "guest_gone"),
        ("opened, knock g1, answer-guest g1", "guest-answered"),
        ("opened, knock g1, answer-guest g1, answer-guest g1", "nothing"),
        ("opened, knock g1, answer-guest g1, answer-guest g1 admitted=no", "guest-answered"),
        ("minutes, knock g1, agree-minutes, answer-guest g1", "guests_no_more"),
        ("minutes, knock g1, agree-minutes, answer-guest g1 admitted=no", "guest-answered"),
    ],
)
def test_guest_is_admitted_once_and_can_always_be_sent_away(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("command", "script", "people"),
    [
        ("answer-guest", "opened, knock g1, depart g1", ""),
        ("answer-guest", "opened, knock g1, depart g1, knock g2", "p01"),
    ],
)
def test_answer_is_offered_while_a_guest_is_there(command, script, people):
    assert after(script).offered_to(command) == people


@pytest.mark.parametrize(
    ("now", "expected"), [("19:31:59", []), ("19:32", [events.GuestLeft("g1")])]
)
def test_request_from_a_closed_page_lapses_after_two_minutes(now, expected):
    m = after("opened, knock g1, knock g2, knock g3, answer-guest g3")
    assert timeout_events(m.state, {"g2", "g3"}, clock(now)) == expected
