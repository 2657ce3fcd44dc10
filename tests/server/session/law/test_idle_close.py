"""The application ends a session only when it is not in use, and warns first."""

from dataclasses import replace
from datetime import timedelta

import pytest

from server.session.law.closing import closing_events
from server.session.law.replay import find_breaches
from server.session.law.timeouts import timeout_events
from server.session.log.events import SYSTEM
from server.session.log.stages import ENDED
from tests.server.session.law.scripted import Scripted, summons
from tests.support.evidence import faults
from tests.support.meeting import START
from tests.support.sealed import sealed_texts

APPROVED = "concluded, at 21:00, read-minutes, agree-minutes"


def approved(steps="", **change):
    meeting = Scripted(replace(summons(), **change)).play(APPROVED)
    return meeting.play(steps) if steps else meeting


def due_after(meeting, minutes, reachable_since=START):
    meeting.now = meeting.state.time + timedelta(minutes=minutes)
    return timeout_events(meeting.state, reachable_since, meeting.now)


def warning_after(meeting, minutes):
    meeting.now = meeting.state.time + timedelta(minutes=minutes)
    return meeting.view("p04").ends_itself_at


ENDINGS = [
    (APPROVED, 30),
    (f"{APPROVED}, give-floor p04", 180),
    (f"{APPROVED}, recess", 180),
    (f"{APPROVED}, drop p01 p02", 30),
    ("agenda, drop p01 p02", 120),
    ("agenda, recess, drop p01 p02", 720),
]


@pytest.mark.parametrize(("script", "minutes"), ENDINGS)
def test_every_ending_follows_a_warning_and_the_verifier_accepts_it(script, minutes):
    meeting = Scripted(summons()).play(script)
    assert warning_after(meeting, minutes - 6) is None
    assert warning_after(meeting, minutes - 5) == meeting.state.time + timedelta(minutes=minutes)
    assert due_after(meeting, minutes - 1) == []
    meeting.append(due_after(meeting, minutes), SYSTEM)
    assert meeting.state.stage in ENDED
    assert faults(meeting.entries) == []


@pytest.mark.parametrize("law", [5, 6])
@pytest.mark.parametrize(("script", "minutes"), ENDINGS)
def test_one_press_of_any_member_answers_the_warning(script, minutes, law):
    meeting = Scripted(replace(summons(), law=law)).play(script)
    assert warning_after(meeting, minutes - 1)
    meeting.give("p04", "keep-open").give("p05", "keep-open")
    assert meeting.entries[-1].actor == "p04"
    assert warning_after(meeting, 24) is None
    assert due_after(meeting, 29) == []
    meeting.append(due_after(meeting, 180), SYSTEM)
    assert meeting.state.stage in ENDED
    assert faults(meeting.entries) == []
    assert list(find_breaches("s1", [entry.logged() for entry in meeting.entries])) == []


def test_chat_restarts_the_wait():
    meeting = approved().give("p01", "allow-chat", allowed=True).wait(20 * 60)
    meeting.give("p04", "say", text="Còn một việc")
    assert due_after(meeting, 29) == []


def test_changed_minutes_that_lose_their_quorum_close_only_after_a_warning():
    meeting = approved("note p04, at 22:00, drop p03 p04 p05")
    assert warning_after(meeting, 0)
    assert due_after(meeting, 4) == []
    assert due_after(meeting, 5)


def test_minutes_end_at_the_approval_and_say_who_closed_the_room():
    meeting = approved()
    meeting.append(due_after(meeting, 30), SYSTEM)
    minutes = sealed_texts(meeting)[0]
    assert "Hội nghị kết thúc lúc 21 giờ 00" in minutes
    assert "Hệ thống tự đóng phòng họp lúc 21 giờ 30" in minutes


def test_step_of_a_member_restarts_the_wait():
    meeting = approved("at 21:20, p04 ask-floor")
    assert due_after(meeting, 29) == []
    assert due_after(meeting, 30)


def test_wait_restarts_after_the_server_was_down():
    meeting = approved()
    back_at = meeting.now + timedelta(minutes=20)
    assert due_after(meeting, 49, back_at) == []
    assert due_after(meeting, 51, back_at)


@pytest.mark.parametrize("steps", ["note p04", "reopen-item item=i1"])
def test_minutes_that_must_be_read_again_do_not_close_the_session(steps):
    assert due_after(approved(steps), 60) == []


def test_session_of_an_earlier_law_stays_open():
    assert due_after(approved(law=4, wording=4), 60) == []


@pytest.mark.parametrize(("law", "minutes"), [(5, 29), (4, 31)])
def test_verifier_refuses_a_close_that_was_not_due(law, minutes):
    meeting = approved(law=law, wording=law)
    meeting.now += timedelta(minutes=minutes)
    meeting.append(closing_events(meeting.state, meeting.now), SYSTEM)
    assert any("(closed) không do người" in fault for fault in faults(meeting.entries))


def test_banner_of_a_leaderless_session_gives_the_earlier_end():
    meeting = approved("drop p01 p02").wait(60)
    assert "Đến 21:30 hệ thống tự kết thúc" in meeting.view("p03").leaderless
