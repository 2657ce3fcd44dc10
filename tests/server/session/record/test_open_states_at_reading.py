"""The minutes are true when they are read, and the passing of time does not change them."""

from datetime import timedelta

import pytest

from server.base.times import to_text
from server.session.law.devices import recovery_wait_events
from server.session.log import events
from tests.server.session.law.scripted import Scripted, summons
from tests.support.sealed import sealed_texts
from tests.support.sites import MAIN, SCHOOL, STATION, at_three_sites, cut_school, raise_hands

pytestmark = pytest.mark.slow

KEPT_OUT = "Đã kết nối hoặc xin vào họp nhưng chưa điểm danh: đồng chí Đảng viên 05."
# Each begins at 21:06. The last reading is at 21:09.
OPEN_STATES = {
    "connect p05": KEPT_OUT,
    "dial p05": KEPT_OUT,
    "dial p05, at 21:07, hang_up p05": "xác nhận một thời gian.",
    "await_recovery p05 60": KEPT_OUT,
    "await_recovery p05 2": "tài khoản một thời gian.",
    "await_recovery p05 4": KEPT_OUT,  # lapses between the reading and the approval
    "knock g1": "Vắng không lý do: đồng chí Đảng viên 05.",  # a wait is in the annex only
    "drop p04": "Đảng viên 04 mất kết nối và chưa vào lại",
    "drop p04, dial p04": "Đảng viên 04 có cuộc gọi chờ",
    "drop p04, connect p04, drop p04": "Đảng viên 04 mất kết nối và chưa vào lại",
}
# What precedes the last reading, with the place of the open state's steps.
READINGS = {
    "first": "at 21:06, {}",
    "second": "at 21:06, {}, read-minutes, agree-minutes, petition",
    "reopened": "read-minutes, agree-minutes, at 21:03, petition, at 21:06, {}",
}
# Approved minutes end the logging of recoveries, and guests' requests.
CASES = [
    pytest.param(reading.format(steps), words, id=f"{name}: {steps}")
    for name, reading in READINGS.items()
    for steps, words in OPEN_STATES.items()
    if name != "reopened" or not steps.startswith(("await_recovery", "knock"))
]


class Session(Scripted):
    def await_recovery(self, person: str, minutes: str) -> None:
        until = self.now + timedelta(minutes=int(minutes))
        wait = events.RecoveryAwaited(person, to_text(self.now), to_text(until))
        self.append(recovery_wait_events(self.state, wait), events.SYSTEM)


@pytest.mark.parametrize(("steps", "words"), CASES)
def test_open_state_is_read_out_and_may_go_on(steps: str, words: str) -> None:
    m = Session(summons()).play("announced, connect p06, attend p06, at 21:00")
    m.play("finish-item i2, postpone-item i3, conclude")
    m.play(f"{steps}, at 21:09, read-minutes")
    assert words in m.state.minutes_text
    # `allow-chat` is an entry that changes nothing in the minutes.
    m.play("at 21:14, allow-chat, agree-minutes, at 21:20, allow-chat allowed=no, close")
    minutes, report = sealed_texts(m)
    assert words in minutes
    assert "chưa thông qua lại" not in report


@pytest.mark.parametrize("steps", ["connect p05", "dial p05"])
def test_chair_previews_a_wait_that_the_last_entry_began(steps: str) -> None:
    m = Session(summons()).play("announced, connect p06, attend p06, at 21:00")
    m.play(f"finish-item i2, postpone-item i3, conclude, at 21:06, {steps}, at 21:09")
    view = m.view("p01")
    assert KEPT_OUT in view.minutes_draft
    assert [(row.name, row.waited) for row in view.check.never_counted] == [("Đảng viên 05", True)]
    assert view.unexcused == []


@pytest.mark.parametrize("readings", [1, 2])
def test_cut_site_is_read_out_and_may_stay_cut(readings: int) -> None:
    m = raise_hands(at_three_sites(), "p03", MAIN + SCHOOL + STATION).wait(180)
    m.give("p01", "close-vote", motion="m1").wait(30).give("p01", "announce", motion="m1")
    m.wait(30).give("p01", "finish-item", item="i2").give(
        "p01", "postpone-item", item="i3", reason="Muộn"
    )
    m.give("p01", "conclude", text="Nhất trí")
    if readings == 2:
        m.give("p01", "read-minutes").give(
            "p01", "agree-minutes", minutes_hash=m.state.minutes_hash
        )
        m.give("p01", "petition", text="Xin xi măng")
    cut_school(m).wait(300).give("p01", "read-minutes")
    assert "Điểm cầu “Điểm trường bản” không có kết nối" in m.state.minutes_text
    m.wait(300).give("p01", "allow-chat", allowed=True)
    m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash).wait(300).give("p01", "close")
    assert "chưa thông qua lại" not in sealed_texts(m)[1]
