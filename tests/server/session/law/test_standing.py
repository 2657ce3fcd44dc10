"""Suspensions noted after the convening."""

from dataclasses import replace

import pytest

from tests.server.session.law.scripted import (
    Scripted,
    after,
    outcome,
    roster_with,
    summons,
)


@pytest.mark.parametrize(
    ("script", "note", "expected"),
    [
        ("waiting", "standing=as_convened", "nothing"),
        ("waiting", "standing=suspended since=2026-12-03", "standing-noted"),
        ("waiting, suspend p04", "standing=suspended since=2026-12-01", "nothing"),
        ("waiting, suspend p04", "standing=suspended since=2026-12-02", "standing-noted"),
    ],
)
def test_standing_is_noted_only_if_it_says_something_new(script, note, expected):
    assert after(script).outcome(f"note-standing p04 {note}") == expected


def test_suspension_that_the_summons_states_is_not_noted_again():
    m = Scripted(replace(summons(), roster=roster_with(p04={"suspended": True})))
    assert m.outcome("suspend p04") == "nothing"


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("waiting, suspend p04, suspend p05, open", "opened"),
        ("waiting, suspend p04, suspend p05, suspend p03, open", "cell_too_small"),
    ],
)
def test_cell_opens_with_three_official_members_left(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("mode", "steps", "expected"),
    [
        ("hybrid", "waiting", "opened"),
        ("hybrid", "waiting, suspend p04", "not_eligible"),
        ("in_room", "waiting, suspend p04", "opened"),
    ],
)
def test_eligibility_is_counted_again_only_after_a_note_and_not_in_one_room(mode, steps, expected):
    # Release 0.1.0 convened with a summer break in any month.
    students = tuple(
        replace(line, circumstance="student_summer_break") for line in summons().roster
    )
    m = Scripted(replace(summons(), mode=mode, roster=students))
    assert m.play(steps).outcome("open") == expected
