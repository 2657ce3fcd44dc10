"""Tests where a member is who rang in, or went online, while their room had no link."""

import re
from collections.abc import Callable
from dataclasses import replace

import pytest

from server.session.log.attendance import present
from server.session.log.stages import Stage
from server.session.record.record import SessionRecord
from server.session.view.closing_check import closing_check
from server.verify.log.vote_history import read_history
from tests.server.session.record.absentees import assert_score_is_verified, verdict_points
from tests.support import callers
from tests.support.evidence import verified
from tests.support.meeting import Meeting, convened
from tests.support.scored import closed
from tests.support.sealed import sealed_texts, timed_texts
from tests.support.sites import (
    DEVICES,
    MAIN,
    SCHOOL,
    STATION,
    called_without_school,
    cut_school,
    raise_hands,
    with_devices,
    with_sites_named,
)

pytestmark = pytest.mark.slow

CALLER = "p07"


def seated() -> Meeting:
    m = with_sites_named(callers.TELEPHONE_RULING)
    m.give("p03", "mark-all-in-room", people=MAIN + SCHOOL + STATION)
    return m.give("p01", "finish-roll-call").to_items()


def admit(m: Meeting) -> Meeting:
    body = callers.call(m, CALLER)
    return (
        m.give("p01", "admit-call", **body)
        .give("p01", "vouch", **body)
        .give("p03", "vouch", **body)
    )


STEPS: dict[str, Callable[[Meeting], object]] = {
    "cut": cut_school,
    "link": lambda m: with_devices(m, *DEVICES),
    "dial": lambda m: callers.dial(m, CALLER),
    "admit": admit,
    "hang": lambda m: callers.hang_up(m, CALLER),
    "end": lambda m: m.give("p01", "end-call", **callers.call(m, CALLER)),
    "hold": lambda m: m.give("p01", "hold-telephones", held=True),
    "connect": lambda m: m.connect(CALLER),
    "online": lambda m: m.check_in(CALLER),
    "drop": lambda m: m.drop(CALLER),
    "strike": lambda m: m.give("p03", "strike-check-in", person=CALLER),
    "no-hall": with_devices,
    "leave": lambda m: m.give(CALLER, "leave"),
}


def after(m: Meeting, steps: str, seconds: int = 300) -> Meeting:
    """Takes the steps, and checks after each that the verifier counts the same members."""
    for step in steps.split():
        STEPS[step](m.wait(seconds))
        assert set(read_history(verified(m.entries)).roll.present) == set(present(m.state))
    return m


def decided(m: Meeting, voters: list[str]) -> Meeting:
    raise_hands(m.to_vote().open_vote(), "p03", voters).wait(60)
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True).wait(30)
    return m.give("p01", "announce", motion="m1")


@pytest.mark.parametrize(
    ("steps", "is_present"),
    [
        ("cut dial admit link hang", True),
        ("cut dial admit link end", True),
        ("cut dial admit hang link", True),
        ("dial cut admit link hang", True),
        ("cut dial link admit hang", True),
        ("cut dial admit hold link hang", True),
        ("cut dial admit hang dial admit link hang", True),
        ("cut connect link drop", True),
        ("cut dial admit hang", False),
        ("cut dial admit hold hang", False),
        ("dial admit hang", False),
        ("cut dial link strike admit hang", False),
        ("leave cut dial admit link hang", False),
        ("cut dial admit leave link", False),
        ("cut connect online link drop", False),
        ("cut dial admit connect online link hang drop", False),
    ],
)
def test_only_a_call_for_want_of_the_link_keeps_the_seat(steps: str, is_present: bool):
    assert (CALLER in present(after(seated(), steps).state)) == is_present


@pytest.mark.parametrize(
    ("steps", "is_present"),
    [
        ("no-hall dial admit link hang", True),
        ("no-hall dial admit hold hang", True),
        ("dial admit hang", False),
    ],
)
def test_single_hall_keeps_the_seat_too(steps: str, is_present: bool):
    m = Meeting(convened(official=7, rules=callers.TELEPHONE_RULING)).gather(*MAIN)
    with_devices(m.open().give("p01", "start-roll-call"), "main-device")
    for person in MAIN:
        m.check_in(person)
    m.give("p03", "mark-in-room", person=CALLER).give("p01", "finish-roll-call")
    assert (CALLER in present(after(m, steps).state)) == is_present


def test_call_gives_no_seat_to_a_member_whom_nobody_saw_at_the_site():
    m = after(called_without_school(callers.TELEPHONE_RULING), "dial admit link hang")
    assert CALLER not in present(m.state)


def test_caller_who_hangs_up_at_their_site_votes_there_and_loses_no_more_time():
    m = after(seated(), "cut dial admit link hang")
    m = closed(decided(m.wait(600), MAIN + SCHOOL + STATION))
    record = SessionRecord(m.state)
    assert record.people[CALLER].minutes == record.minutes - 10
    assert "Đảng viên 07 dự qua cuộc gọi điện thoại, từ" in sealed_texts(m)[0]
    assert_score_is_verified(m)


@pytest.mark.parametrize("has_link_again", [False, True])
def test_caller_who_hangs_up_at_a_site_without_a_link_attends_there_only_with_it(has_link_again):
    m = after(seated(), "cut dial admit hang").wait(600)
    if has_link_again:
        after(m, "link")
    minutes = sealed_texts(closed(decided(m, MAIN + STATION)))[0]
    returns = re.findall(r"07 dự qua cuộc gọi điện thoại, từ (\d+ giờ \d+)", minutes)
    loss_ends = re.findall(r"Đảng viên 07 mất kết nối từ .* đến (\d+ giờ \d+)", minutes)
    assert returns == (loss_ends[-1:] if has_link_again else [])


@pytest.mark.parametrize(
    ("steps", "seconds", "count"),
    [("connect online", 20, 1), ("connect online", 120, 2), ("connect drop", 20, 2)],
)
def test_member_on_the_way_online_does_not_split_the_absence_of_the_site(
    steps: str, seconds: int, count: int
):
    m = after(after(seated(), "cut").wait(300), steps, seconds)
    decided(after(m, "link"), MAIN + STATION)
    review = closing_check(SessionRecord(replace(m.state, stage=Stage.CONCLUDING)))
    assert ["Đảng viên 08" in site.names for site in review.cut_sites] == [True] * count
    closed(m)
    minutes, report = timed_texts(m)
    for document in (minutes, report, verdict_points(m)):
        assert document.count("Điểm cầu “Điểm trường bản” không có kết nối") == count
    [annex_row] = [line for line in minutes.splitlines() if "8 · Đảng viên 08" in line]
    assert annex_row.lower().count("mất kết nối") == count


def test_each_call_that_nobody_vouched_for_has_its_own_sentence():
    m = callers.with_callers()
    for person in ("p04", "p05"):
        callers.dial(m, person).give("p01", "admit-call", **callers.call(m, person))
        callers.hang_up(m, person)
    minutes, _ = timed_texts(m)
    assert minutes.count("Một cuộc gọi dùng mã của đồng chí Đảng viên 0") == 2


def test_verdict_does_not_take_the_site_of_the_chair_for_the_meeting_room():
    m = seated()
    m.give("p01", "name-site", name="Nhà bí thư", people=["p01"], devices=[]).drop("p01")
    assert "Điểm cầu của chủ trì không có kết nối 5 phút" in verdict_points(
        m.wait(300).connect("p01")
    )
