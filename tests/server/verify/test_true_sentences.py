"""The verdict's sentences hold for honest sessions whose members come, go and change places."""

from datetime import timedelta

import pytest

from server.session.law.context import ROOM, TrackFact
from server.verify.answers import Outside
from tests.server.session.record.absentees import verdict_points
from tests.server.verify.answering import (
    ALL,
    NO,
    YES,
    announced,
    answers,
    cast,
    confirmed,
    ground_of,
    manifest,
    seven,
    split,
)
from tests.support.hall import hall
from tests.support.meeting import START, Meeting, convened


def sentences(m: Meeting) -> str:
    verdict = answers(m)
    grounds = (*verdict.lawful.grounds, *verdict.witnesses.grounds)
    return " ".join(ground.sentence for ground in grounds)


def test_removal_is_timed_only_against_the_vote_that_is_named():
    m = cast(seven().open_vote(), split(6, 6))
    m.give("p01", "remove", person="p07", reason="Gây mất trật tự")
    m.wait(60).give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    m.give("p01", "propose-motion", item="i2", text="Mua loa mới")
    m.give("p01", "open-vote", motion="m2")
    announced(cast(m, split(3, 6), "m2").wait(60), "m2")
    assert ground_of(answers(m).lawful, "put_out").sentence == (
        "1 đồng chí (Đảng viên 07) bị mời ra trước khi biểu quyết “Mua loa mới”. "
        "Lý do được ghi: “Gây mất trật tự”. Số phiếu ấy có thể làm đổi kết quả. "
        "Việc này còn làm thiếu phiếu ở 1 lần biểu quyết khác."
    )


@pytest.mark.parametrize("came_back", [False, True])
def test_reason_of_an_earlier_absence_does_not_explain_leaving_by_oneself(came_back):
    m = seven().drop("p07")
    m.give("p03", "mark-absent", person="p07", with_reason=True, reason="Đón con")
    if came_back:
        m.connect("p07").check_in("p07").give("p07", "leave")
    announced(cast(m.open_vote(), split(3, 6)).wait(60))
    assert ("Đón con" in sentences(m)) != came_back


def test_member_who_sat_only_at_another_site_never_sat_in_the_hall():
    m = Meeting(convened(official=7, probationary=0))
    m.give("p01", "name-site", name="Điểm trường", people=["p06", "p07"], devices=[])
    m.gather(*ALL[:5]).open().give("p01", "start-roll-call")
    for person in ALL[:5]:
        m.check_in(person)
    m.give("p03", "mark-all-in-room", people=["p06", "p07"]).give("p01", "finish-roll-call")
    m.give("p03", "mark-absent", person="p07", with_reason=True, reason="Về nhà")
    m.give("p01", "name-site", site="s1", name="Điểm trường", people=["p06"], devices=[])
    assert "dự tại phòng họp" not in sentences(m)


def test_early_end_says_that_it_does_not_count_the_excused():
    m = Meeting(convened(official=8, probationary=0))
    m.excuses = {"p08": "Đi công tác"}
    m.gather(*ALL[:6]).open().roll_call()
    m.give("p01", "adjourn", reason="Mất điện", until=START + timedelta(days=1))
    sentence = ground_of(answers(m).lawful, "ended_early").sentence
    assert sentence.endswith("; 1 đồng chí không dự và không được ghi là vắng có lý do.")


def test_count_of_unseen_voters_says_whom_it_leaves_out():
    m = seven().voted(**split(7)).to_close()
    recording = manifest(heard=ALL[:4])
    unseen = ground_of(answers(m, confirmed("p05", "p06"), recording).witnesses, "unseen")
    assert (
        "1/7 phiếu là của người không có hình, tiếng trong bản ghi "
        "(không kể 2 phiếu của người đã xác nhận);"
    ) in unseen.sentence


def test_count_of_ballots_from_new_devices_says_whom_it_leaves_out():
    m = cast(seven().open_vote(), split(3, 5))
    for person in ("p06", "p07"):
        m.certify(person)
    announced(cast(m, {"p06": YES, "p07": NO}))
    new_key = ground_of(answers(m, confirmed("p07")).witnesses, "new_key")
    assert "(không kể 1 phiếu của người đã xác nhận)" in new_key.sentence


def test_confirmed_change_that_turned_the_result_is_not_called_harmless():
    m = cast(seven().open_vote(), split(2))
    for person in ("p05", "p06", "p07"):
        m.certify(person)
        m.cast(person, YES, "m1")
    replaced = ground_of(answers(announced(m), confirmed("p05", "p06")).witnesses, "replaced")
    assert replaced.sentence.endswith(
        "1 phiếu được chọn lại từ máy khác (không kể 2 phiếu của người đã xác nhận); "
        "kết quả không vì thế mà đổi."
    )


