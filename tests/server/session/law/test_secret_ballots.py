"""When a vote on devices may get its key, open, close and be announced."""

from dataclasses import replace

import pytest

from server.session.law import secret_ballots, votes
from server.session.law.context import CommandContext
from server.session.law.refusal import Unlawful
from tests.server.session.law.voters import (
    cell,
    closed_box,
    open_box,
    played_once,
    reprimand,
    with_devices,
)
from tests.support.hall import people
from tests.support.meeting import refusal_code

MOMENTS = {
    "one room": lambda: cell().propose("reprimand", "p02"),
    "no board": lambda: with_devices().propose("reprimand", "p02"),
    "open motion": lambda: with_devices().move(),
    "three in the room": lambda: reprimand("hybrid", afar=("p01", "p02")),
    "two in the room": lambda: reprimand("hybrid", afar=("p01", "p02", "p03")),
    "key requested": lambda: reprimand("hybrid").on_motion("request-box"),
    "on paper": lambda: reprimand("hybrid").open_vote(),
    "keying": reprimand,
    "ready": lambda: reprimand().keyed(),
    "replaced": lambda: reprimand().propose("warning", "p02"),
    "postponed": lambda: reprimand().postpone(),
    "another vote": lambda: reprimand().move().open_vote("m3"),
    "void": lambda: open_box().void(),
    "closed": closed_box,
    "one share": lambda: closed_box().shared("cell", "p03"),
    "two shares": lambda: closed_box().shared("cell", "p03", "p04"),
    "counted": lambda: closed_box().counted(),
}


@pytest.mark.parametrize(
    ("moment", "method"),
    [
        ("one room", "paper"),
        ("three in the room", "either"),
        ("two in the room", "devices"),
        ("key requested", "devices"),
        ("on paper", "paper"),
        ("void", "devices"),
    ],
)
def test_chair_chooses_the_method_while_both_are_possible_and_none_has_begun(moment, method):
    m = MOMENTS[moment]()
    assert secret_ballots.method_for(m.state, m.motion) == method


@pytest.mark.parametrize(
    ("moment", "offered", "code"),
    [
        ("three in the room", True, None),
        ("no board", True, "box_board_missing"),
        ("replaced", True, "motion_replaced"),
        ("one room", False, "box_not_allowed"),
        ("open motion", False, "box_not_secret"),
        ("postponed", False, "item_not_current"),
        ("another vote", False, "vote_still_open"),
        ("void", False, "motion_not_proposed"),
    ],
)
def test_key_is_requested_only_for_a_secret_motion_that_awaits_its_vote(moment, offered, code):
    m = MOMENTS[moment]()
    assert bool(m.offered("request-box")) == offered
    assert refusal_code(m.give, "p01", "request-box", motion="m1") == code


def test_key_is_held_by_the_counters_who_are_neither_named_nor_left_out():
    m = reprimand().propose("warning", "p04")
    assert (m.box.board, m.box.attempt) == (("p03", "p05"), 1)
    assert refusal_code(m.on_motion, "request-box", without=["p05"]) == "box_board_missing"


def test_opening_needs_a_key_of_the_present_board():
    assert reprimand("hybrid").not_opened(on_devices=True).code == "box_not_requested"
    m = reprimand().keyed().move().board("p01", "p06")
    assert refusal_code(m.open_vote) == "box_not_requested"


@pytest.mark.parametrize(("most", "rows", "fitting"), [(5, 5, None), (4, 5, 4), (4, 1, 1)])
def test_oversized_vote_is_refused_with_the_rows_that_would_fit(monkeypatch, most, rows, fitting):
    m = reprimand().propose("classify", *people(1, rows))
    monkeypatch.setattr(secret_ballots, "most_voters", lambda *_: most)
    assert m.not_opened().params.get("fitting") == fitting


def test_opening_needs_devices_for_the_fewest_ballots_that_may_be_counted():
    m = reprimand("hybrid").on_motion("request-box").keyed().drop("p02", "p05")
    assert m.not_opened().code == "box_without_device"
    assert m.drop("p01").not_opened().params == {"found": 2, "needed": 3}


def test_voter_needs_no_device_after_voting_until_the_vote_is_voided():
    m = reprimand("hybrid").opened().votes("p02").drop("p02", "p04", "p06")
    assert secret_ballots.without_device(m.state, m.motion) == ["p04"]
    assert secret_ballots.without_device(m.void().state, m.motion) == ["p02", "p04"]


