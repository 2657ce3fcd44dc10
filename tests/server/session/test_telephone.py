"""Tests attendance and ballots by telephone in the session's law, views and documents."""

import random
from contextlib import suppress
from dataclasses import replace
from typing import Any

import pytest

from server.documents.render.html import render_html
from server.oversight.confirmations.statement import statement_of
from server.session.law import telephone
from server.session.law.refusal import Unlawful
from server.session.log.attendance import present, tally_of
from server.session.minutes.earlier.issued import attendance_table
from server.session.minutes.facts import session_facts
from server.session.minutes.minutes import report_document
from server.session.view.projection import for_audience
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.people import AttendanceChecker
from tests.server.session.replaying import judged
from tests.server.session.showing import REPORT
from tests.support.callers import (
    TELEPHONE_RULING,
    call,
    call_id,
    dial,
    hang_up,
    hears,
    join,
    press,
    random_call_step,
    with_callers,
)
from tests.support.evidence import faults, lines
from tests.support.hall import recounted
from tests.support.meeting import AGENDA, Meeting, meeting

ELECTION_LAST = (*AGENDA[:2], replace(AGENDA[2], contents=("election",)))
THREE = dict.fromkeys(("p01", "p02", "p03"), "approve")
FOUR = "p01 p02 p03 p04"


def stages(m: Meeting) -> list[str]:
    return [shown.stage for shown in for_audience(m.view("")).telephones.calls]


def assert_lawful(m: Meeting) -> None:
    assert faults(m.entries) == []
    assert [level for level, _ in judged(m)] == ["ok"], judged(m)
    assert all(recounted(m))


@pytest.mark.parametrize("settings", [{"rules": {}}, {"mode": "in_room"}, {"kind": "congress"}])
def test_call_is_refused_without_ruling_in_one_room_and_at_congress(settings: dict[str, Any]):
    m = meeting(**{"rules": TELEPHONE_RULING, **settings})
    assert m.view("p01").telephones is None
    with pytest.raises(Unlawful, match="telephone_not_allowed"):
        dial(m, "p04")


def test_next_steps_lead_from_waiting_room_to_attendance() -> None:
    m = dial(with_callers(), "p04")
    assert m.refused("p01", "vouch", **call(m, "p04")).code == "vouch_unheard"
    for actor, stage in (("p01", "waiting"), ("p01", "identifying"), ("p03", "identifying")):
        assert (stages(m), m.view(actor).quorum.present) == ([stage], 3)
        with pytest.raises(Unlawful, match="call_not_counted"):
            telephone.hand_command(m.state, "p04", call_id(m, "p04"))
        act = m.view(actor).next.first
        m.give(actor, act.command, **act.body)
    assert (stages(m), m.view("p02").quorum.present) == (["attending"], 4)
    m.give("p04", telephone.hand_command(m.state, "p04", call_id(m, "p04")))
    assert m.state.queue == ("p04",)
    assert b"sip-0" not in lines(m.entries)
    assert_lawful(m)


def test_dropped_call_is_lost_connection_and_next_call_needs_new_vouches() -> None:
    m = with_callers("p04").open_vote()
    first = call(m, "p04")
    with pytest.raises(Unlawful, match="call_in_progress"):
        dial(m, "p04")
    assert hears(m, "p04", False).view("p01").motion.disconnected == ["p04"]
    assert stages(hears(m, "p04", True)) == ["attending"]
    assert hang_up(m, "p04").view("p01").motion.disconnected == ["p04"]
    dial(m, "p04").give("p01", "admit-call", **call(m, "p04"))
    assert m.refused("p03", "vouch", **first).code == "call_over"
    m.give("p01", "vouch", **call(m, "p04")).give("p01", "vouch", **call(m, "p04"))
    with pytest.raises(Unlawful, match="call_not_counted"):
        press(m, "p04", "approve")


def test_unidentified_caller_hears_for_three_minutes_at_most() -> None:
    m = dial(with_callers(), "p04")

    def overdue_after(seconds: int) -> bool:
        now = m.wait(seconds).now
        return bool(telephone.overdue_events(m.state, "p04", call_id(m, "p04"), now))

    assert not overdue_after(600)
    m.give("p01", "admit-call", **call(m, "p04")).give("p01", "hold-telephones", held=True)
    assert not overdue_after(600)
    m.give("p01", "hold-telephones", held=False)
    assert not overdue_after(150)
    hears(hears(m, "p04", False), "p04", True).give("p01", "vouch", **call(m, "p04"))
    assert overdue_after(30)
    m.give("p03", "vouch", **call(m, "p04"))
    assert not overdue_after(600)


