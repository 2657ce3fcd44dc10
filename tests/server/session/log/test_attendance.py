"""Attendance figures, the voting base and the number needed to decide."""

from dataclasses import replace

import pytest

from server.session.log import attendance
from server.session.log.events import MarkedAbsent
from tests.server.session.law.scripted import (
    Scripted,
    after,
    clock,
    roster_with,
    summons,
)
from tests.support.hall import hall


def test_members_without_a_device_are_those_in_the_room_and_not_connected():
    m = after("agenda, p04 check-in-by-code, join p02, drop p02")
    m.play("mark-in-room p05, mark-in-room p06, p06 leave")
    assert attendance.in_room_without_device(m.state) == {"p05"}


@pytest.mark.parametrize(
    ("steps", "counted"),
    [("remove p05", False), ("attend p05, p05 leave", False), ("attend p05, remove p05", True)],
)
def test_exempt_member_counts_after_coming_until_they_choose_to_leave(steps, counted):
    m = Scripted(replace(summons(), roster=roster_with(p05={"exempt": True}))).play(
        f"roll, {steps}"
    )
    assert ("p05" in attendance.base_now(m.state)) is counted


@pytest.mark.parametrize(
    ("script", "needed"),
    [
        ("items", 3),
        ("congress: items", 4),
        ("rehearsal: report", 1),
        ("unworded-first: report", 4),
        ("motion", 3),
        ("motion, propose-motion i2 decision=admit_member", 4),
        ("motion, postpone-item i2, start-item i3, open-vote m2, void-vote m2", 4),
        (
            "motion, postpone-item i2, start-item i3, open-vote m2, void-vote m2, "
            "repeat-vote m2, close-vote m3, announce m3",
            3,
        ),
    ],
)
def test_number_needed_follows_the_undecided_motion_or_else_the_quorum(script, needed):
    assert attendance.needed_now(after(script).state) == needed


def test_vote_that_never_opened_has_no_count_and_misses_nobody():
    state = after("motion, drop p04").state
    assert attendance.not_voted_and_dropped(state, state.motions["m1"]) == ()
    with pytest.raises(ValueError, match="without a base"):
        attendance.tally_of(state.motions["m1"])


def test_count_says_how_each_vote_was_cast():
    m = after("vote, cast p01 approve, join p04, press p04 approve, mark-in-room p05")
    count = attendance.tally_of(m.play("enter-hand m1 p05").state.motions["m1"])
    origins = {vote.member: vote.origin for vote in count.by_member if vote.choice}
    assert origins == {"p01": "device", "p04": "telephone", "p05": "hand"}


def test_vote_misses_the_disconnected_who_have_not_voted():
    state = after("vote, cast p02 approve, drop p02 p04").state
    assert attendance.not_voted_and_dropped(state, state.motions["m1"]) == ("p04",)


def test_paper_ballot_misses_no_remote_member():
    m = hall("classify_member", 5, afar=("p05",)).propose("classify", "p01").board("p03", "p04")
    m.press().drop("p05")
    assert attendance.not_voted_and_dropped(m.state, m.motion) == ()


def test_everybody_is_counted_once_and_visitors_are_not_the_cells_own():
    roster = roster_with(p02={"temporary": "here"}, p05={"exempt": True})
    m = Scripted(replace(summons(), roster=roster)).play("roll, attend p01 p02, p02 leave")
    m.play("mark-absent p04, mark-absent p05 with_reason=yes reason=Ốm, remove p06")
    counts = attendance.count_attendance(m.state)
    assert counts == attendance.AttendanceCounts(
        members=6,
        official=5,
        probationary=1,
        exempt=1,
        guests=1,
        attended=2,
        absent_with_reason=("p05",),
        absent=("p04",),
        uncalled=("p03",),
        turned_away=("p06",),
        own=attendance.AttendanceFigures(
            members=5,
            official=4,
            probationary=1,
            exempt=1,
            attended=1,
            absent_with_reason=1,
            absent=1,
        ),
    )
    assert counts.other_absentees == 3


def test_time_present_leaves_out_a_lost_connection():
    m = after("agenda, at 19:31, drop p04, at 19:35, connect p04")
    assert attendance.seconds_present(m.state.members["p04"], clock("19:37")) == 180


def test_false_excuse_in_the_log_takes_no_attending_member_out_of_the_base():
    m = after("congress: agenda")
    m.append([MarkedAbsent("p04", True, "Ốm")], "p01")
    assert attendance.base_now(m.state).members == ("p01", "p02", "p03", "p04", "p05")
