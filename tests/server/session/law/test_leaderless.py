"""A session that nobody is there to chair."""

from datetime import timedelta

import pytest

from server.session.law.leaderless import (
    leaderless_notice,
    leaderless_since,
    leaderless_timeout_events,
)
from tests.server.session.law.scripted import (
    after,
    clock,
    outcome,
)
from tests.support.meeting import START


@pytest.mark.parametrize(
    ("script", "since"),
    [
        ("convened", None),
        ("opened", None),
        ("opened, drop p01", None),
        ("opened, drop p01, at 19:31, drop p02", "19:31"),
        ("opened, drop p02, at 19:31, drop p01", "19:31"),
        ("opened, drop p01 p02, abandon", None),
        ("no-deputy: opened, drop p01", "19:30"),
        (
            "opened, drop p01, at 19:31, drop p02, suspend p02",
            "19:30",
        ),
        ("convened, connect p03", "19:30"),
        ("convened, at 19:20, connect p01, drop p01", "19:30"),
        ("convened, at 19:20, connect p01, open, drop p01", "19:20"),
        ("opened, at 19:32, p02 ask-chair", None),
        ("opened, at 19:32, p03 ask-chair", "19:34"),
        ("opened, drop p01, at 19:32, p03 ask-chair", "19:34"),
        ("opened, at 19:32, p03 ask-chair, drop p01 p02", "19:32"),
        ("opened, at 19:32, p03 ask-chair, at 19:40, drop p02, connect p02", "19:34"),
    ],
)
def test_session_is_leaderless_once_the_last_possible_chair_is_gone_or_silent(script, since):
    assert leaderless_since(after(script).state) == (since and clock(since))


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("agenda, p03 end-leaderless", "leader_is_here"),
        ("agenda, drop p01 p02, at 19:44:59, p03 end-leaderless", "leaderless_too_short"),
        ("vote, drop p01 p02, at 19:45, p03 end-leaderless", "vote-voided abandoned"),
        ("agenda, recess, drop p01 p02, at 21:29:59, p03 end-leaderless", "leaderless_too_short"),
        ("agenda, recess, drop p01 p02, at 21:30, p03 end-leaderless", "abandoned"),
    ],
)
def test_minute_taker_ends_it_after_fifteen_minutes_or_two_hours_of_recess(script, expected):
    assert outcome(script) == expected


def test_minutes_left_to_wait_are_rounded_up():
    m = after("opened, drop p01 p02, at 19:43:59")
    assert m.refused("p03", "end-leaderless", reason="Mất điện").params == {
        "minutes": 15,
        "left": 2,
    }


@pytest.mark.parametrize(
    ("script", "reachable", "hours"),
    [
        ("opened", "08:00", 2),
        ("opened", "20:30", 3),
        ("agenda, recess", "08:00", 12),
        ("waiting", "08:00", 12),
    ],
)
def test_application_ends_it_after_a_wait_that_restarts_with_the_server(script, reachable, hours):
    state, due = after(f"{script}, drop p01 p02").state, START + timedelta(hours=hours)
    assert leaderless_timeout_events(state, clock(reachable), due - timedelta(seconds=1)) == []
    (ending,) = leaderless_timeout_events(state, clock(reachable), due)
    assert ending.leaderless_since == "2026-12-03T12:30:00.000Z"


@pytest.mark.parametrize("script", ["opened", "convened", "convened, p02 ask-chair"])
def test_session_with_a_chair_or_to_which_nobody_came_never_times_out(script):
    assert leaderless_timeout_events(after(script).state, START, START + timedelta(days=9)) == []


@pytest.mark.parametrize(
    ("script", "notice"),
    [
        ("opened", ""),
        ("convened, at 19:29, connect p03", ""),
        ("waiting, open, drop p01 p02", "Đến 21:30 hệ thống tự kết thúc."),
        (
            "opened, drop p01 p02",
            "Từ 19:45 thư ký được kết thúc buổi họp. Đến 21:30 hệ thống tự kết thúc.",
        ),
        (
            "waiting, drop p01 p02",
            "Nếu đến 07:30 ngày 04/12/2026 vẫn không có ai chủ trì, "
            "hệ thống tự kết thúc: buổi này không họp.",
        ),
    ],
)
def test_notice_says_who_ends_the_session_and_when(script, notice):
    m = after(script)
    assert leaderless_notice(m.state, None, m.now) == notice
