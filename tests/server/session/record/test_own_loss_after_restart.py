"""A loss is put down to an outage only if the device was not heard after the restart."""

from collections.abc import Callable

import pytest

from server.session.record.record import SessionRecord
from tests.server.session.record.points import (
    CUT_BY_OUTAGE,
    OTHERS,
    at_item,
    documents,
    ended,
    opened,
)
from tests.server.verify.answering import ALL, YES
from tests.support import callers
from tests.support.guests import asks, leaves, let_in
from tests.support.meeting import Meeting
from tests.support.sites import DEVICES, at_three_sites, cut_school, with_devices

pytestmark = pytest.mark.slow

BY_OUTAGE = "do máy chủ ngừng hoạt động"


def restarted(m: Meeting) -> Meeting:
    """Every device is back before the server misses it, so only the restart is logged."""
    return m.server_down(136, heard=m.connected())


def at_work() -> Meeting:
    return opened().roll_call().to_items().item("i1").wait(300)


def member(seconds: int) -> Meeting:
    m = restarted(at_work()).wait(seconds).drop("p07")
    return ended(m.wait(300).connect("p07"))


def latecomer(seconds: int) -> Meeting:
    m = at_item(restarted(opened()).wait(seconds).drop("p07"))
    return ended(m.wait(600).connect("p07").check_in("p07"))


def waiting_member(seconds: int) -> Meeting:
    m = restarted(callers.with_callers("p04"))
    callers.hang_up(m.wait(200), "p04").wait(300)
    restarted(callers.dial(m, "p04").wait(300)).wait(seconds)
    return given_up(callers.hang_up(m, "p04").wait(300))


def caller(seconds: int) -> Meeting:
    m = restarted(callers.with_callers("p04").wait(30)).wait(seconds)
    return given_up(callers.hears(m, "p04", False).wait(300))


def guest(seconds: int) -> Meeting:
    return ended(leaves(restarted(let_in(asks(at_work()), "g1").wait(600)).wait(seconds)))


def site_with_a_page(seconds: int) -> Meeting:
    m = cut_school(at_three_sites().connect("p06")).wait(30)
    return given_up(restarted(m).wait(seconds).drop("p06").wait(300))


def given_up(m: Meeting) -> Meeting:
    return m.give("p01", "abandon", reason="Mưa lũ")


@pytest.mark.parametrize(("seconds", "is_cut"), [(0, True), (20, False), (60, False)])
@pytest.mark.parametrize(
    "session", [member, latecomer, waiting_member, caller, guest, site_with_a_page]
)
def test_only_a_loss_within_a_lease_of_the_restart_is_the_outages(
    session: Callable[[int], Meeting], seconds: int, is_cut: bool
):
    assert (BY_OUTAGE in " ".join(documents(session(seconds)))) == is_cut


@pytest.mark.parametrize("was_reported", [False, True])
def test_room_device_is_cut_if_the_recorders_first_report_lacks_it(was_reported: bool):
    m = restarted(at_three_sites().wait(5)).wait(30)
    if was_reported:
        with_devices(m, *DEVICES)
    given_up(cut_school(m).wait(300))
    assert (CUT_BY_OUTAGE in " ".join(documents(m))) != was_reported


def test_own_short_loss_after_a_restart_is_no_reconnection():
    m = restarted(at_work()).wait(40).drop("p07").wait(30).connect("p07")
    spans = SessionRecord(ended(m).state).whereabouts("p07")
    assert [span.cause for span in spans] == ["", "server_down", "", "disconnected", ""]


@pytest.mark.parametrize(("seconds", "outcome"), [(0, "outage"), (16, "disconnected")])
def test_ballot_is_lost_to_the_outage_only_by_a_voter_whom_it_cut_off(seconds: int, outcome: str):
    m = at_work().give("p01", "finish-item", item="i1").item("i2").open_vote()
    restarted(m).wait(seconds).drop(ALL[-1]).wait(180)
    for person in OTHERS:
        m.cast(person, YES, "m1")
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    assert list(SessionRecord(m.state).votes["m1"].those(outcome)) == ["p07"]
