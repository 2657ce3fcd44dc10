"""Tests what the minutes and the verdict say of a session at several sites."""

import re
from dataclasses import replace

import pytest

from server.oversight.verdict.record_points import record_grounds
from server.session.log.stages import Stage
from server.session.record.record import SessionRecord
from server.session.view.closing_check import closing_check
from server.verify.log.vote_history import read_history
from tests.server.session.record.absentees import assert_score_is_verified
from tests.server.verify.answering import answers
from tests.support import callers
from tests.support.evidence import faults, verified
from tests.support.meeting import Meeting, convened
from tests.support.scored import closed
from tests.support.sealed import sealed_texts, timed_texts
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

pytestmark = pytest.mark.slow

AT_SCHOOL = "Đảng viên 06, Đảng viên 07, Đảng viên 08, Đảng viên 09"


def voted_without_school() -> Meeting:
    m = cut_school(at_three_sites().wait(5))
    raise_hands(raise_hands(m, "p03", MAIN), "p10", STATION).wait(180)
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    return with_devices(m.give("p01", "announce", motion="m1"), *DEVICES).to_close()


def line_with(words: str, document: str) -> str:
    [line] = [line for line in document.splitlines() if words in line]
    return line


def numbers_named(line: str) -> list[str]:
    return re.findall(r"Đảng viên (\d\d)", line)


def points(m: Meeting) -> list[str]:
    return [str(ground.sentence) for ground in record_grounds(SessionRecord(m.state))]


def test_minutes_name_each_site_and_who_sat_there():
    minutes, _ = sealed_texts(voted_without_school())
    assert "Dự tại phòng họp chính có 5 đồng chí: Đảng viên 01, " in minutes
    assert f"Dự tại điểm cầu “Điểm trường bản” có 4 đồng chí: {AT_SCHOOL}." in minutes
    assert "Dự tại điểm cầu “Trạm kiểm lâm” có 3 đồng chí: Đảng viên 10, " in minutes


def test_no_document_puts_everybody_into_one_room():
    m = raise_hands(at_three_sites(), "p03", MAIN + SCHOOL + STATION)
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    minutes, report = sealed_texts(m.connect("p07").check_in("p07").to_close())
    for document in (minutes, report):
        assert "họp trực tiếp" not in document
        assert f"với 3 điểm cầu ({m.state.place}; Điểm trường bản; Trạm kiểm lâm)" in document
        assert not re.search("tại phòng họp(?! chính)", document, re.IGNORECASE)
    assert "Dự tại điểm cầu “Trạm kiểm lâm” có 3 đồng chí." in report
    assert line_with("8 · Đảng viên 08", minutes).endswith("Tại điểm cầu “Điểm trường bản”")
    assert line_with("5 · Đảng viên 05", minutes).endswith("Tại phòng họp chính")


def test_minutes_and_verdict_name_exactly_the_members_of_the_site_that_was_cut_off():
    m = voted_without_school()
    minutes, _ = timed_texts(m)
    outage = line_with("Điểm cầu “Điểm trường bản” không có kết nối", minutes)
    assert "4 đồng chí ở đó không được tính có mặt" in outage
    assert f"{AT_SCHOOL} mất kết nối" in minutes
    [point] = [point for point in points(m) if "Đảng viên 06" in point]
    assert point.startswith("Điểm cầu “Điểm trường bản” không có kết nối 3 phút")
    assert "trùng lúc biểu quyết" in point
    assert numbers_named(point) == ["06", "07", "08", "09"]


def test_minutes_say_who_entered_the_hands_of_a_site():
    minutes, _ = sealed_texts(voted_without_school())
    by_secretary = re.search(r"thư ký ghi lại: [^.]*", minutes)[0]
    by_teller = re.search(r"do đồng chí Đảng viên 10 ghi lại: ([^.]*)", minutes)[1]
    assert numbers_named(by_secretary) == ["01", "02", "03", "04", "05"]
    assert numbers_named(by_teller) == ["10", "11", "12"]


def test_brief_loss_of_a_link_outside_a_vote_is_not_mentioned():
    m = raise_hands(at_three_sites(), "p03", MAIN + SCHOOL + STATION)
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    with_devices(cut_school(m).wait(20), *DEVICES).wait(60).to_close()
    assert "không có kết nối" not in sealed_texts(m)[0]
    assert not [point for point in points(m) if "Điểm cầu" in point]