def test_callers_hold_no_office() -> None:
    m = dial(with_callers("p04"), "p03")
    assert m.refused("p01", "admit-call", **call(m, "p03")).code == "caller_holds_office"
    assert m.refused("p01", "name-secretary", person="p04").code == "caller_takes_no_office"
    assert m.refused("p01", "hand-chair", person="p04").code == "caller_takes_no_office"


def offers_new_secretary(m: Meeting) -> bool:
    return any(act.code == "name_secretary" for act in m.view(m.state.chair).next.others)


def test_no_call_is_admitted_without_a_minute_taker() -> None:
    m = dial(with_callers(), "p04").give("p01", "hand-chair", person="p03")
    assert m.refused("p03", "admit-call", **call(m, "p04")).code == "no_secretary"
    assert offers_new_secretary(m)


@pytest.mark.parametrize("caller", ["p03", "p04"])
def test_chair_is_offered_to_replace_an_offline_minute_taker_for_a_caller(caller: str) -> None:
    m = with_callers().drop("p03")
    assert not offers_new_secretary(m)
    assert offers_new_secretary(dial(m, caller))
    assert_lawful(join(hang_up(m, caller).give("p01", "name-secretary", person="p02"), caller))


def test_minute_taker_who_is_left_with_only_a_call_is_away_for_the_minutes() -> None:
    m = with_callers("p02").voted(**THREE).give("p01", "name-secretary", person="p02")
    m.give("p01", "finish-item", item="i2").give("p01", "postpone-item", item="i3", reason="Muộn")
    m.give("p01", "conclude", text="Xong").drop("p02")
    assert m.refused("p01", "read-minutes").code == "secretary_away"
    assert offers_new_secretary(m)


def test_roll_call_warns_before_it_overlooks_a_caller() -> None:
    m = meeting(rules=TELEPHONE_RULING).gather(*THREE).open().give("p01", "start-roll-call")
    for person in THREE:
        m.check_in(person)
    dial(m, "p04")
    assert "sẽ ghi vắng" in m.refused("p01", "finish-roll-call", warn=True).reason
    assert "bị ngắt" in m.refused("p03", "mark-in-room", person="p04", warn=True).reason


def test_vouch_for_voice_does_not_let_a_browser_in() -> None:
    m = hang_up(with_callers("p04").connect("p04"), "p04")
    assert "p04" not in present(m.drop("p04").connect("p04").state)
    m.factor_at = m.now.replace(year=2020)
    assert m.refused("p04", "check-in", **m.check_in_of("p04")).code == "factor_stale"
    m.factor_at = None
    ballot = m.open_vote().ballot("p04", "approve")
    assert m.refused("p04", "cast-ballot", **ballot).code == "checked_in_by_telephone"
    assert "p04" in present(m.check_in("p04").cast("p04", "approve").state)


@pytest.mark.parametrize("about", [{"item_id": "i3"}, {"item_id": None, "contents": ("election",)}])
def test_no_caller_listens_while_a_barred_attachment_is_shown(about: dict[str, Any]) -> None:
    general = replace(REPORT, item_id=None, uploaded_at="2020-01-01T00:00:00.000Z")
    papers = (general, replace(general, id="d2", **about))
    m = with_callers("p04", items=ELECTION_LAST, documents=papers)
    m.give("p01", "show-paper", document="d1")
    assert m.refused("p01", "show-paper", document="d2").code == "shown_paper_callers_listen"
    m.give("p01", "hold-telephones", held=True).give("p01", "show-paper", document="d2")
    assert m.refused("p01", "hold-telephones", held=False).code == "telephone_paper_barred"
    dial(hang_up(m, "p04").give("p01", "hold-telephones", held=False), "p04")
    assert m.refused("p01", "admit-call", **call(m, "p04")).code == "telephone_paper_barred"
    assert_lawful(m.give("p01", "put-paper-away").give("p01", "admit-call", **call(m, "p04")))


def test_barred_item_warns_then_holds_callers_also_for_the_minutes() -> None:
    m = with_callers("p04", items=ELECTION_LAST).voted(**THREE)
    shown = m.give("p01", "finish-item", item="i2").view("p01").telephones
    assert (shown.barred_items, shown.present_on_hold) == (["i3"], 3)
    warning = m.refused("p01", "start-item", item="i3", warn=True).reason
    assert "Đảng viên 04. Sẽ không đủ người biểu quyết: còn 3/5, cần 4." in warning
    assert not m.item("i3").state.calls["p04"].in_room
    assert m.refused("p01", "open-vote", motion="m2").code == "vote_lacks_two_thirds"
    m.give("p03", "note", item="i3", person="p02", text="Hồ sơ còn thiếu.")
    assert m.refused("p01", "hold-telephones", held=False).code == "telephone_matter_barred"
    assert stages(m.give("p01", "postpone-item", item="i3", reason="Thiếu")) == ["attending"]
    assert stages(m.give("p01", "conclude", text="Xong").give("p01", "recess")) == ["held"]
    assert_lawful(m)


