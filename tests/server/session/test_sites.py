"""Tests a session at several sites: who is present, and who may enter whose hands."""

import random
from dataclasses import replace

import pytest

from server.session.law.recording import statement_events
from server.session.law.replay import find_breaches
from server.session.log import events
from server.session.log.attendance import base_now, present
from server.session.log.state import Attendance
from server.verify.log.vote_history import read_history
from tests.support.evidence import faults, verified
from tests.support.meeting import Meeting, convened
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
    with_sites_named,
)
from voting.decision import BaseKind

EVERYBODY = MAIN + SCHOOL + STATION


def assert_present(m: Meeting, expected: list[str]) -> None:
    """Asserts who is present by the fold, by its headcount and by the verifier."""
    assert list(present(m.state)) == expected
    assert m.state.history.counts[-1].voters == set(expected)
    assert read_history(verified(m.entries)).roll.present == expected


def breaches(m: Meeting) -> list:
    return list(find_breaches(m.state.session, [entry.logged() for entry in m.entries]))


def test_members_of_a_site_without_a_link_are_not_present_until_it_returns():
    m = cut_school(at_three_sites())
    assert_present(m, MAIN + STATION)
    assert {m.state.members[person].attendance for person in SCHOOL} == {Attendance.DROPPED}
    assert_present(with_devices(m, *DEVICES), EVERYBODY)


def test_own_phone_of_a_member_at_the_site_is_a_link_for_all_there():
    m = cut_school(at_three_sites().connect("p08"))
    assert_present(m, EVERYBODY)
    assert_present(m.drop("p08"), MAIN + STATION)
    assert_present(m.connect("p07"), EVERYBODY)


def test_member_of_a_site_who_attends_online_is_no_link_for_it():
    m = at_three_sites().connect("p08").check_in("p08")
    assert_present(cut_school(m), [*MAIN, "p08", *STATION])


def check_in_to_room(m: Meeting, person: str) -> Meeting:
    """Gives the act that the person's screen offers."""
    [act] = [act for act in m.view(person).next.others if act.code == "check_in_to_room"]
    return m.give(person, act.command, **m.check_in_of(person), **act.body)


def test_teller_who_says_on_their_phone_that_they_are_at_their_site_is_its_link():
    m = check_in_to_room(cut_school(with_sites_named()).connect("p06"), "p06")
    m.give("p03", "mark-all-in-room", people=EVERYBODY).give("p01", "finish-roll-call")
    assert_present(m.to_items().to_vote().open_vote(), EVERYBODY)
    assert "enter-hands" in m.view("p06").may
    raise_hands(m, "p06", SCHOOL)
    assert (faults(m.entries), breaches(m)) == ([], [])


def test_teller_who_checks_in_from_home_is_neither_at_their_site_nor_its_link():
    m = cut_school(at_three_sites().connect("p06").check_in("p06"))
    assert_present(m, [*MAIN, "p06", *STATION])
    assert "enter-hands" not in m.view("p06").may


def test_chair_who_is_listed_at_a_site_and_attends_online_is_not_its_link():
    m = at_three_sites().connect("p07").check_in("p07").give("p01", "hand-chair", person="p07")
    assert_present(cut_school(m), [*MAIN, "p07", *STATION])


@pytest.mark.parametrize("person", ["p01", "p03"])
@pytest.mark.parametrize("has_sites", [True, False])
def test_chair_and_secretary_check_in_to_the_room_with_one_press(person: str, has_sites: bool):
    m = with_sites_named()
    if not has_sites:
        m = Meeting(convened()).gather("p01", "p03").open().give("p01", "start-roll-call")
    assert check_in_to_room(m, person).state.members[person].place == "in_room"
    assert (faults(m.entries), breaches(m)) == ([], [])


def test_only_a_teller_is_given_the_labels_that_put_their_site_first():
    m = with_sites_named().connect("p06")
    [act] = m.view("p06").next.others
    assert act.params == {"site": "Có mặt tại điểm cầu", "online": "Tôi dự trực tuyến"}
    assert all("online" not in act.params for act in m.view("p03").next.others)