def test_members_at_the_site_of_the_chair_lack_the_time_to_vote_while_it_has_no_link():
    m = with_devices(at_three_sites().drop("p01", "p03"), "school-device", "station-device")
    raise_hands(m.wait(60), "p06", SCHOOL).connect("p01")
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    m.give("p01", "announce", motion="m1").wait(60).to_close()
    minutes, _ = sealed_texts(m)
    hindered = re.search(r"Mất kết nối, không đủ thời gian biểu quyết: [^.]*", minutes)[0]
    silent = re.search(r"Được tính có mặt, không biểu quyết: [^.]*", minutes)[0]
    assert numbers_named(hindered) == ["01", "02", "03", "04", "05"]
    assert numbers_named(silent) == ["10", "11", "12"]
    assert read_history(verified(m.entries)).votes["m1"].hindered == set(MAIN)


def test_site_that_never_has_a_link_is_not_absent_and_puts_a_close_result_in_doubt():
    m = called_without_school().to_items().to_vote().open_vote()
    raise_hands(raise_hands(m, "p03", MAIN), "p10", STATION, "disapprove").wait(180)
    assert AT_SCHOOL in m.refused("p01", "close-vote", motion="m1").reason
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    m.give("p01", "announce", motion="m1").to_close()
    minutes, report = sealed_texts(m)
    assert "Vắng có lý do: không." in minutes
    assert "Vắng không lý do: không." in minutes
    assert "Vắng lúc biểu quyết" not in minutes
    assert "vắng có lý do 0, vắng không lý do 0. Có 4 đảng viên không điểm danh được" in report
    for document in (minutes, report):
        assert "Điểm cầu “Điểm trường bản” không có kết nối từ 19 giờ 20" in document
        assert f"kết nối nên không đủ thời gian biểu quyết: các đồng chí {AT_SCHOOL}." in document
    [point] = [point for point in points(m) if AT_SCHOOL in point]
    assert point.startswith("Điểm cầu “Điểm trường bản” không có kết nối")
    [doubt] = [ground for ground in answers(m).lawful.grounds if ground.key == "votes.hindered"]
    assert f"({AT_SCHOOL}) không có kết nối" in doubt.sentence


def test_members_of_a_site_that_gets_its_link_after_the_roll_call_are_not_late():
    m = with_devices(called_without_school().to_items().wait(24 * 60), *DEVICES).wait(300)
    for person in ("p06", "p07", "p08"):
        m.wait(10).give("p03", "mark-in-room", person=person)
    raise_hands(m.to_vote().open_vote(), "p03", MAIN + STATION).wait(180)
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    minutes, _ = sealed_texts(m.to_close())
    assert "vào họp lúc" not in minutes
    assert "Vắng không lý do: đồng chí Đảng viên 09." in minutes
    assert "Điểm cầu “Điểm trường bản” không có kết nối từ 19 giờ 20 đến 19 giờ 45" in minutes
    assert not [point for point in points(m) if "vào họp sau" in point]


def test_unreached_member_who_is_marked_well_after_the_others_is_not_called_late():
    m = with_devices(called_without_school().to_items().wait(24 * 60), *DEVICES)
    m.give("p03", "mark-all-in-room", people=["p06", "p07", "p08"]).wait(300)
    m.give("p03", "mark-in-room", person="p09").give("p01", "abandon", reason="Mưa")
    assert "vào họp lúc" not in sealed_texts(m)[0]
    assert not [point for point in points(m) if "vào họp sau" in point]


def test_only_those_in_the_main_room_contradict_the_claim_that_they_cannot_meet():
    grounds = answers(voted_without_school()).lawful.grounds
    assert [ground.params["came"] for ground in grounds if "came" in ground.params] == [len(MAIN)]


def after_roll_call(*people: str) -> Meeting:
    m = with_sites_named(callers.TELEPHONE_RULING)
    m.give("p03", "mark-all-in-room", people=list(people))
    return m.give("p01", "finish-roll-call").to_items()


def closed_after_a_vote(m: Meeting) -> Meeting:
    raise_hands(m.to_vote().open_vote(), "p03", MAIN).wait(180)
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    return m.give("p01", "announce", motion="m1").to_close()


def list_at_station(m: Meeting, person: str) -> Meeting:
    station = {"name": "Trạm kiểm lâm", "people": [*STATION, person], "devices": ["station-device"]}
    return m.wait(60).give("p03", "name-site", site="s2", **station)


def test_struck_check_in_names_the_site_at_which_it_was_entered():
    m = after_roll_call(*MAIN, *SCHOOL, *STATION).wait(60)
    m.give("p03", "strike-check-in", person="p07")
    minutes, _ = sealed_texts(closed_after_a_vote(list_at_station(m, "p07")))
    assert "Đảng viên 07 đã được ghi nhầm là có mặt tại điểm cầu “Điểm trường bản” từ" in minutes


