"""What each kind and mode of session may do."""

from dataclasses import replace

import pytest

from server.session.law.kinds import require_fit_kind
from tests.server.session.law.scripted import (
    after,
    outcome,
    result_of,
    summons,
)
from tests.support.meeting import AGENDA


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({"mode": "online"}, "nothing"),
        ({"kind": "congress", "mode": "online"}, "barred_online"),
        ({"kind": "congress", "mode": "hybrid"}, "nothing"),
        ({"items": (replace(AGENDA[0], contents=("state_secret",)),)}, "barred_online"),
        ({"kind": "group", "cell_members": 49}, "too_few_for_groups"),
        ({"kind": "group", "cell_members": 50}, "nothing"),
    ],
)
def test_kind_and_agenda_must_suit_the_mode_and_the_cell(change, expected):
    rules = after("convened").state.rules
    assert result_of(require_fit_kind, replace(summons(), **change), rules) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("group: report, propose-motion i1", "motion-proposed"),
        ("group: report, propose-motion i1 decision=resolution", "for_the_whole_cell"),
        ("one-room: roll, vouch p04", "one_room"),
    ],
)
def test_session_refuses_what_belongs_to_another_kind(script, expected):
    assert outcome(script) == expected
