"""A guest attends from entering, and every way of going ends their turn."""

import re
from collections.abc import Callable

import pytest

from server.session.law import guests
from server.session.log import events
from tests.server.verify.answering import answers
from tests.support.evidence import faults
from tests.support.guests import NAMES, asks, leaves, let_in
from tests.support.meeting import Meeting, meeting
from tests.support.sealed import sealed_texts

MINUTE = 60


def at_first_item() -> Meeting:
    """Returns a session at 19:30."""
    return meeting().gather().wait(10 * MINUTE).open().roll_call().to_items().item("i1")


def page_is_closed(m: Meeting) -> Meeting:
    m.wait(125).append(guests.timeout_events(m.state, [], m.now), events.SYSTEM)
    return m


def is_uninvited(m: Meeting) -> Meeting:
    m.append(guests.uninvite(m.state, "g1"), "p01")
    return m


def is_dismissed(m: Meeting) -> Meeting:
    return m.give("p01", "answer-guest", guest="g1", admitted=False)


def is_sent_out_for_a_recess(m: Meeting) -> Meeting:
    return m.give("p01", "recess").give("p01", "resume")


def closed(m: Meeting) -> Meeting:
    m.give("p01", "finish-item", item="i1").item("i2")
    return m.voted(p01="approve", p02="approve", p03="approve").to_close()


def test_guest_who_never_takes_up_the_admission_does_not_attend() -> None:
    m = asks(at_first_item()).wait(100).give("p01", "answer-guest", guest="g1", admitted=True)
    m.refused("p01", "give-floor", person="g1")
    minutes, report = sealed_texts(closed(page_is_closed(m)))
    assert NAMES["g1"] not in minutes.partition("PHỤ LỤC")[0] + report


def test_guest_attends_from_entering_and_not_from_the_admission() -> None:
    m = asks(at_first_item()).give("p01", "answer-guest", guest="g1", admitted=True)
    m.wait(MINUTE).append(guests.enter(m.state, "g1"), events.SYSTEM)
    assert "dự trực tuyến từ 19 giờ 31" in sealed_texts(closed(m))[0]


@pytest.mark.parametrize(
    "goes", [page_is_closed, leaves, is_uninvited, is_dismissed, is_sent_out_for_a_recess]
)
def test_every_way_of_going_ends_the_turn(goes: Callable[[Meeting], Meeting]) -> None:
    m = let_in(asks(at_first_item(), kind="speaker"), "g1").give("p01", "give-floor", person="g1")
    assert goes(m).state.floor is None
    found = answers(closed(m.give("p01", "give-floor", person="p04")))
    assert [
        g.sentence for g in found.lawful.grounds + found.intact.grounds if g.tone == "bad"
    ] == []


def test_departures_are_ordered_by_time() -> None:
    m = let_in(let_in(asks(asks(at_first_item()), "g2"), "g1"), "g2")
    leaves(leaves(m.wait(5 * MINUTE), "g2").wait(5 * MINUTE), "g1")
    minutes, _ = sealed_texts(closed(m))
    first, second = (
        "Vũ Văn Tư thôi dự họp trực tuyến lúc 19 giờ 35",
        "Bế Thị Cán thôi dự họp trực tuyến lúc 19 giờ 40",
    )
    assert minutes.index(first) < minutes.index(second)


def test_departure_of_an_announced_officer_is_stated() -> None:
    m = at_first_item()
    request = events.GuestAsked("g1", NAMES["g1"], "Đảng ủy xã Thử", "dispatch")
    m.append(guests.request_admission(m.state, request), events.SYSTEM)
    for document in sealed_texts(closed(leaves(let_in(m, "g1").wait(MINUTE)))):
        assert "Đồng chí Bế Thị Cán của cấp trên thôi dự họp trực tuyến lúc 19 giờ 31." in document


def test_time_in_the_waiting_room_is_only_in_the_annex() -> None:
    m = let_in(asks(at_first_item(), kind="speaker"), "g1")
    minutes, report = sealed_texts(closed(let_in(is_sent_out_for_a_recess(m), "g1")))
    body, annex = minutes.split("PHỤ LỤC")
    for words in ("ra phòng chờ", "vào lại"):
        assert words in annex
        assert words not in body + report


def test_guest_who_is_never_admitted_is_named_only_in_the_annex() -> None:
    minutes, report = sealed_texts(closed(leaves(asks(at_first_item()).wait(20 * MINUTE))))
    body, annex = minutes.split("PHỤ LỤC")
    assert (
        "Khách mời Bế Thị Cán (Đảng ủy xã Thử) ở phòng chờ từ 19 giờ 30 đến 19 giờ 50, "
        "và không dự họp."
    ) in annex
    assert NAMES["g1"] not in body + report


@pytest.mark.parametrize(("minutes", "waits"), [(1, []), (19, ["từ 19 giờ 30 đến 19 giờ 49"])])
def test_long_wait_before_the_admission_is_in_the_annex(minutes: int, waits: list[str]) -> None:
    m = let_in(asks(at_first_item(), kind="speaker").wait(minutes * MINUTE), "g1")
    let_in(is_sent_out_for_a_recess(m).wait(10 * MINUTE), "g1")
    assert re.findall(r"Cán ở phòng chờ ([^.]*)", sealed_texts(closed(m))[0]) == waits


@pytest.mark.parametrize("is_first", [True, False])
def test_guest_who_gives_up_before_a_late_opening_is_in_the_annex(is_first: bool) -> None:
    m = meeting() if is_first else meeting().gather()
    who = "g1", NAMES["g1"], "Đảng ủy xã Thử"
    m.append(guests.invite(m.state, events.GuestInvited(*who, "officer", "remote", ())), "p01")
    request = events.GuestAsked(*who, "")
    assert guests.arrival_events(m.state, request, m.now) == []  # before the summoned time
    m.now = m.state.starts_at
    m.append(guests.arrival_events(m.state, request, m.now), events.SYSTEM)
    page_is_closed(m.wait(33 * MINUTE)).wait(5 * MINUTE)
    if is_first:
        m.gather()
    minutes, _ = sealed_texts(closed(m.open().roll_call().to_items().item("i1")))
    assert "ở phòng chờ từ 19 giờ 30 đến 20 giờ 05, và không dự họp." in minutes
    assert faults(m.entries) == []


def test_wait_of_a_guest_whom_an_outage_cuts_off_ends_with_the_outage() -> None:
    m = asks(at_first_item()).wait(10 * MINUTE)
    members = m.connected()
    m.server_down(4 * MINUTE).alive(*members)
    m.append(guests.timeout_events(m.state, [], m.now), events.SYSTEM)
    assert "đến 19 giờ 40, và không dự họp" in sealed_texts(closed(m))[0]


def test_guest_whom_an_outage_cuts_off_has_not_left() -> None:
    m = let_in(asks(at_first_item()), "g1").wait(10 * MINUTE)
    members = m.connected()
    m.server_down(4 * MINUTE).alive(*members)
    m.append(guests.timeout_events(m.state, [], m.now), events.SYSTEM)
    for document in sealed_texts(closed(m)):
        assert "Bế Thị Cán bị ngắt kết nối lúc 19 giờ 40 do máy chủ ngừng hoạt động" in document
        assert "rời họp" not in document
