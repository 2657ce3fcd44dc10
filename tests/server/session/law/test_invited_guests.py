"""Invited guests: which parts are open to them, the floor, and the record."""

from dataclasses import replace

import pytest

from server.session.law.guests import media_identity, timeout_events
from server.session.law.replay import find_breaches
from server.session.log import events
from server.session.view.guest_screen import guest_screen
from tests.server.session.law.scripted import MOMENTS, Scripted, after, clock, outcome, summons
from tests.server.session.showing import REPORT
from tests.support.evidence import faults
from tests.support.sealed import sealed_texts

SPEAKING = "report, invite g1, let_in g1"
ADMITTING = set(MOMENTS) - {"waiting", "agreed", "closed"}


@pytest.mark.parametrize(
    ("invitation", "moments"),
    [
        ("officer", ADMITTING),
        ("officer remote i2", {"motion", "vote", "counted", "announced"}),
        ("speaker", {"items", "report", "motion", "announced"}),
        ("speaker remote i1", {"items", "report"}),
    ],
)
def test_chair_admits_a_guest_only_to_their_parts(invitation, moments):
    results = {at: outcome(f"{at}, invite g1 {invitation}, let_in g1") for at in ADMITTING}
    assert {at for at, result in results.items() if result != "guest_barred"} == moments


@pytest.mark.parametrize(
    ("script", "inside"),
    [
        (f"{SPEAKING}, finish-item i1, start-item i2", True),
        ("report, invite g1 speaker remote i1, let_in g1, finish-item i1", False),
        (f"{SPEAKING}, recess", False),
        (f"{SPEAKING}, recess, resume", False),
        (f"{SPEAKING}, begin-step i1 step=self_criticism", False),
        (f"{SPEAKING}, propose-motion i1 decision=admit_member", False),
        (f"{SPEAKING}, uninvite g1", False),
        (f"{SPEAKING}, abandon", False),
        ("motion, invite g1, let_in g1, open-vote m1", False),
        ("announced, invite g1, let_in g1, finish-item i2", False),  # the next admits a member
        ("motion, invite g1 officer, let_in g1, recess, resume, open-vote m1", True),
    ],
)
def test_guest_loses_media_and_text_with_the_entry_that_ends_their_part(script, inside):
    state = after(script).state
    screen = guest_screen(state, "g1", "")
    shown = media_identity(state, "g1"), screen.item, screen.names, screen.turn
    assert list(map(bool, shown)) == [inside] * 4


@pytest.mark.parametrize(
    ("script", "closed", "why"),
    [
        ("motion, invite g1, let_in g1, open-vote m1", "private", "để hội nghị biểu quyết"),
        (
            "report, invite g1 speaker remote i1, let_in g1, recess",
            "private",
            "vì hội nghị giải lao",
        ),
        (f"{SPEAKING}, recess, resume", None, "vì hội nghị giải lao"),
        (
            f"{SPEAKING}, begin-step i1 step=self_criticism",
            "private",
            "để hội nghị làm việc nội bộ",
        ),
        (
            "report, invite g1 speaker remote i1, let_in g1, finish-item i1",
            "over",
            "vì không được mời",
        ),
    ],
)
def test_guest_and_minutes_are_told_of_a_closed_part(script, closed, why):
    m = after(script)
    assert guest_screen(m.state, "g1", "").closed == closed
    assert f"Khách g1 ra phòng chờ lúc 19 giờ 30 {why}" in sealed_texts(m)[0]