def test_other_members_need_the_room_code():
    m = with_sites_named().connect("p07")
    assert m.view("p07").next.others == []
    refusal = m.refused("p07", "check-in", **m.check_in_of("p07"), in_room=True)
    assert refusal.code == "room_code_needed"
    m.append([events.CheckedIn("p07", "in_room", "device", **m.check_in_of("p07"))], "p07")
    assert faults(m.entries)


def test_members_at_the_site_of_the_chair_stay_present():
    m = with_devices(at_three_sites().drop("p01", "p03"), "school-device", "station-device")
    assert_present(m, EVERYBODY)
    assert m.state.history.hall_cut_off


def test_main_room_is_cut_off_when_the_chair_attends_online():
    m = at_three_sites().check_in("p01").drop("p03")
    assert_present(with_devices(m, "school-device", "station-device"), ["p01", *SCHOOL, *STATION])
    assert not m.state.history.hall_cut_off
    assert m.refused("p01", "close-vote", motion="m1").code == "voters_disconnected"
    assert_present(with_devices(m, *DEVICES), EVERYBODY)


def test_members_of_a_main_room_without_a_link_are_checked_in_and_not_present():
    m = with_devices(with_sites_named().check_in("p01"), "school-device", "station-device")
    m.give("p01", "mark-all-in-room", people=["p04", "p05", *SCHOOL, *STATION])
    assert_present(m.drop("p03").give("p01", "finish-roll-call"), ["p01", *SCHOOL, *STATION])
    assert {m.state.members[person].attendance for person in ("p04", "p05")} == {Attendance.DROPPED}
    assert (faults(m.entries), breaches(m)) == ([], [])


def test_main_room_is_cut_off_when_the_chair_sits_elsewhere():
    m = at_three_sites().connect("p06").give("p01", "hand-chair", person="p06").drop("p01", "p03")
    assert_present(with_devices(m, "school-device", "station-device"), SCHOOL + STATION)


def test_stopped_recorder_says_nothing_about_the_links():
    m = cut_school(at_three_sites()).recorder_on_off("waiting", "disconnected")
    assert_present(m, MAIN + STATION)


@pytest.mark.parametrize("seed", range(5))
def test_fold_and_verifier_agree_with_the_links_at_every_step(seed: int):
    chance = random.Random(seed)
    m = at_three_sites()
    for _ in range(12):
        devices = [device for device in DEVICES if chance.random() < 0.5]
        phones = [person for person in SCHOOL + STATION if chance.random() < 0.15]
        with_devices(m, *devices).alive("p01", *phones)
        expected = list(MAIN)
        for device, members in (("school-device", SCHOOL), ("station-device", STATION)):
            if device in devices or set(phones) & set(members):
                expected += members
        assert_present(m, expected)


def test_teller_enters_and_strikes_only_the_hands_of_their_own_site():
    m = raise_hands(raise_hands(at_three_sites(), "p06", SCHOOL), "p03", STATION)
    for choice in ("abstain", None):
        hands = [{"person": "p10", "choice": choice}]
        assert (
            m.refused("p06", "enter-hands", motion="m1", hands=hands).code == "hand_of_other_site"
        )
    own_hand = {"motion": "m1", "person": "p07", "choice": "abstain"}
    assert m.refused("p07", "enter-hand", **own_hand).code == "not_chair_or_secretary"
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1").to_close()
    assert (faults(m.entries), breaches(m)) == ([], [])


def test_teller_of_a_site_without_a_link_is_told_to_enter_the_hands_again():
    m = cut_school(at_three_sites())
    hands = [{"person": "p07", "choice": "approve"}]
    assert m.refused("p06", "enter-hands", motion="m1", hands=hands).code == "teller_not_present"
    with_devices(m, *DEVICES).give("p06", "enter-hands", motion="m1", hands=hands)
    assert list(m.state.motions["m1"].hands) == ["p07"]


def test_verifier_refuses_a_hand_that_the_teller_of_another_site_entered():
    m = at_three_sites()
    m.append([events.HandEntered("m1", "p10", "approve")], "p06")
    assert any("hand-entered" in str(fault) for fault in faults(m.entries))


