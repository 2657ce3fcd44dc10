"""Whose screen offers a command."""

import pytest

from tests.server.session.law.scripted import (
    Scripted,
    after,
)
from tests.support.hall import hall


@pytest.mark.parametrize(
    ("command", "script", "people"),
    [
        ("check-in", "agenda", "p05 p06"),
        ("check-in", "agenda, p02 leave, p04 check-in-by-code, join p05", "p02 p04 p05 p06"),
        (
            "check-in-by-code",
            "agenda, mark-in-room p05, mark-in-room p06, p06 leave",
            "p01 p02 p03 p04 p06",
        ),
        ("leave", "agenda", "p02 p03 p04"),
    ],
)
def test_attendance_commands_are_offered_where_they_change_something(command, script, people):
    assert after(script).offered_to(command) == people


@pytest.mark.parametrize(
    ("command", "script", "people"),
    [
        ("say", "report", ""),
        ("say", "report, allow-chat", "p01 p02 p03 p04"),
        ("say", "one-room secret-report: report, allow-chat", ""),
        ("ask-floor", "report, give-floor p02, p04 ask-floor", "p01 p03"),
        ("withdraw-floor", "report, p04 ask-floor", "p04"),
        ("leave-floor", "report", ""),
        ("leave-floor", "report, give-floor p02", "p02"),
        ("lower-hand", "report", ""),
        ("lower-hand", "report, p04 ask-floor", "p01"),
        ("lower-hand", "law2: agenda, p04 ask-floor", ""),
        ("lower-hand", "law2: agenda, p04 ask-floor, drop p04", "p01"),
    ],
)
def test_floor_and_chat_are_offered_to_those_who_can_use_them(command, script, people):
    assert after(script).offered_to(command) == people


@pytest.mark.parametrize(
    ("command", "script", "people"),
    [
        ("start-item", "report, finish-item i1", "p01"),
        ("start-item", "election-report: report, finish-item i1", ""),
        ("finish-item", "items", ""),
        ("finish-item", "report", "p01"),
        ("finish-item", "vote", ""),
        ("agree-minutes", "minutes", "p01"),
        ("agree-minutes", "agreed", ""),
    ],
)
def test_chair_is_offered_the_steps_that_are_left(command, script, people):
    assert after(script).offered_to(command) == people


@pytest.mark.parametrize(
    ("command", "script", "people"),
    [
        ("open-vote", "report", ""),
        ("open-vote", "motion", "p01"),
        ("open-vote", "announced", ""),
        ("open-vote", "motion, propose-motion i2, open-vote m2", ""),
        ("repeat-vote", "motion", ""),
        ("repeat-vote", "vote, void-vote m1", "p01"),
        ("repeat-vote", "vote, void-vote m1, propose-motion i2, open-vote m2", ""),
        ("repeat-vote", "vote, void-vote m1, repeat-vote m1, close-vote m2, announce m2", ""),
        ("close-vote", "vote", "p01"),
        ("close-vote", "counted", ""),
        ("announce", "motion", ""),
        ("announce", "vote", ""),
        ("announce", "counted", "p01"),
        ("cast-ballot", "motion", ""),
        ("cast-ballot", "vote, attend p06", "p01 p02 p03 p04"),
        ("enter-hand", "motion", ""),
        ("enter-hand", "vote", "p01 p03"),
        ("enter-hand", "online: vote", ""),
        ("object", "motion", ""),
        ("object", "counted", "p01 p02 p03 p04"),
    ],
)
def test_voting_commands_follow_the_stage_of_the_motion(command, script, people):
    assert after(script).offered_to(command) == people


def test_no_vote_by_name_is_offered_during_a_paper_ballot():
    m = hall("classify_member", 4).propose("classify", "p01").board("p03", "p04").press()
    assert Scripted.offered_to(m, "close-vote") == "p01"
    assert Scripted.offered_to(m, "cast-ballot") == Scripted.offered_to(m, "enter-hand") == ""


@pytest.mark.parametrize(
    ("command", "script", "people"),
    [
        ("ask-chair", "agenda, later 120", "p02 p03"),
        ("ask-chair", "agenda, later 120, drop p01", "p03"),
        ("ask-chair", "agenda, later 120, p02 ask-chair", ""),
        ("answer", "agenda", ""),
        ("answer", "agenda, later 120, p02 ask-chair", "p01"),
    ],
)
def test_presence_check_is_offered_once_while_another_possible_chair_is_connected(
    command, script, people
):
    assert after(script).offered_to(command) == people
