"""The keypad menu casts only what the caller has heard read back."""

from dataclasses import replace

import pytest

from server.meeting.calls.telephone.menu import Cast, Menu
from server.meeting.calls.telephone.situation import Situation

VOTING = Situation("admitted", vouched=True, motion="m1")


@pytest.fixture
def menu() -> Menu:
    """A menu whose caller has heard "approve" read back."""
    menu = Menu()
    menu.update(VOTING)
    assert menu.played(menu.press("1")) == ["confirm"]
    return menu


def test_confirmation_casts_once(menu: Menu):
    assert [menu.press("#"), menu.press("#")] == [Cast("m1", "approve"), []]


def test_new_choice_needs_its_own_read_back(menu: Menu):
    read_back = menu.press("2")
    assert menu.press("#") == []
    menu.played(read_back)
    assert menu.press("#") == Cast("m1", "disapprove")


def test_star_cancels_the_choice(menu: Menu):
    assert "vote_open" in menu.press("*")
    assert menu.press("#") == []


@pytest.mark.parametrize("change", [replace(VOTING, motion="m2"), Situation("held")])
def test_choice_does_not_outlast_its_motion_or_a_hold(menu: Menu, change: Situation):
    assert menu.update(change)[0] == "ballot_refused"
    menu.update(VOTING)
    assert menu.press("#") == []


def test_announcement_is_followed_by_the_read_back_again(menu: Menu):
    assert menu.update(replace(VOTING, floor=True)) == ["floor", "muted", "chose_approve"]


@pytest.mark.parametrize(
    ("situation", "answer"),
    [
        (Situation("waiting"), "waiting"),
        (Situation("held"), "held"),
        (Situation("admitted"), "not_vouched"),
        (Situation("admitted", vouched=True), "no_vote"),
        (Situation("held", secret_vote=True), "secret_vote"),
    ],
)
def test_caller_without_a_ballot_hears_why(menu: Menu, situation: Situation, answer: str):
    menu.update(situation)
    assert menu.press("1")[0] == answer


def test_caller_is_reminded_until_the_ballot_is_cast(menu: Menu):
    assert menu.played(menu.reminder()) == ["confirm"]
    menu.press("*")
    assert menu.reminder() == ["vote_open"]
    menu.update(replace(VOTING, voted=True))
    assert menu.reminder() == []
