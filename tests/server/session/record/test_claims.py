"""Sessions in which a sentence's condition holds, and stronger words would be untrue."""

import pytest

from server.session.law import guests
from server.session.log import events
from server.session.record.record import SessionRecord
from tests.server.session.record.points import (
    CUT_BY_OUTAGE,
    OTHERS,
    at_item,
    documents,
    ended,
    opened,
)
from tests.server.verify.answering import ALL
from tests.support import callers
from tests.support.guests import let_in
from tests.support.meeting import Meeting, convened
from tests.support.sealed import sealed_texts
from tests.support.sites import (
    DEVICES,
    MAIN,
    SCHOOL,
    STATION,
    at_three_sites,
    called_without_school,
    cut_school,
    raise_hands,
    with_devices,
)


@pytest.mark.parametrize("was_connected_from_start", [True, False])
def test_lateness_that_began_before_an_outage_is_not_put_down_to_it(was_connected_from_start: bool):
    m = at_item(opened(ALL if was_connected_from_start else OTHERS)).wait(1800)
    if not was_connected_from_start:
        m.connect("p07").wait(60)
    m.server_down(120).alive(*OTHERS).wait(60).connect("p07").check_in("p07")
    for document in documents(ended(m)):
        assert "vào họp" in document
        assert CUT_BY_OUTAGE not in document


def test_second_loss_after_a_wait_is_not_put_down_to_the_outage():
    m = callers.with_callers("p04").wait(30).server_down(90)
    callers.hang_up(m, "p04").alive("p01", "p02", "p03").wait(300)
    callers.hang_up(callers.dial(m, "p04").wait(300), "p04").wait(300)
    callers.join(m, "p04")
    absences = SessionRecord(m.state).people["p04"].stated_absences
    assert [absence.by_outage for absence in absences] == [True, False]


def test_restart_in_the_roll_call_is_no_loss_of_the_quorum_of_its_own():
    m = opened().give("p01", "start-roll-call")
    for person in ALL[:4]:
        m.check_in(person)
    m.wait(30).server_down(840).wait(5).connect(*ALL)
    for person in ALL[4:]:
        m.check_in(person)
    m.give("p01", "finish-roll-call").to_items().item("i1")
    assert "Khi máy chủ chạy lại" in sealed_texts(ended(m))[0]
    for document in documents(m):
        assert "không đủ số lượng" not in document.lower()


def test_cut_site_is_not_said_to_lack_a_member_who_went_online():
    m = cut_school(at_three_sites().wait(5)).wait(30).connect("p07").check_in("p07")
    raise_hands(raise_hands(m, "p03", MAIN), "p10", STATION).wait(180)
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    for document in sealed_texts(m.give("p01", "announce", motion="m1").to_close()):
        assert "4 đồng chí ở đó không được tính có mặt trong cả hoặc một phần" in document


@pytest.mark.parametrize(("seconds", "is_explained"), [(80, True), (180, False)])
def test_annex_explains_a_stated_loss_that_costs_no_minutes(seconds: int, is_explained: bool):
    m = with_devices(cut_school(at_three_sites().wait(5)).wait(seconds), *DEVICES)
    raise_hands(m, "p03", MAIN + SCHOOL + STATION).give("p01", "close-vote", motion="m1")
    minutes, _ = sealed_texts(m.give("p01", "announce", motion="m1").to_close())
    assert "ở đó không được tính có mặt" in minutes
    assert ("không trừ vào số phút dự" in minutes) == is_explained


def test_site_whose_link_came_back_lacked_it_only_at_the_start():
    m = with_devices(called_without_school().wait(60), *DEVICES).to_items().wait(600)
    minutes, _ = sealed_texts(m.give("p01", "abandon", reason="Mưa lũ"))
    assert "Không điểm danh được vì điểm cầu không có kết nối lúc đầu giờ: " in minutes


def in_hybrid_roll_call() -> Meeting:
    m = Meeting(convened(official=4, probationary=0, mode="hybrid")).gather("p01", "p03")
    return m.open().give("p01", "start-roll-call")


def test_unfinished_roll_call_tells_the_connected_apart_and_shows_no_place_empty():
    m = in_hybrid_roll_call().give("p03", "mark-in-room", person="p01").wait(40)
    minutes, _ = sealed_texts(m.give("p01", "abandon", reason="Thiếu người"))
    assert "Đã kết nối, chưa điểm danh: đồng chí Đảng viên 03." in minutes
    assert "Chưa điểm danh: các đồng chí Đảng viên 02, Đảng viên 04." in minutes
    assert "Đảng viên 03 · 0 · Thư ký. Đã kết nối, chưa điểm danh" in minutes
    assert "kết hợp trực tuyến" in minutes


def test_session_that_a_guest_attended_online_was_not_only_in_the_room():
    m = in_hybrid_roll_call().give("p03", "mark-all-in-room", people=ALL[:4])
    guest = "g1", "Điêu Chính Quyết", "Đảng ủy xã Thử"
    m.give("p01", "finish-roll-call")
    m.append(guests.invite(m.state, events.GuestInvited(*guest, "officer", "remote", ())), "p01")
    m.append(guests.request_admission(m.state, events.GuestAsked(*guest, "")), events.SYSTEM)
    let_in(m, "g1").wait(60)
    assert "kết hợp trực tuyến" in sealed_texts(m.give("p01", "abandon", reason="Mưa lũ"))[0]


def test_member_who_moves_to_the_room_is_among_those_checked_in_there():
    m = in_hybrid_roll_call().check_in("p03")
    m.give("p03", "mark-all-in-room", people=["p01", "p02", "p04"]).give("p01", "finish-roll-call")
    m.drop("p03").wait(60).give("p01", "mark-in-room", person="p03")
    minutes, _ = sealed_texts(m.give("p01", "abandon", reason="Mưa lũ"))
    assert "Có 4 đồng chí điểm danh tại phòng họp." in minutes


def test_connected_member_who_does_not_check_in_is_not_said_to_be_kept_waiting():
    m = ended(at_item(opened()))
    minutes, report = sealed_texts(m)
    assert "Đảng viên 07 đã kết nối, chưa điểm danh từ " in minutes
    for words in ("chưa được vào họp", "chờ"):
        assert words not in (minutes + report).lower()