def test_fewest_ballots_are_fixed_at_the_opening_until_the_vote_is_voided():
    m = reprimand(exempt=1).opened().give("p07", "leave").votes("p01", "p02", "p03")
    assert m.refused("p01", "close-vote", motion="m1").params == {"found": 3, "needed": 4}
    assert secret_ballots.minimum(m.void().state, m.motion) == 3


def check_next_step(m, *lost: str) -> None:
    """Checks the opening or the announcement, with these counters' key parts reported lost."""
    facts = replace(m.facts(), without_part=frozenset((m.box.id, person) for person in lost))
    context = CommandContext(m.state, None, "p01", m.now, facts)
    if m.state.pending:
        votes.require_announceable(context, m.motion)
    else:
        votes.require_openable(context, m.motion, on_devices=True)


@pytest.mark.parametrize(
    ("moment", "lost", "away", "code"),
    [
        ("keying", "", "p03", "box_keying"),
        ("keying", "p03", "", "box_parts_lost"),
        ("ready", "p03", "", None),
        ("ready", "", "p03", None),
        ("ready", "p03", "p04", "box_parts_lost"),
        ("ready", "", "p03 p04", "box_key_holders_gone"),
        ("closed", "p03 p04", "", "box_parts_lost_closed"),
        ("closed", "", "p03 p04", "box_board_gone"),
        ("one share", "p03 p04", "", "box_not_opened"),
        ("one share", "", "p03 p04", "box_not_opened"),
        ("two shares", "p03 p04 p05", "", "box_counting"),
        ("counted", "p03 p04 p05", "", None),
    ],
)
def test_all_three_counters_make_the_key_and_any_two_open_the_box(moment, lost, away, code):
    m = MOMENTS[moment]().drop(*away.split())
    assert refusal_code(check_next_step, m, *lost.split()) == code


def test_refusal_for_lost_parts_names_every_counter_who_cannot_help():
    with pytest.raises(Unlawful) as refused:
        check_next_step(reprimand().drop("p03"), "p05")
    assert refused.value.params == {"names": "Đảng viên 03, Đảng viên 05"}


def test_slip_is_offered_to_checked_in_voters_while_the_box_is_open():
    m = open_box().give("p05", "leave")
    assert m.offered("show-slip") == ["p01", "p02", "p03", "p04"]
    assert m.give("p02", "show-slip", motion="m1").offered("hide-slip") == ["p02"]
    assert m.give("p02", "hide-slip", motion="m1").offered("hide-slip") == []


@pytest.mark.parametrize(
    ("moment", "code"),
    [("ready", "vote_not_open"), ("on paper", "vote_not_open"), ("closed", None)],
)
def test_slip_is_neither_shown_nor_hidden_without_an_open_box(moment, code):
    m = MOMENTS[moment]()
    seq = m.state.seq
    assert m.offered("show-slip") == m.offered("hide-slip") == []
    assert refusal_code(m.on_motion, "show-slip") == code
    assert m.on_motion("hide-slip").state.seq == seq


def exposed(m) -> list[str] | None:
    return secret_ballots.exposed_by_repeat(m.state, m.motion)


@played_once
def voided_count():
    """Returns a session that voided the counted ballots of p01 to p03."""
    return closed_box().counted().void()


def test_only_a_voided_count_of_the_same_question_can_expose_a_voter():
    assert exposed(voided_count()) == ["p04", "p05"]
    assert exposed(closed_box().void()) is None
    assert exposed(closed_box().counted()) is None
    assert exposed(voided_count().propose("warning", "p02")) is None


def test_repeat_exposes_voters_once_it_differs_by_at_most_two():
    m = voided_count().on_motion("repeat-vote").keyed()
    assert exposed(m) == []
    assert exposed(m.votes("p01")) == ["p02", "p03"]


def test_voided_paper_count_exposes_those_who_cannot_vote_again():
    m = reprimand("hybrid").collected().entered([3, 2, 0]).confirm().void()
    assert exposed(m.copy().drop("p02")) == ["p02"]
    assert exposed(m.give("p05", "leave").on_motion("repeat-vote")) == ["p05"]
