"""The key request and the opening that the server logs by itself."""

import pytest

from server.session.law.box_follow_up import order_holds
from tests.server.session.law.voters import open_box, played_once, reprimand, with_devices


@played_once
def ordered():
    return open_box().void().on_motion("repeat-vote")


def test_key_is_requested_once_for_each_board_unless_paper_is_possible():
    assert reprimand("hybrid").motion.box is None
    assert reprimand().drop("p06").box.attempt == 1
    box = reprimand().board("p01", "p06").box
    assert (box.attempt, box.board) == (2, ("p01", "p06"))


def test_key_is_not_requested_during_a_recess():
    m = with_devices().board("p04", "p05").drop("p05").propose("reprimand", "p02")
    assert m.give("p01", "recess").connect("p05").motion.box is None
    assert m.give("p01", "resume").box.board == ("p04", "p05")


def test_request_for_a_key_is_no_order_to_open():
    m = reprimand().on_motion("request-box")
    assert not order_holds(m.state, m.box, m.now)
    assert m.keyed().motion.stage == "proposed"


@pytest.mark.parametrize(("seconds", "stage"), [(120, "open"), (121, "proposed")])
def test_order_to_open_holds_for_two_minutes(seconds, stage):
    assert ordered().wait(seconds - 1).keyed().motion.stage == stage  # the report takes a second


@pytest.mark.parametrize(
    ("obstacle", "relief"),
    [
        (lambda m: m.recorder_stops(), lambda m: m.recorder_returns()),
        (lambda m: m.drop("p04", "p05"), lambda m: m.connect("p04", "p05")),
        (
            lambda m: m.give("p01", "hand-chair", person="p02"),
            lambda m: m.give("p02", "hand-chair", person="p01"),
        ),
    ],
    ids=["recorder", "counters", "chair"],
)
def test_vote_that_could_not_open_with_its_key_does_not_open_by_itself_later(obstacle, relief):
    assert relief(obstacle(ordered()).keyed()).motion.stage == "proposed"