def test_later_list_does_not_seat_a_member_who_had_gone_online():
    m = after_roll_call(*MAIN, *SCHOOL, *STATION).wait(60).connect("p07").check_in("p07")
    minutes, _ = sealed_texts(closed_after_a_vote(list_at_station(m, "p07")))
    assert f"Dự tại điểm cầu “Điểm trường bản” có 4 đồng chí: {AT_SCHOOL}." in minutes
    assert "Đảng viên 07 dự tại điểm cầu “Điểm trường bản”, từ" in minutes


def test_unbroken_cut_is_one_period_although_members_move():
    m = cut_school(after_roll_call(*MAIN, *SCHOOL, *STATION)).wait(8 * 60)
    list_at_station(callers.join(m, "p07").wait(9 * 60), "p08").wait(12 * 60)
    closed_after_a_vote(with_devices(m, *DEVICES))
    [point] = [point for point in points(m) if "Điểm cầu" in point]
    assert point.startswith("Điểm cầu “Điểm trường bản” không có kết nối 30 phút")
    assert numbers_named(point) == ["06", "07", "08", "09"]
    absences = SessionRecord(m.state).people["p09"].absences
    assert [(a.period.end - a.period.start).seconds // 60 for a in absences] == [30]
    assert faults(m.entries) == []


def called_without_main_room() -> Meeting:
    """The chair and the session secretary attend online. Members 02, 04 and 05 are on no list."""
    m = with_devices(with_sites_named().check_in("p01").check_in("p03"), *DEVICES[1:])
    m.wait(60).give("p03", "mark-all-in-room", people=[*SCHOOL, *STATION, "p13"])
    return m.give("p01", "finish-roll-call").to_items()


def unreached_in_review(m: Meeting) -> list[str]:
    review = closing_check(SessionRecord(replace(m.state, stage=Stage.CONCLUDING)))
    return [line.person for line in review.never_counted if line.unreached]


@pytest.mark.parametrize("is_back", [False, True])
def test_review_has_one_line_for_a_cut_site_and_asks_only_about_who_left(is_back: bool):
    m = after_roll_call(*MAIN, *SCHOOL, *STATION).wait(60).give("p09", "leave")
    cut_school(m.wait(60)).wait(300).to_vote()
    if is_back:
        with_devices(m, *DEVICES).wait(300)
    review = closing_check(SessionRecord(replace(m.state, stage=Stage.CONCLUDING)))
    [site] = review.cut_sites
    assert site.name == "Điểm trường bản"
    assert site.names == ["Đảng viên 06", "Đảng viên 07", "Đảng viên 08"]
    assert (site.until is not None) == is_back
    assert [absence.person for absence in review.absences] == ["p09"]


def test_nobody_is_blamed_who_may_have_sat_in_a_main_room_without_a_link():
    m = called_without_main_room()
    raise_hands(m.to_vote().open_vote(), "p03", SCHOOL + STATION).wait(180)
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    m.give("p01", "announce", motion="m1")
    assert unreached_in_review(m) == ["p02", "p04", "p05"]
    minutes, _ = sealed_texts(m.to_close())
    assert "Vắng không lý do: không." in minutes
    outage = line_with("Phòng họp chính không có kết nối từ 19 giờ 20", minutes)
    assert numbers_named(outage) == ["02", "04", "05"]
    assert "không rõ có đến phòng họp hay không" in outage
    [point] = [point for point in points(m) if "Đảng viên 04" in point]
    assert point.startswith("Phòng họp chính không có kết nối")
    assert read_history(verified(m.entries)).roll.unreached == {"p02", "p04", "p05"}
    assert faults(m.entries) == []


def test_roll_is_called_in_the_main_room_only_over_a_link():
    m = called_without_main_room().wait(20 * 60).give("p03", "mark-in-room", person="p02")
    assert m.view("p01").sites[0].unreached == ["p04", "p05"]
    assert read_history(verified(m.entries)).roll.unreached == {"p04", "p05"}
    with_devices(m, *DEVICES).give("p03", "mark-in-room", person="p04")
    assert SessionRecord(m.state).people["p05"].unexcused
    assert read_history(verified(m.entries)).roll.unreached == set()


@pytest.mark.parametrize(
    ("devices", "is_chair_in_room", "unreached"),
    [((), False, ["p04", "p05"]), (("main-device",), False, []), ((), True, [])],
)
def test_single_hall_that_loses_its_link_before_the_roll_call_blames_nobody(
    devices: tuple[str, ...], is_chair_in_room: bool, unreached: list[str]
):
    m = Meeting(convened(official=5, probationary=0)).gather("p01", "p02", "p03").open()
    with_devices(with_devices(m, "main-device").wait(20 * 60), *devices).wait(60)
    m.give("p01", "start-roll-call").check_in("p02").check_in("p03")
    m.give("p01", "check-in", **m.check_in_of("p01"), in_room=is_chair_in_room)
    m.give("p01", "finish-roll-call").to_items().wait(300)
    assert unreached_in_review(m) == unreached
    assert read_history(verified(m.entries)).roll.unreached == set(unreached)
    m.to_vote().open_vote().wait(60).give(
        "p01", "close-vote", motion="m1", despite_disconnected=True
    )
    minutes, _ = sealed_texts(m.give("p01", "announce", motion="m1").to_close())
    assert ("Vắng không lý do: không." in minutes) == bool(unreached)
    assert ("Phòng họp không có kết nối từ 19 giờ 40" in minutes) == bool(unreached)
    assert any("không có kết nối" in point for point in points(m)) == bool(unreached)
    assert faults(m.entries) == []


@pytest.mark.parametrize("seated", [[], ["p04"]])
def test_single_hall_is_called_no_site_and_its_outage_is_stated_once(seated: list[str]):
    m = Meeting(convened(official=7, probationary=0)).gather(*MAIN[:3], "p07").open()
    with_devices(m, "main-device").wait(20 * 60).give("p01", "start-roll-call")
    for person in (*MAIN[:3], "p07"):
        m.check_in(person)
    for person in seated:
        m.give("p03", "mark-in-room", person=person)
    with_devices(m).wait(60).give("p01", "finish-roll-call").to_items().wait(600)
    assert {"p05", "p06"} <= {person.id for person in m.view("p01").people if person.unreached}
    with_devices(m, "main-device").give("p03", "mark-in-room", person="p05").wait(300)
    for document in (*timed_texts(m), "\n".join(points(m))):
        assert document.count("Phòng họp không có kết nối") == 1
        assert not re.search("điểm cầu|phòng họp chính", document.lower())


def test_members_whom_a_single_hall_never_reached_are_at_no_site():
    m = Meeting(convened(official=5, probationary=0)).gather(*MAIN[:3]).open()
    with_devices(with_devices(m, "main-device").wait(20 * 60)).give("p01", "start-roll-call")
    m.check_in("p01").check_in("p02").check_in("p03").give("p01", "finish-roll-call")
    for document in sealed_texts(m.to_items().wait(300)):
        assert "điểm danh được vì phòng họp không có kết nối" in document
        assert "điểm cầu" not in document


def test_site_that_never_has_a_link_is_not_counted():
    m = called_without_school().to_items().to_vote().open_vote()
    raise_hands(raise_hands(m, "p03", MAIN), "p10", STATION).wait(180)
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    for document in sealed_texts(m.give("p01", "announce", motion="m1").to_close()):
        assert f"với 2 điểm cầu ({m.state.place}; Trạm kiểm lâm)" in document


def test_length_of_a_lost_link_leaves_out_a_recess():
    m = raise_hands(at_three_sites(), "p03", MAIN + SCHOOL + STATION)
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    cut_school(m).wait(300).give("p01", "recess", minutes=15).wait(900).give("p01", "resume")
    [point] = [point for point in points(with_devices(m, *DEVICES)) if "Điểm cầu" in point]
    assert "không có kết nối 5 phút làm việc." in point


@pytest.mark.parametrize(
    ("steps", "is_named", "is_unreached"),
    [
        ("open close call", True, True),
        ("open call close", True, True),
        ("call open close", False, False),
    ],
)
def test_member_who_was_unreached_in_a_vote_is_not_blamed_after_the_call(
    steps: str, is_named: bool, is_unreached: bool
):
    m = called_without_school().to_items().wait(20 * 60).to_vote()
    acts = {
        "open": lambda: raise_hands(m.open_vote(), "p03", MAIN + STATION),
        "close": lambda: m.give("p01", "close-vote", motion="m1", despite_disconnected=True),
        "call": lambda: with_devices(m, *DEVICES).give(
            "p03", "mark-all-in-room", people=SCHOOL[:3]
        ),
    }
    for step in steps.split():
        acts[step]().wait(180)
    minutes, _ = sealed_texts(closed(m.give("p01", "announce", motion="m1")))
    assert bool(re.search(r"không đủ thời gian biểu quyết: [^.]*viên 09", minutes)) == is_named
    assert ("không có kết nối lúc đầu giờ: đồng chí Đảng viên 09." in minutes) == is_unreached
    assert ("Vắng không lý do: không." in minutes) == is_unreached
    assert any(line.forfeited for line in m.state.work.score.lines) != is_unreached
    assert_score_is_verified(m)