def test_choice_of_secret_ballot_holds_callers() -> None:
    m = with_callers("p04")
    m.code_good = True
    for person in THREE:
        m.give(person, "check-in-by-code", code="000000")
    m.give("p01", "propose-matter", item="i2", purpose="secret", of="m1").open_vote("m2")
    press(m, "p04", "approve").cast("p01", "approve", "m2").cast("p02", "approve", "m2")
    m.give("p01", "close-vote", motion="m2").give("p01", "announce", motion="m2")
    assert stages(m) == ["held"]
    with pytest.raises(Unlawful, match="telephone_secret_ballot"):
        press(m, "p04", "approve")
    assert presence_by_verifier(m)[-1] == set(THREE)


def test_chair_cannot_hold_telephones_during_a_vote() -> None:
    m = with_callers("p04").open_vote()
    assert m.refused("p01", "hold-telephones", held=True).code == "vote_still_open"


@pytest.mark.parametrize("ways", [(press, Meeting.cast), (Meeting.cast, press)])
def test_last_ballot_counts_across_telephone_and_browser(ways: tuple[Any, Any]) -> None:
    m = with_callers("p04", browsers=FOUR).open_vote()
    ways[1](ways[0](m, "p04", "approve"), "p04", "abstain")
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    shown = m.view("p04").motion
    assert (shown.approve, shown.abstain, shown.my_by_telephone) == (0, 1, ways[1] is press)
    assert not shown.ballots[0].by_hand
    assert_lawful(m)


def test_ballot_by_telephone_replaces_a_hand_and_blocks_another() -> None:
    m = with_callers().give("p03", "mark-in-room", person="p04").open_vote()
    hand = {"motion": "m1", "person": "p04", "choice": "approve"}
    press(join(m.give("p03", "enter-hand", **hand), "p04"), "p04", "abstain")
    hang_up(m, "p04").give("p03", "mark-in-room", person="p04")
    assert m.refused("p03", "enter-hand", **hand).code == "hand_voted_by_telephone"
    count = tally_of(m.state.motions["m1"])
    assert (count.approve, count.abstain) == (0, 1)
    assert_lawful(m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1"))


def test_documents_and_confirmation_name_the_telephone() -> None:
    m = press(with_callers("p04").open_vote(), "p04", "approve").cast("p01", "approve")
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1").to_close()
    report = render_html(report_document(session_facts(m.state, m.now))).decode()
    for text in (m.state.minutes_text, report):
        assert "xác nhận đồng chí Đảng viên 04 dự qua cuộc gọi điện thoại" in text
        assert "không ký trên máy riêng: đồng chí Đảng viên 04." in text
        assert "thấy mặt" not in text
    assert "cuộc gọi" in " ".join(attendance_table(m.state).rows[3])
    statement = statement_of(m.state, "p04")
    assert (statement.by_telephone, statement.votes[0].by_telephone) == (True, True)
    assert "telephone" not in statement_of(m.state, "p01").model_dump_json()
    assert m.state.calls == {}


def presence_by_verifier(m: Meeting) -> list[set[str]]:
    log = read_log(lines(m.entries).splitlines(), Findings())
    roll, heads, found = AttendanceChecker(log[0].data), [line.hash for line in log], []
    for line in log:
        roll.read(line, heads)
        found.append(set(roll.present))
    return found


def disturb(m: Meeting, chance: random.Random) -> None:
    who, act = chance.choice(["p02", "p04", "p05"]), m.view("p01").next.act
    about = chance.choice(["mark-in-room", "strike-check-in", "readmit", "vouch", "name-secretary"])
    steps = [
        lambda: act.command == "close" or m.give("p01", act.command, **act.body),
        lambda: m.give("p01", "hold-telephones", held=chance.random() < 0.3),
        *[lambda: m.give(chance.choice(["p01", "p03"]), about, person=who)] * 3,
        lambda: chance.random() < 0.2 and m.give("p01", "remove", person=who, reason="Nhầm"),
        lambda: m.give(who, "leave"),
        lambda: m.connect(who).check_in(who),
        lambda: m.connect(who),
        lambda: m.drop(who),
    ]
    with suppress(Unlawful, ValueError):  # a next step may lack what the chair would type
        chance.choice(steps)()


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.slow
def test_law_and_verifier_agree_on_presence_after_random_steps(seed: int) -> None:
    m, chance, expected = with_callers(items=ELECTION_LAST), random.Random(seed), {}
    for _ in range(150):
        chance.choice([disturb, random_call_step])(m, chance)
        expected[m.state.seq] = set(present(m.state))
    found = presence_by_verifier(m)
    assert {seq: found[seq - 1] for seq in expected} == expected
    assert_lawful(m)
