"""What a caller may do."""

import pytest

from server.session.law import telephone
from server.session.log import events
from tests.server.session.law.scripted import after, clock, outcome, result_of
from tests.support.meeting import START


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("convened, at 17:29:59, dial p05", "call_too_early"),
        ("convened, at 17:30, dial p05", "waiting-opened call-arrived"),
        ("convened, at 17:30, connect p04, at 17:29, dial p05", "call-arrived"),
        ("law2: waiting, dial p05", "telephone_not_allowed"),
        ("waiting, abandon, dial p05", "ended"),
        ("waiting, dial p99", "not_participant"),
        ("waiting, remove p05, dial p05", "not_participant"),
    ],
)
def test_member_may_call_from_the_waiting_room_until_the_end(script, expected):
    assert outcome(script) == expected


def test_log_names_a_call_by_sixteen_digits_of_its_sha256():
    logged = telephone.arrival_events(after("waiting").state, "p05", "abc", START)
    assert logged == [events.CallArrived("p05", "ba7816bf8f01cfea")]  # the example of FIPS 180


@pytest.mark.parametrize(
    ("steps", "expected"), [("dial p05", "nothing"), ("dial p05, hang_up p05", "call_over")]
)
def test_call_arrives_once(steps, expected):
    state = after(f"waiting, {steps}").state
    assert result_of(telephone.arrival_events, state, "p05", "sip-0", START) == expected


@pytest.mark.parametrize(("call", "expected"), [("sip-0", "call-ended"), ("another", "nothing")])
def test_only_the_current_call_is_ended_as_overdue_or_hung_up(call, expected):
    state = after("roll, dial p05, admit-call p05").state
    assert result_of(telephone.overdue_events, state, "p05", call, clock("19:33")) == expected
    assert result_of(telephone.ending_events, state, "p05", call) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("roll, interrupt p05", "nothing"),
        ("roll, dial p05, interrupt p05", "nothing"),
        ("roll, join p05, restore p05", "nothing"),
        ("roll, join p05, interrupt p05", "call-interrupted"),
        ("roll, join p05, interrupt p05, interrupt p05", "nothing"),
    ],
)
def test_sound_is_logged_when_it_changes_for_an_admitted_caller(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("step", "command"),
    [
        ("give-floor p04", "ask-floor"),
        ("p05 ask-floor", "withdraw-floor"),
        ("give-floor p05", "leave-floor"),
    ],
)
def test_one_key_raises_the_hand_lowers_it_or_ends_the_turn(step, command):
    state = after(f"agenda, join p05, {step}").state
    assert telephone.hand_command(state, "p05", "sip-0") == command


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("vote, press p05 approve", "call_over"),
        ("vote, press p99 approve", "call_over"),
        ("counted, join p05, press p05 approve", "vote_not_open"),
        ("vote, join p06, press p06 approve", "ballot_not_in_base"),
        ("vote, join p05, press p05 approve, press p05 approve", "nothing"),
        ("vote, join p05, press p05 approve, press p05 abstain", "telephone-ballot"),
    ],
)
def test_voter_on_the_line_casts_or_changes_a_ballot_while_the_vote_is_open(script, expected):
    assert outcome(script) == expected