def test_speaker_reads_only_the_shown_paper_of_the_item_and_no_roster():
    other = replace(REPORT, id="d2", item_id="i2")
    papers = REPORT, other, replace(REPORT, id="d3", item_id=None, contents=("personnel",))
    m = Scripted(replace(summons(), documents=papers)).play(f"{SPEAKING}, give-floor p04")
    screen = guest_screen(m.state, "g1", "")
    assert (screen.paper.place.document, set(screen.names)) == ("d1", {"p01", "p04"})
    for document, stage in (("d2", "in"), ("d3", "asking")):
        screen = guest_screen(m.play(f"show-paper document={document}").state, "g1", "")
        assert (screen.stage, screen.paper) == (stage, None)


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("convened, invite g1", "guest-invited"),
        ("law2: convened, invite g1", "guest_earlier_law"),
        ("agreed, invite g1", "guest_invitations_over"),
        ("convened, invite g1, invite g1", "guest_invited_already"),
        ("one-room: convened, invite g1", "guest_place"),
        ("online: convened, invite g1 speaker in_room", "guest_place"),
        ("convened, invite g1 speaker remote i3", "guest_personal_item"),
        ("convened, invite g1 officer remote i3", "guest-invited"),
        ("convened, invite g1 officer remote i9", "item_unknown"),
        ("report, invite g1, uninvite g1, knock g1", "guest_not_invited"),
        ("report, invite g1, knock g1, hand g1", "guest_no_floor"),
        ("law2: report, let_in g1, hand g1", "guest_no_floor"),
        ("law2: report, let_in g1, give-floor person=g1", "person_unknown"),
        (f"{SPEAKING}, hand g1, hand g1", "nothing"),
        (f"{SPEAKING}, hand g1, lower-hand person=g1", "hand-lowered"),
        (f"{SPEAKING}, hand g1, depart g1, lower-hand person=g1", "nothing"),
        (f"{SPEAKING}, depart g1, give-floor person=g1", "guest_gone"),
        (f"{SPEAKING}, note person=g1 kind=reserved", "guest_note_kind"),
        (f"{SPEAKING}, mark-in-room person=g1", "person_unknown"),
        (f"{SPEAKING}, name-secretary person=g1", "person_unknown"),
        ("vote, let_in g1, enter-hand m1 person=g1", "person_unknown"),
        ("vote, let_in g1, g1 object m1", "not_participant"),
    ],
)
def test_invitation_and_rights(script, expected):
    assert outcome(script) == expected


def test_chair_is_told_to_send_out_a_guest_in_the_room():
    m = after("motion, invite g1 speaker in_room, answer-guest g1, open-vote m1")
    (shown,) = m.view("p01").guests
    assert (shown.admitted, shown.bar) == (True, "Hội nghị đang biểu quyết.")
    assert media_identity(m.state, "g1") is None
    assert "Khách g1 (Trạm y tế), dự tại phòng họp từ 19 giờ 30, ở mục 2." in sealed_texts(m)[0]


def test_only_an_online_guest_leaves_with_a_closed_page():
    m = after(f"{SPEAKING}, invite g2 officer in_room, answer-guest g2")
    assert timeout_events(m.state, (), clock("19:32")) == [events.GuestLeft("g1")]


def breaches(m: Scripted) -> list[str]:
    return [b.type for b in find_breaches(m.session_id, [entry.logged() for entry in m.entries])]


def test_honest_turn_verifies_and_forged_ones_do_not():
    m = after(f"{SPEAKING}, hand g1, give-floor person=g1, mute-all, mute person=g1")
    assert m.view("p01").quorum == after("report").view("p01").quorum
    assert m.outcome("answer-guest g1 admitted=no") == "floor-ended guest-answered"
    assert faults(m.entries) == breaches(m) == []
    m.append([events.FloorAsked("g1")], "g1")
    assert faults(m.entries)
    assert breaches(m) == ["floor-asked"]
    m = after("vote, invite g1, knock g1")
    m.append([events.GuestAnswered("g1", True)], "p01", "command-forged")
    assert breaches(m) == ["guest-answered"]


INVITED_TO_REPORT = "report, invite g1 speaker remote i1, let_in g1"


@pytest.mark.parametrize(
    ("command", "body"),
    [("finish-item", {}), ("postpone-item", {"reason": "Hết giờ"})],
)
def test_leaving_the_item_of_an_unheard_guest_asks_first(command, body):
    m = after(INVITED_TO_REPORT)
    assert m.view("p01").next.first.body == {"person": "g1"}
    warning = m.refused("p01", command, item="i1", warn=True, **body)
    assert (warning.code, "Khách g1 chưa phát biểu" in warning.reason) == ("warning", True)


@pytest.mark.parametrize(
    "script", [f"{INVITED_TO_REPORT}, give-floor person=g1, end-floor", SPEAKING]
)
def test_item_ends_unasked_if_its_guest_has_spoken_or_stays(script):
    m = after(script)
    assert m.view("p01").next.first is None
    m.give("p01", "finish-item", item="i1", warn=True)
