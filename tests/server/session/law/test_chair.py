"""Asking for the chair, taking it and handing it over."""

import pytest

from server.session.log import events
from tests.server.session.law.scripted import after, outcome


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("agenda, later 120, ask-chair", "already_chair"),
        ("agenda, later 119, p02 ask-chair", "chair_asked_early"),
        ("agenda, later 120, p02 ask-chair", "chair-asked"),
        ("agenda, later 120, p02 ask-chair, p03 ask-chair", "nothing"),
        ("agenda, later 120, p02 ask-chair, answer", "chair-answered"),
        ("agenda, answer", "nothing"),
        ("waiting, p02 ask-chair", "chair-asked"),
        ("waiting, at 19:20, allow-chat, at 19:29, p02 ask-chair", "chair_asked_early"),
        ("waiting, at 19:20, open, at 19:22, p02 ask-chair", "chair-asked"),
    ],
)
def test_chair_is_asked_once_after_two_idle_minutes(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("agenda, take-chair", "already_chair"),
        ("convened, later 600, p02 take-chair", "chair_is_here"),
        ("agenda, drop p01, later 59, p02 take-chair", "chair_away_too_short"),
        ("agenda, later 120, p02 ask-chair, later 119, p02 take-chair", "chair_was_asked"),
    ],
)
def test_chair_is_not_taken_a_second_early(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "seconds"),
    [
        ("agenda, later 10, drop p01, later 60", 60),
        ("agenda, later 120, p02 ask-chair, later 120", 120),
        ("agenda, later 120, p02 ask-chair, later 10, drop p01, later 60", 60),
        ("convened, at 19:20, connect p02, at 19:32", 120),
        ("convened, at 19:40, connect p02, at 19:41", 60),
    ],
)
def test_takeover_logs_how_long_the_chair_was_away(script, seconds):
    assert after(script).logged("p02 take-chair") == [events.ChairTaken("p02", seconds)]


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("agenda, hand-chair p01", "nothing"),
        ("agenda, connect p06, attend p06, hand-chair p06", "chair_must_be_official"),
        ("agenda, drop p04, hand-chair p04", "person_dropped"),
        ("agenda, drop p04, dial p04, hand-chair p04", "caller_takes_no_office"),
    ],
)
def test_chair_is_handed_to_another_connected_voter(script, expected):
    assert outcome(script) == expected
