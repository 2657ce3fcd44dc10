"""Tests entering a whole room's attendance or raised hands in one command."""

from dataclasses import replace

import pytest

from server.session.law.replay import find_breaches
from server.session.log.events import Convened, HandStruck
from tests.support.evidence import faults
from tests.support.hall import people, recounted
from tests.support.meeting import Meeting, convened

ROOM = people(4, 8)


def at_roll(first: Convened | None = None) -> Meeting:
    m = Meeting(first or convened(official=8)).gather("p01", "p02", "p03").open()
    m.give("p01", "start-roll-call")
    for person in ("p01", "p02", "p03"):
        m.check_in(person)
    return m


def at_open_vote() -> Meeting:
    m = at_roll().give("p03", "mark-all-in-room", people=ROOM)
    return m.give("p01", "finish-roll-call").to_items().to_vote().open_vote()


def sheet(**choices) -> dict:
    return {"motion": "m1", "hands": [{"person": p, "choice": c} for p, c in choices.items()]}


def breaches(m: Meeting) -> list:
    return list(find_breaches(m.state.session, [entry.logged() for entry in m.entries]))


def test_bulk_show_of_hands_logs_one_entry_per_member_who_voted():
    m = at_open_vote()
    m.give("p03", "enter-hands", **sheet(p04="approve", p05="approve", p06="abstain", p07=None))
    assert [entry.type for entry in m.entries[-3:]] == ["hand-entered"] * 3
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    shown = m.view("p02").motion
    assert [(b.person, b.choice) for b in shown.ballots] == [
        ("p04", "approve"),
        ("p05", "approve"),
        ("p06", "abstain"),
    ]
    assert [p.id for p in m.view("p02").people if p.place == "in_room"] == ROOM
    assert breaches(m) == []


def test_struck_hand_is_excluded_from_tally_and_recount():
    m = at_open_vote().give("p03", "enter-hands", **sheet(**dict.fromkeys(ROOM, "approve")))
    m.give("p03", "enter-hands", **sheet(p08=None))
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    shown = m.view("p02").motion
    assert (shown.approve, shown.not_voted, shown.passed) == (4, 4, False)
    assert recounted(m) == [True]
    assert faults(m.to_close().entries) == []
    assert breaches(m) == []


def test_hand_entry_cannot_override_members_device_ballot():
    m = at_open_vote().connect("p04").certify("p04").cast("p04", "disapprove")
    m.give("p03", "enter-hands", **sheet(p04="approve", p05="approve"))
    m.give("p03", "enter-hands", **sheet(p04=None))
    shown = m.view("p01").motion
    assert (shown.approve, shown.disapprove) == (1, 1)


def test_bulk_in_room_mark_skips_remotely_checked_in_member():
    m = at_roll().give("p03", "mark-all-in-room", people=["p02", "p04"])
    places = {p.id: p.place for p in m.view("p01").people}
    assert (places["p02"], places["p04"]) == ("remote", "in_room")


@pytest.mark.parametrize(
    ("actor", "hands", "code"),
    [
        ("p03", [("p04", "approve"), ("p02", "approve")], "hand_not_in_room"),
        ("p03", [("p04", "approve"), ("p04", "abstain")], "sheet_name_twice"),
        ("p03", [("p04", "approve"), ("p99", None)], "person_unknown"),
        ("p02", [("p04", "approve")], "not_chair_or_secretary"),
    ],
)
def test_one_invalid_name_refuses_whole_bulk_hand_entry(actor, hands, code):
    m = at_open_vote()
    lines = [{"person": person, "choice": choice} for person, choice in hands]
    assert m.refused(actor, "enter-hands", motion="m1", hands=lines).code == code
    assert m.view("p01").motion.ballots == []


def test_hand_cannot_be_struck_after_vote_closes():
    m = at_open_vote().give("p03", "enter-hands", **sheet(p04="disapprove"))
    m.give("p01", "close-vote", motion="m1")
    assert m.refused("p03", "enter-hands", **sheet(p04=None)).code == "hand_motion_closed"
    m.append([HandStruck("m1", "p04")], "p03", "forged-command")
    assert [breach.type for breach in breaches(m)] == ["hand-struck"]


def test_bulk_attendance_is_refused_under_law_version_1():
    m = at_roll(first=replace(convened(official=8), law=1, wording=1))
    assert "mark-all-in-room" not in m.view("p03").may
    assert m.refused("p03", "mark-all-in-room", people=ROOM).code == "sheet_before_law"
