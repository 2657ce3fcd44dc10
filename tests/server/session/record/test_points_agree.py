"""The report's own list of points and the officer's list name the same kinds of events."""

import re
from collections.abc import Callable
from datetime import timedelta
from itertools import takewhile
from typing import NamedTuple

import pytest

from server.oversight.verdict.record_points import RepeatedAbsence, record_facts
from server.session.law.context import ROOM, TrackFact
from server.session.record.record import SessionRecord
from server.session.record.sittings import WholeSession
from server.verify.catalogue import keys, row_of
from tests.server.session.record.points import (
    closed,
    decided,
    ended,
    long_roll_call,
    officers_points,
    opened,
)
from tests.server.verify.answering import ALL, CAMERA, FULL_LENGTH, MICROPHONE
from tests.support import callers, sites
from tests.support.meeting import AGENDA, DUE_NOTICE, Meeting, convened
from tests.support.sealed import sealed_texts
from tests.support.sites import at_three_sites, with_devices

SIX = ALL[:6]


def begun(*arguments, **settings) -> Meeting:
    return opened(*arguments, **settings).roll_call().to_items().item("i1")


def opened_early() -> Meeting:
    m = Meeting(convened(official=7, probationary=0, items=AGENDA[:2]), notice=DUE_NOTICE)
    m.gather(*SIX).open().in_sound_and_picture().roll_call().to_items().item("i1")
    return ended(m.wait(300).connect("p07").check_in("p07"))


def silent_roll_call() -> Meeting:
    m = opened(tracks=[CAMERA]).roll_call().wait(120)
    return ended(m.in_sound_and_picture().to_items().item("i1"))


def silent_vote() -> Meeting:
    m = decided(begun().wait(FULL_LENGTH).confirm(CAMERA), seconds=120)
    return closed(m)


def postponed() -> Meeting:
    m = begun().wait(FULL_LENGTH).give("p01", "finish-item", item="i1")
    return closed(m.give("p01", "postpone-item", item="i2", reason="Thiếu hồ sơ"))


def chairs_site_lost() -> Meeting:
    m = with_devices(at_three_sites().drop("p01", "p03"), "school-device", "station-device")
    m.wait(300).connect("p01").give("p01", "close-vote", motion="m1", despite_disconnected=True)
    return m.wait(30).give("p01", "announce", motion="m1").to_close()


def hall_lost() -> Meeting:
    tracks = (MICROPHONE, CAMERA, TrackFact(ROOM, "camera", False, True))
    m = opened(SIX, tracks=tracks).give("p01", "start-roll-call")
    for person in SIX:
        m.check_in(person)
    m.give("p03", "mark-in-room", person="p07").give("p01", "finish-roll-call")
    return ended(m.to_items().item("i1").confirm(MICROPHONE, CAMERA).wait(300).confirm(*tracks))


def site_lost() -> Meeting:
    return sites.cut_school(sites.at_three_sites()).wait(300).give("p01", "abandon", reason="Mưa")


def lowered_hand() -> Meeting:
    return ended(begun().give("p04", "ask-floor").give("p01", "lower-hand", person="p04"))


def by_telephone() -> Meeting:
    m = begun(SIX, rules=callers.TELEPHONE_RULING)
    return ended(callers.join(m.wait(300), "p07"))


def changed_after_approval() -> Meeting:
    m = decided(begun()).give("p01", "conclude", text="Xong.").give("p01", "read-minutes")
    m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)
    return m.drop(*ALL[3:]).give("p01", "petition", text="Sửa cầu").give("p01", "close")


def checked_in_without_chair() -> Meeting:
    m = begun(SIX).wait(FULL_LENGTH).drop("p01", "p02").wait(360)
    m.connect("p07").check_in("p07").wait(600)
    return m.give("p03", "end-leaderless", reason="Mất điện")


class Kind(NamedTuple):
    officer_keys: tuple[str, ...]
    report_words: str  # a regular expression
    session: Callable[[], Meeting]  # one that has it


