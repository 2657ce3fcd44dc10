"""Convening a session, and changing it before the opening."""

from dataclasses import replace

import pytest

from server.session.law.convened import (
    add_document,
    amend_summons,
    cancel,
    require_convenable,
    reschedule,
    withdraw_document,
)
from server.session.log import events
from tests.server.session.law.scripted import (
    Scripted,
    after,
    clock,
    result_of,
    roster_with,
    summons,
)

PAPER = events.DocumentLine(
    id="d1",
    item_id=None,
    name="Báo cáo",
    pages=1,
    size=1,
    sha256="0" * 64,
    uploaded_at="2026-12-02T12:30:00.000Z",
)
LATE_PAPER = replace(PAPER, id="d2", uploaded_at="2026-12-02T12:30:01.000Z")
PROBATIONARY, NEARBY = {"official": False}, {"circumstance": "none"}


def permit(date, valid_until):
    return {"authorisation": replace(summons().authorisation, date=date, valid_until=valid_until)}


def figures(**change):
    return {"eligibility": replace(summons().eligibility, **change)}


def convening(**change):
    return result_of(require_convenable, replace(summons(), **change), clock("00:00"))


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({}, "nothing"),
        ({"deputy": None}, "nothing"),
        ({"chair": "p99"}, "roster_invalid"),
        ({"deputy": "p99"}, "roster_invalid"),
        ({"rule_version": "another"}, "roster_invalid"),
        ({"documents": (PAPER,)}, "nothing"),
        ({"documents": (LATE_PAPER,)}, "document_late"),
        ({"documents": (replace(LATE_PAPER, late_reason="Mới nhận"),)}, "nothing"),
    ],
)
def test_summons_needs_known_leaders_its_own_rules_and_papers_a_day_ahead(change, expected):
    assert convening(**change) == expected


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ({"p05": {"id": "p04"}}, "roster_invalid"),
        ({"p05": {"member_id": "member4"}}, "roster_invalid"),
        (dict.fromkeys(("p04", "p05"), PROBATIONARY), "nothing"),
        (dict.fromkeys(("p03", "p04", "p05"), PROBATIONARY), "cell_too_small"),
    ],
)
def test_roster_lists_everybody_once_and_three_official_members(lines, expected):
    assert convening(roster=roster_with(**lines)) == expected


@pytest.mark.parametrize(
    ("date", "valid_until", "expected"),
    [
        ("2026-12-03", "2026-12-03", "nothing"),
        ("2026-01-05", "2026-12-02", "authorisation_expired"),
        ("2026-12-04", "2026-12-31", "authorisation_later"),
    ],
)
def test_permit_must_be_in_force_except_in_one_room(date, valid_until, expected):
    assert convening(**permit(date, valid_until)) == expected
    assert convening(**permit(date, valid_until), mode="in_room") == "nothing"


def test_cell_that_can_gather_convenes_only_in_one_room():
    assert convening(**figures(eligible=False)) == "not_eligible"
    assert convening(**figures(eligible=False), mode="in_room") == "nothing"


@pytest.mark.parametrize(
    ("script", "utc", "place", "expected"),
    [
        ("convened", "12:30", "Trực tuyến", "nothing"),
        ("convened", "12:30", "Nhà văn hóa", "rescheduled"),
        ("convened", "01:01", "Trực tuyến", "rescheduled"),
        ("convened", "01:00", "Trực tuyến", "rescheduled_to_the_past"),
        ("waiting", "13:00", "Trực tuyến", "gathered_already"),
        ("opened", "13:00", "Trực tuyến", "opened_already"),
    ],
)
def test_session_moves_to_a_future_time_until_people_gather(script, utc, place, expected):
    to = events.Rescheduled(f"2026-12-03T{utc}:00.000Z", place, "Mưa", summons().authorisation)
    assert result_of(reschedule, after(script).state, "p01", to, clock("08:00")) == expected