def test_hands_are_called_unrecorded_only_where_the_room_was_not_recorded():
    m = seven(in_room=ALL[3:])
    m.give("p01", "name-site", name="Điểm trường", people=["p07"], devices=["school"])
    cast(m.open_vote(), split(3, 3))
    for person in ALL[3:]:
        m.give("p03", "enter-hand", motion="m1", person=person, choice=YES)
    recording = manifest(seen=["room", *ALL[:3]])
    hands = ground_of(answers(announced(m), Outside(), recording).witnesses, "hands")
    assert "4/7 ý kiến giơ tay được ghi hộ, trong đó 1 ý kiến ở nơi không được ghi lại;" in (
        hands.sentence
    )


def test_correction_after_a_vote_is_not_dated_to_that_vote():
    m = seven(in_room=["p07"]).voted(**split(5, 6)).wait(600)
    m.give("p03", "strike-check-in", person="p07").to_close()
    assert (
        "Đồng chí Đảng viên 07 bị ghi nhầm là có mặt, trùng lúc biểu quyết mục 2; "
        "điểm danh này đã được đính chính."
    ) in verdict_points(m)


def test_member_who_is_readmitted_during_a_paper_ballot_has_not_missed_it():
    m = hall("classify_member", 7).propose("classify", "p01", "p02").board().press()
    m.give("p01", "remove", person="p05", reason="Gây mất trật tự")
    m.give("p01", "readmit", person="p05").press()
    m.entered([4, 3, 0, 0], [4, 3, 0, 0]).confirm().press()
    assert "Số phiếu ấy" not in sentences(m.closed())


def test_count_of_attendees_without_a_ballot_says_that_it_omits_the_removed():
    m = seven().give("p01", "remove", person="p07", reason="Gây mất trật tự")
    announced(cast(m.open_vote(), split(2, 4)).wait(60))
    assert "2 đồng chí dự họp không có phiếu, không kể người bị mời ra" in sentences(m)


@pytest.mark.parametrize(
    ("marks", "doubt"),
    [
        ([4, 3, 0, 0], None),
        ([3, 2, 0, 0], "Số phiếu ấy có thể làm đổi kết quả"),
        ([3, 3, 0, 0], "Có thể thiếu tới 1 phiếu"),
    ],
)
def test_site_that_is_cut_off_in_a_paper_ballot_lacks_only_papers_not_counted(marks, doubt):
    m = hall("classify_member", 7).propose("classify", "p01", "p02").board()
    m.give("p01", "name-site", name="Điểm trường", people=["p04", "p05"], devices=["school"])
    m.press().drop("p04", "p05")
    Meeting.confirm(m.wait(60), TrackFact(ROOM, "microphone", False, True, "main"))
    papers = dict.fromkeys(("issued", "returned", "valid"), sum(marks))
    m.press().entered(marks, marks, **papers).confirm().press()
    stated = sentences(m.closed())
    assert ("(Đảng viên 04, Đảng viên 05) không có kết nối" in stated) == bool(doubt)
    assert doubt is None or doubt in stated


@pytest.mark.parametrize(("marks", "is_doubted"), [((8, 4, 3), True), ((8, 5, 3), False)])
def test_election_is_doubted_only_for_the_papers_that_a_cut_off_site_lacks(marks, is_doubted):
    """Nine voters elect two of three. Two are cut off, and one of their papers comes back."""
    m = hall("elect_committee", 9).propose("delegates", "p02", "p04", "p05", seats=2).board()
    m.give("p01", "name-site", name="Điểm trường", people=["p08", "p09"], devices=["school"])
    m.press().drop("p08", "p09")
    Meeting.confirm(m.wait(60), TrackFact(ROOM, "microphone", False, True, "main"))
    papers = dict.fromkeys(("issued", "returned", "valid"), 8)
    m.press().entered(*([n] for n in marks), **papers).confirm().press()
    assert ("(Đảng viên 08, Đảng viên 09) không có kết nối" in sentences(m.closed())) == is_doubted


@pytest.mark.parametrize("came_back", [False, True])
def test_readmitted_member_has_lost_a_link_only_after_coming_back(came_back):
    m = seven().give("p01", "remove", person="p07", reason="Gây mất trật tự")
    m.wait(300).give("p01", "readmit", person="p07")
    if came_back:
        m.connect("p07").drop("p07")
    announced(cast(m.wait(600).open_vote(), split(3, 6)).wait(60))
    assert ("(Đảng viên 07) không có kết nối" in sentences(m)) == came_back


def test_greatest_attendance_leaves_out_a_check_in_that_was_struck():
    m = seven(in_room=["p07"]).give("p03", "strike-check-in", person="p07")
    announced(cast(m.open_vote(), split(6, 6)).wait(60))
    assert "6 trong 7 đồng chí được biểu quyết có mặt cùng lúc" in sentences(m)