KINDS = {
    "short notice": Kind(
        ("session.short_notice",),
        "trước giờ họp chưa đủ 1 ngày",
        lambda: ended(begun(notice=timedelta(minutes=14))),
    ),
    "too short": Kind(
        ("session.short",), "ngắn hơn mức 90 phút", lambda: closed(decided(begun(), seconds=600))
    ),
    "changed after the approval": Kind(
        ("record.changed_after_approval",), "chưa thông qua lại", changed_after_approval
    ),
    "opened early": Kind(("record.early_without",), "khai mạc sớm", opened_early),
    "broken off": Kind(
        ("session.abandoned", "session.adjourned"),
        "Hội nghị dừng lúc",
        lambda: decided(begun()).give("p01", "abandon", reason="Mất điện"),
    ),
    "absent without a reason": Kind(
        ("record.unexcused", "record.always_unexcused"),
        "Vắng không lý do: ",
        lambda: ended(begun(SIX)),
    ),
    "kept waiting": Kind(
        ("record.waited", "record.kept_out"),
        "đã kết nối, chưa điểm danh",
        lambda: ended(begun(SIX).connect("p07").wait(1200).drop("p07")),
    ),
    "checked in too late": Kind(
        ("record.awaited_chair", "record.checked_in_after_end"),
        "khi hội nghị đã ngừng làm việc",
        checked_in_without_chair,
    ),
    "away": Kind(
        ("record.absence", "record.other_absences"),
        "mất kết nối từ|vào họp lúc",
        lambda: ended(begun().drop("p07").wait(300).connect("p07")),
    ),
    "no quorum": Kind(
        ("record.no_quorum",),
        "Hội nghị không đủ số lượng có mặt",
        lambda: ended(begun().drop(*ALL[3:]).wait(300).alive(*ALL)),
    ),
    "long roll call": Kind(
        ("record.late_quorum",), "mới ghi nhận đủ số lượng", lambda: ended(long_roll_call(1200))
    ),
    "late roll call": Kind(
        ("record.late_roll_call",),
        "hội nghị chưa điểm danh",
        lambda: ended(long_roll_call(0, waited=1200)),
    ),
    "short by an outage": Kind(
        ("session.short_by_outage",),
        "không tính là họp thiếu giờ",
        lambda: closed(decided(begun().server_down(5400).alive(*ALL), seconds=600)),
    ),
    "server down": Kind(
        ("record.server_down", "record.rejoining"),
        "Máy chủ ngừng hoạt động",
        lambda: ended(begun().server_down(300).alive(*ALL)),
    ),
    "hall lost": Kind(("record.hall_lost",), "Phòng họp không có kết nối", hall_lost),
    "chair's site lost": Kind(
        ("record.chairs_site_lost",), "Điểm cầu của chủ trì không có kết nối", chairs_site_lost
    ),
    "site lost": Kind(("record.site_lost",), "ở đó không được tính có mặt", site_lost),
    "left open": Kind(
        ("record.idle",),
        "Nhật ký không ghi bước nào",
        lambda: ended(
            begun().wait(5 * 3600).give("p04", "ask-floor").give("p04", "withdraw-floor")
        ),
    ),
    "recorder stopped": Kind(
        ("record.outage",),
        "Bản ghi gián đoạn",
        lambda: ended(begun().recorder_stops().recorder_returns().in_sound_and_picture()),
    ),
    "silent roll call": Kind(("media.roll_call",), "lúc điểm danh", silent_roll_call),
    "silent vote": Kind(("media.vote",), "có tiếng lúc biểu quyết mục 2", silent_vote),
    "silent discussion": Kind(
        ("media.discussion",),
        "phần lớn thời gian thảo luận",
        lambda: closed(
            decided(begun().confirm(CAMERA).wait(FULL_LENGTH).in_sound_and_picture(), seconds=60)
        ),
    ),
    "no picture": Kind(("media.picture",), "là có hình", lambda: ended(begun(tracks=[MICROPHONE]))),
    "postponed": Kind(("record.postponed",), "chưa giải quyết", postponed),
    "hand lowered": Kind(("session.hand_lowered",), "hạ tay", lowered_hand),
    "telephone": Kind(
        ("session.telephone", "session.telephone_in_part", "session.call_unidentified"),
        "qua cuộc gọi điện thoại",
        by_telephone,
    ),
}

