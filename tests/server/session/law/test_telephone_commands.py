"""Admitting, identifying and holding callers."""

from dataclasses import replace

import pytest

from tests.server.session.law.scripted import (
    Scripted,
    outcome,
    summons,
)
from tests.server.session.showing import REPORT


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("roll, dial p05, admit-call p05, admit-call p05", "nothing"),
        ("roll, dial p05, hold-telephones, admit-call p05", "telephones_on_hold"),
        ("roll, hold-telephones, admit-call p05 call=unknown", "call_over"),
    ],
)
def test_call_is_admitted_once_and_not_during_a_hold(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("roll, dial p05, admit-call p05, vouch p05", "call-vouched"),
        ("roll, dial p05, admit-call p05, vouch p05, vouch p05", "nothing"),
        ("roll, join p05, vouch p05", "nothing"),
    ],
)
def test_each_leader_vouches_once_for_a_voice(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("agenda", "call-vouched"),
        ("agenda, p04 leave", "call-vouched checked-in"),
        ("agenda, p04 check-in-by-code", "call-vouched checked-in"),
    ],
)
def test_second_vouch_checks_in_a_caller_who_does_not_attend_remotely_yet(script, expected):
    assert outcome(f"{script}, dial p04, admit-call p04, vouch p04, p03 vouch p04") == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("roll, hold-telephones held=no", "nothing"),
        ("roll, hold-telephones, hold-telephones", "nothing"),
        ("counted, hold-telephones", "telephones-held"),
        ("motion, hold-telephones, open-vote m1, hold-telephones held=no", "telephones-held"),
    ],
)
def test_hold_is_logged_once_and_an_open_vote_only_prevents_its_start(script, expected):
    assert outcome(script) == expected


def test_caller_is_admitted_while_an_ordinary_attachment_is_shown():
    m = Scripted(replace(summons(), documents=(replace(REPORT, item_id=None),)))
    m.play("report, show-paper document=d1, dial p05")
    assert m.outcome("admit-call p05") == "call-admitted"
