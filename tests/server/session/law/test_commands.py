"""Deciding a command once, and offering it."""

import pytest

from tests.server.session.law.scripted import after, outcome


def test_resent_command_is_logged_once_for_each_sender():
    m = after("roll, note command_id=same-name")
    assert m.outcome("note command_id=same-name") == "nothing"
    assert m.outcome("p03 note command_id=same-name") == "note-added"


@pytest.mark.parametrize(
    ("command", "script", "people"),
    [
        ("start-roll-call", "waiting", ""),
        ("start-roll-call", "waiting, open", ""),
        ("start-roll-call", "opened", "p01 p03"),
    ],
)
def test_command_is_offered_only_to_those_who_may_give_it_now(command, script, people):
    assert after(script).offered_to(command) == people


@pytest.mark.parametrize(
    "script",
    [
        "opened, abandon reason=",
        "items, adjourn until=2026-12-10T12:00:00Z reason=",
        "items, note-standing p05 standing=suspended since=2026-12-01 document=",
        "vote, void-vote m1 reason=",
    ],
)
def test_spaces_do_not_make_a_text_long_enough(script):
    assert outcome(f"{script}'ốm '") == "text_too_short"
    assert after(f"{script}'mưa '").entries[-1].body.count('"mưa"') == 1