# Points of the officer's list that have no kind of their own in the report's, each with the reason.
OFFICER_ONLY = {
    "the cell's server refuses to hold such a session": (
        *("session.permit_missing", "session.permit_expired", "session.ineligible"),
        *("session.quorum_low", "session.minutes_quorum_low"),
    ),
    "a conclusion from times and counts that the report states": (
        *("session.opened_early", "session.ended_early"),
        *("session.opened_late", "session.opened_late_with_all"),
        *("session.eligibility_contradicted", "session.quorum_never"),
        *("session.callers_kept_out", "session.callers_barred"),
    ),
    "the report states it with the vote or the quorum that it touched": ("record.roll_corrected",),
    "sealed reports of earlier laws keep their bytes": ("media.earlier_law",),
}


def reports_points(m: Meeting) -> str:
    _, report = sealed_texts(m)
    lines = report.partition("Những điểm cần lưu ý")[2].splitlines()[1:]
    return "\n".join(takewhile(lambda line: line.startswith("- "), lines))


def test_every_point_on_the_course_of_a_session_has_a_kind():
    listed = {key for kind in KINDS.values() for key in kind.officer_keys}
    listed |= {key for reason_keys in OFFICER_ONLY.values() for key in reason_keys}
    own_keys = (key for key in keys() if key.startswith(("record.", "session.", "media.")))
    points = {key for key in own_keys if row_of(key).weight in ("point", "doubt", "broken")}
    assert points - listed == set()
    assert listed <= set(keys())


def test_orderly_session_has_no_point_in_either_list():
    m = ended(begun())
    assert (officers_points(m), reports_points(m)) == ((), "")


@pytest.mark.parametrize("name", KINDS)
def test_both_lists_have_the_kind(name):
    kind = KINDS[name]
    m = kind.session()
    officer_keys = {point.key for point in officers_points(m)}
    report = reports_points(m)
    assert officer_keys.intersection(kind.officer_keys)
    for other in KINDS.values():
        is_shown = bool(officer_keys.intersection(other.officer_keys))
        assert is_shown == bool(re.search(other.report_words, report)), other.report_words


def test_report_names_a_member_with_several_absences_once():
    m = begun(SIX).wait(600).connect("p07").check_in("p07")
    report = reports_points(ended(m.wait(600).drop("p07").wait(300).connect("p07")))
    assert report.count("Đảng viên 07") == 1
    assert "vào họp lúc 19 giờ 40. Mất kết nối từ 19 giờ 50" in report


def test_repeated_absence_leads_the_list():
    m = ended(begun(ALL[:5], notice=timedelta(minutes=14), mode="online"))
    points = officers_points(m, RepeatedAbsence({"member7"}, sessions=3))
    assert [point.sentence for point in points[:2]] == [
        "Vắng không lý do ở cả 3 buổi gần nhất đã báo cáo: Đảng viên 07.",
        "Vắng không lý do: Đảng viên 06, Đảng viên 07.",
    ]


def opened_ten_minutes_early(arrival_minutes: int) -> Meeting:
    m = Meeting(convened(official=7, probationary=0, items=AGENDA[:2]), notice=DUE_NOTICE)
    m.gather(*SIX).now = m.state.starts_at - timedelta(minutes=10)
    m.open().in_sound_and_picture().roll_call().to_items().item("i1")
    return m.wait(60 * arrival_minutes).connect("p07").check_in("p07")


def test_arrival_before_the_summoned_time_is_no_point():
    m = ended(opened_ten_minutes_early(arrival_minutes=5))
    assert [point.key for point in officers_points(m)] == ["record.early_without"]
    assert "Đảng viên 07" not in reports_points(m)