def test_entered_hands_stay_and_no_others_are_taken_from_a_site_without_a_link():
    m = cut_school(raise_hands(at_three_sites(), "p06", ["p06"]))
    hand = {"motion": "m1", "person": "p07", "choice": "approve"}
    assert m.refused("p03", "enter-hand", **hand).code == "site_cut_off"
    assert m.refused("p01", "close-vote", motion="m1").code == "voters_disconnected"
    raise_hands(m, "p03", MAIN + STATION)
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    m.give("p01", "announce", motion="m1").to_close()
    assert m.state.motions["m1"].result.approve == 9
    assert (faults(m.entries), breaches(m)) == ([], [])


def assert_unreached(m: Meeting, expected: list[str]) -> None:
    assert m.view("p01").sites[1].unreached == expected
    assert read_history(verified(m.entries)).roll.unreached == set(expected)


def test_members_of_a_site_without_a_link_at_the_roll_call_stay_in_every_base():
    m = called_without_school({"base.clause_e_ordinary": True})
    assert m.refused("p03", "mark-in-room", person="p06").code == "site_cut_off"
    assert_unreached(m, SCHOOL)
    for kind in (BaseKind.OFFICIAL, BaseKind.ELECTION):
        assert list(base_now(m.state, kind).members) == EVERYBODY
    m.to_items().to_vote().open_vote()
    assert (faults(m.entries), breaches(m)) == ([], [])


def test_members_are_unreached_until_the_roll_is_called_at_their_site():
    m = with_devices(called_without_school(), *DEVICES)
    assert_unreached(m, SCHOOL)
    m.give("p03", "mark-absent", person="p09", with_reason=False, reason="")
    assert_unreached(m, ["p06", "p07", "p08"])
    m.connect("p08").check_in("p08")
    assert_unreached(m, ["p06", "p07"])
    m.give("p03", "mark-in-room", person="p06", all_along=True)
    assert_unreached(m, [])
    assert m.state.members["p06"].intervals[0].start == m.now
    assert (faults(m.entries), breaches(m)) == ([], [])


def test_member_who_was_absent_at_the_roll_call_stays_so_when_their_site_is_cut_off():
    m = with_sites_named().give("p03", "mark-all-in-room", people=[*MAIN, "p06", "p07"])
    assert_unreached(cut_school(m.give("p01", "finish-roll-call")), [])


def test_site_takes_its_members_and_devices_from_the_others():
    m = with_sites_named()
    m.give("p03", "name-site", name="Ủy ban", people=["p06"], devices=["school-device"])
    school = m.state.sites["s1"]
    assert (school.people, school.teller, school.devices) == (("p07", "p08", "p09"), None, ())


@pytest.mark.parametrize(
    ("change", "code"),
    [
        ({"site": "s9"}, "site_unknown"),
        ({"name": "trạm kiểm lâm"}, "site_name_taken"),
        ({"teller": "p10"}, "teller_not_at_site"),
        ({"people": ["p99"]}, "person_unknown"),
        ({"people": ["p06"]}, "site_changed_during_vote"),
    ],
)
def test_unlawful_naming_is_refused(change: dict, code: str):
    body = {"site": "s1", "name": "Điểm trường", "people": SCHOOL, **change}
    assert at_three_sites().refused("p01", "name-site", **body).code == code


def test_session_of_an_earlier_law_has_no_sites():
    m = Meeting(replace(convened(), law=4, wording=4)).gather("p01")
    assert m.refused("p01", "name-site", name="Ủy ban", people=[]).code == "sites_before_law"


def test_teller_sees_only_the_hands_of_their_own_site_while_the_vote_is_open():
    m = raise_hands(at_three_sites(), "p03", SCHOOL + STATION)
    assert [ballot.person for ballot in m.view("p06").motion.ballots] == SCHOOL
    assert m.view("p07").motion.ballots == []


def test_room_device_that_sends_nothing_is_a_link():
    m = cut_school(at_three_sites())
    status = replace(m.recording, listeners=("room.school-device",))
    m.append(
        statement_events(m.state, status, "", m.entries[-1].logged().event, []), events.RECORDER
    )
    assert_present(m, EVERYBODY)