@pytest.mark.parametrize(
    ("script", "sender", "expected"),
    [
        ("waiting", "p02", "abandoned"),
        ("group: waiting", events.CONVENER, "abandoned"),
        ("waiting, suspend p02", "p02", "not_participant"),
        ("opened", "p02", "opened_already"),
        ("waiting, abandon", "p02", "ended"),
    ],
)
def test_leader_in_good_standing_cancels_until_the_opening(script, sender, expected):
    assert result_of(cancel, after(script).state, sender, "Mưa") == expected


def test_attachment_is_added_and_withdrawn_once():
    m = after("convened")
    m.append(add_document(m.state, "p01", PAPER, None, ""), "p01")
    assert m.state.documents == (PAPER,)
    assert add_document(m.state, "p01", PAPER, None, "") == []
    assert result_of(withdraw_document, m.state, "p01", "d9", "Nhầm") == "document_unknown"
    m.append(withdraw_document(m.state, "p01", "d1", "Nhầm"), "p01")
    assert m.state.documents == ()
    assert withdraw_document(m.state, "p01", "d1", "Nhầm") == []


def test_replaced_attachment_names_its_successor():
    state = Scripted(replace(summons(), documents=(PAPER,))).state
    assert add_document(state, "p02", LATE_PAPER, "d1", "Sửa số") == [
        events.DocumentAdded(LATE_PAPER, "p02"),
        events.DocumentWithdrawn(PAPER, "Sửa số", "d2"),
    ]


def amending(script="convened", sender="p01", **change):
    """Returns the result of an amendment that, unless changed, makes p03 the deputy."""
    event = events.SummonsAmended(
        reason="Kiện toàn",
        roster=summons().roster,
        chair="p01",
        deputy="p03",
        cell_members=50,
        **figures(),
    )
    return result_of(amend_summons, after(script).state, sender, replace(event, **change))


@pytest.mark.parametrize(
    ("script", "sender", "change", "expected"),
    [
        ("convened", "p01", {}, "summons-amended"),
        ("convened", "p01", {"deputy": "p02"}, "nothing"),
        ("convened", "p01", {"deputy": None}, "summons-amended"),
        ("convened", "p01", {"deputy": "p99"}, "roster_invalid"),
        ("convened", "p01", {"reason": " "}, "roster_invalid"),
        ("waiting, remove p02", "p01", {"chair": "p02"}, "roster_invalid"),
        ("waiting, remove p02", "p02", {}, "not_participant"),
        ("convened", events.CONVENER, {}, "not_participant"),
        ("group: convened", events.CONVENER, {}, "summons-amended"),
    ],
)
def test_amendment_needs_a_reason_and_leaders_who_take_part(script, sender, change, expected):
    assert amending(script, sender, **change) == expected


def test_amendment_keeps_one_pseudonym_for_each_member():
    assert amending(roster=(*summons().roster, summons().roster[4])) == "roster_invalid"
    assert amending(roster=roster_with(p05={"id": "p07"})) == "roster_invalid"
    assert amending(roster=roster_with(p05={"member_id": "member7"})) == "roster_invalid"
    newcomer = {"id": "p07", "member_id": "member7"}
    assert amending(roster=roster_with(p05=newcomer)) == "summons-amended"


def test_party_group_may_be_left_with_only_its_two_leaders():
    two = figures(members=2, denominator=2, cannot_meet=2, needed=2)
    result = amending("group: convened", roster=summons().roster[:2], deputy="p02", **two)
    assert result == "summons-amended"


def test_amendment_states_the_true_eligibility_and_needs_it_to_meet_online():
    roster = roster_with(p04=NEARBY, p05=NEARBY, p06=NEARBY)
    half = figures(cannot_meet=3, eligible=False)
    assert amending(roster=roster, **half) == "not_eligible"
    assert amending("one-room: convened", roster=roster, **half) == "summons-amended"
    assert amending("one-room: convened", roster=roster) == "roster_invalid"