def test_arrival_after_an_early_opening_is_late_from_the_summoned_time():
    m = ended(opened_ten_minutes_early(arrival_minutes=14))
    sentences = [point.sentence for point in officers_points(m)]
    assert "Đồng chí Đảng viên 07 vào họp sau giờ triệu tập 4 phút." in sentences
    assert "Đảng viên 07 vào họp lúc" in reports_points(m)


@pytest.mark.parametrize(("minutes", "is_partly"), [(5, False), (11, False), (12, True)])
def test_attending_in_part_is_measured_from_the_summoned_time(minutes, is_partly):
    m = ended(opened_ten_minutes_early(arrival_minutes=minutes))
    assert ("không dự trọn buổi" in " ".join(sealed_texts(m))) == is_partly
    assert len(WholeSession(SessionRecord(m.state)).partly_present) == is_partly


def test_vote_that_was_missed_before_the_summoned_time_marks_nobody():
    m = Meeting(convened(official=7, probationary=0))  # ten minutes ahead
    m.gather(*SIX).open().roll_call().to_items().to_vote().open_vote()
    for person in SIX:
        m.cast(person, "approve")
    m.wait(60).give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    m.wait(120).connect("p07").check_in("p07").wait(FULL_LENGTH).to_close()
    record = SessionRecord(m.state)
    assert record.people["p07"].absences[0].missed == ("m1",)
    assert record.partly_present == []


@pytest.mark.parametrize(("minutes_away", "is_marked"), [(5, False), (15, True)])
def test_absence_that_is_over_by_the_summoned_time_marks_nobody(minutes_away, is_marked):
    m = opened_ten_minutes_early(arrival_minutes=1).drop("p06")
    m = ended(m.wait(60 * minutes_away).connect("p06"))
    assert ("không dự trọn buổi" in " ".join(sealed_texts(m))) == is_marked
    assert ("Đảng viên 06" in reports_points(m)) == is_marked
    assert any("Đảng viên 06" in point.sentence for point in officers_points(m)) == is_marked


def test_notice_runs_to_the_summoned_time_also_after_an_early_opening():
    m = Meeting(convened(official=7, probationary=0), notice=timedelta(minutes=40))
    m.gather(*ALL).open().give("p01", "abandon", reason="Mất điện")
    assert m.state.minutes_early
    (notice,) = (point for point in officers_points(m) if point.key == "session.short_notice")
    assert "trước giờ họp 40 phút" in notice.sentence
    assert record_facts(SessionRecord(m.state))[0].value.endswith("trước 40 phút")


def test_silent_parts_make_one_sentence():
    m = opened(tracks=[CAMERA]).roll_call().to_items().item("i1").wait(FULL_LENGTH)
    report = reports_points(closed(decided(m.in_sound_and_picture(), seconds=60)))
    assert "có tiếng lúc điểm danh và trong phần lớn thời gian thảo luận." in report


def test_closing_review_calls_nobody_late_before_the_summoned_time():
    def reviewed_absences(arrival_minutes: int) -> list[str]:
        m = decided(opened_ten_minutes_early(arrival_minutes)).give("p01", "conclude", text="Xong.")
        return [absence.cause for absence in m.view("p01").check.absences]

    assert (reviewed_absences(5), reviewed_absences(14)) == ([], ["late"])


def test_closing_review_states_a_quorum_that_was_lost_during_a_vote():
    m = opened().roll_call().to_items().to_vote().open_vote()
    for person in ALL:
        m.cast(person, "approve")
    lost_at = m.wait(10).drop(*ALL[3:]).state.time
    regained_at = m.wait(90).alive(*ALL).state.time
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    (lost,) = m.give("p01", "finish-item", item="i2").view("p01").check.quorum_lost
    assert (lost.since, lost.until, lost.votes) == (lost_at, regained_at, ["2"])
    assert m.drop(*ALL[3:]).wait(60).view("p01").check.quorum_lost[-1].until is None
