"""A member who waited to be let in is never recorded as absent without a reason.

Each session is summoned for 19:30. Member 7 is marked absent at its roll call.
"""

import re
from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta

import pytest

from server.base.times import to_text
from server.oversight.confirmations.statement import statement_of
from server.oversight.desk.figures import compute_figures
from server.oversight.portal.attendance import attendance_chart
from server.session.law.devices import recovery_wait_events
from server.session.law.timeouts import timeout_events
from server.session.log import events
from server.session.record.record import SessionRecord
from server.session.record.sittings import sitting_of
from server.session.view.closing_check import closing_check
from tests.server.session.record.absentees import (
    LAST,
    MINUTE,
    assert_score_is_verified,
    attendance_points,
    verdict_points,
)
from tests.server.verify.answering import answers
from tests.support import callers
from tests.support.evidence import faults
from tests.support.hall import people
from tests.support.meeting import Meeting, meeting
from tests.support.scored import approved, closed, concluded
from tests.support.sealed import sealed_texts

pytestmark = pytest.mark.slow


def begun() -> Meeting:
    """Returns the session at 19:35."""
    m = meeting(official=7, probationary=0, mode="online", rules=callers.TELEPHONE_RULING)
    m.gather(*people(1, 6)).wait(10 * MINUTE)
    return m.open().roll_call().to_items().wait(5 * MINUTE)


def call_that_nobody_admits(m: Meeting) -> Meeting:
    return callers.hang_up(callers.dial(m, "p07").wait(20 * MINUTE), "p07")


def call_that_nobody_vouches_for(m: Meeting) -> Meeting:
    m.give("p01", "admit-call", **callers.call(callers.dial(m, "p07"), "p07"))
    return callers.hang_up(m.wait(3 * MINUTE), "p07")


def page_that_is_never_checked_in(m: Meeting) -> Meeting:
    return m.connect("p07").wait(20 * MINUTE).drop("p07")


def page_that_an_outage_cuts_off(m: Meeting) -> Meeting:
    return m.connect("p07").server_down(20 * MINUTE).alive(*people(1, 6))


def recovery_that_nobody_approves(m: Meeting) -> Meeting:
    since = m.now
    lapses_at = m.wait(2 * MINUTE).now + timedelta(minutes=15)
    wait = events.RecoveryAwaited("p07", to_text(since), to_text(lapses_at))
    m.append(recovery_wait_events(m.state, wait), events.SYSTEM)
    return m.wait(20 * MINUTE)


def recovery_that_is_approved(m: Meeting) -> Meeting:
    approved_at = m.now + timedelta(minutes=10)
    recovery = events.AccountRecovered("p07", to_text(approved_at), "call", "Bí thư", "Phó bí thư")
    recovery_that_nobody_approves(m).append([recovery], events.SYSTEM)
    return m


WAITS = [
    (recovery_that_nobody_approves, "chờ được cấp lại tài khoản", 52),
    (recovery_that_is_approved, "chờ được cấp lại tài khoản", 45),
    (call_that_nobody_admits, "có cuộc gọi chờ chủ trì và thư ký xác nhận", 55),
    (call_that_nobody_vouches_for, "có cuộc gọi chờ chủ trì và thư ký xác nhận", 38),
    (page_that_is_never_checked_in, "đã kết nối, chưa điểm danh", 55),
    (page_that_an_outage_cuts_off, "không thể dự trực tuyến do máy chủ ngừng hoạt động", 55),
]


@pytest.mark.parametrize(("wait", "words", "until"), WAITS)
def test_wait_is_stated_and_is_no_absence_without_reason(
    wait: Callable[[Meeting], Meeting], words: str, until: int
) -> None:
    m = closed(wait(begun()))
    minutes, report = sealed_texts(m)
    sentence = f"Đồng chí {LAST} {words} từ 19 giờ 35 đến 19 giờ {until}."
    assert sentence in minutes
    assert sentence in report
    assert "Vắng không lý do: không." in minutes
    assert f"Đã kết nối hoặc xin vào họp nhưng chưa điểm danh: đồng chí {LAST}." in minutes
    assert "vắng không lý do 0" in report
    assert f"từ 19:35 đến 19:{until}, và không được điểm danh." in verdict_points(m)

    figures = compute_figures(m.state)
    assert (figures.unexcused, figures.kept_out, figures.roll.absent) == ([], 1, {})
    (row,) = (row for row in attendance_chart(SessionRecord(m.state)).members if row.name == LAST)
    assert row.absences[0].cause == row.absences[-1].cause == "kept_out"
    assert row.absences[1].start_ms // 60_000 == 5
    assert statement_of(m.state, "p07").part == "kept_out"
    assert attendance_points(m) == 3  # for 6 of 7
    assert_score_is_verified(m)


def summoned() -> Meeting:
    """Returns the waiting room at 19:25."""
    m = meeting(official=7, probationary=0, mode="online", rules=callers.TELEPHONE_RULING)
    return m.gather(*people(1, 6)).wait(5 * MINUTE)


def opened_late(m: Meeting) -> Meeting:
    m.wait((m.state.starts_at - m.now).total_seconds() + 30 * MINUTE)
    return m.open().roll_call().to_items()


@pytest.mark.parametrize(
    ("wait", "words"),
    [
        (call_that_nobody_admits, "xác nhận từ 19 giờ 30 đến 19 giờ 45."),
        (page_that_is_never_checked_in, "điểm danh từ 19 giờ 30 đến 19 giờ 45."),
        (recovery_that_nobody_approves, "tài khoản từ 19 giờ 30 đến 19 giờ 42."),
    ],
)
def test_wait_for_a_late_opening_counts_from_the_summoned_time(
    wait: Callable[[Meeting], Meeting], words: str
) -> None:
    m = closed(opened_late(wait(summoned())))
    minutes, report = sealed_texts(m)
    assert words in minutes
    assert words in report
    assert "Vắng không lý do: không." in minutes
    assert f"Đã kết nối hoặc xin vào họp nhưng chưa điểm danh: đồng chí {LAST}." in minutes
    assert "Đảng viên 06 đã kết nối" not in minutes
    assert "Vắng không lý do" not in verdict_points(m)
    assert compute_figures(m.state).unexcused == []
    (row,) = (row for row in attendance_chart(SessionRecord(m.state)).members if row.name == LAST)
    assert [absence.cause for absence in row.absences] == ["kept_out"]
    assert attendance_points(m) == 3
    assert_score_is_verified(m)


@pytest.mark.parametrize(("minutes", "points"), [(4, 1), (6, 1), (7, 3)])
def test_page_must_be_open_for_two_minutes_after_the_summoned_time(
    minutes: int, points: int
) -> None:
    m = closed(opened_late(summoned().connect("p07").wait(minutes * MINUTE).drop("p07")))
    assert attendance_points(m) == points
    assert_score_is_verified(m)


def test_wait_through_the_opening_is_one_wait() -> None:
    m = opened_late(callers.dial(summoned(), "p07")).wait(5 * MINUTE)
    _, report = sealed_texts(closed(callers.hang_up(m, "p07")))
    assert "xác nhận từ 19 giờ 30 đến 20 giờ 05." in report


def test_latecomers_earlier_wait_for_the_opening_is_stated() -> None:
    m = opened_late(page_that_is_never_checked_in(summoned())).wait(10 * MINUTE)
    _, report = sealed_texts(closed(m.connect("p07").check_in("p07")))
    assert f"{LAST} đã kết nối, chưa điểm danh từ 19 giờ 30 đến 19 giờ 45." in report


def test_caller_who_still_waits_at_the_end_is_stated_with_the_vote() -> None:
    m = closed(callers.dial(begun(), "p07").wait(90 * MINUTE))
    minutes, report = sealed_texts(m)
    votes = "trong thời gian đó có biểu quyết mục 2."
    assert f"xác nhận và chưa được vào họp; {votes}" in minutes
    assert f"xác nhận từ 19 giờ 35 đến 21 giờ 06; {votes}" in report
    assert_score_is_verified(m)


def test_wait_of_a_member_who_is_admitted_in_the_end_is_stated() -> None:
    m = begun().connect("p07").wait(20 * MINUTE).check_in("p07")
    _, report = sealed_texts(closed(m))
    assert f"{LAST} đã kết nối, chưa điểm danh từ 19 giờ 35 đến 19 giờ 55." in report
    assert f"{LAST} đã kết nối, chưa điểm danh từ 19:35 đến 19:55." in verdict_points(m)


def test_unanswered_call_in_a_roll_call_that_never_ends_is_stated_with_its_times() -> None:
    m = meeting(official=7, probationary=0, mode="online", rules=callers.TELEPHONE_RULING)
    m.gather(*people(1, 3)).wait(10 * MINUTE).open().give("p01", "start-roll-call").check_in("p01")
    call_that_nobody_admits(m).give("p01", "abandon", reason="Thiếu người")
    for document in sealed_texts(m):
        assert (
            "07 có cuộc gọi chờ chủ trì và thư ký xác nhận từ 19 giờ 30 đến 19 giờ 50" in document
        )
    assert "07 có cuộc gọi chờ được xác nhận từ 19:30 đến 19:50" in verdict_points(m)


def test_moment_that_a_latecomers_check_in_takes_is_no_wait() -> None:
    m = closed(begun().connect("p07").wait(30).check_in("p07"))
    assert "đã kết nối, chưa điểm danh" not in "".join(sealed_texts(m))


@pytest.mark.parametrize("seconds_online", [0, 30])
def test_member_who_stayed_away_is_absent_without_reason(seconds_online: int) -> None:
    m = begun()
    if seconds_online:
        m.connect("p07").wait(seconds_online).drop("p07")
    closed(m.wait(MINUTE).server_down(MINUTE).alive(*people(1, 6)))
    for document in sealed_texts(m):
        assert f"Vắng không lý do: đồng chí {LAST}." in document
    assert compute_figures(m.state).unexcused == ["member7"]
    assert attendance_points(m) == 1  # the lowest step
    assert_score_is_verified(m)


def test_page_that_is_open_elsewhere_does_not_ask_to_join_a_session_in_one_room() -> None:
    m = meeting(official=7, probationary=0, mode="in_room").gather(*people(1, 6))
    m.open().roll_call().connect("p07").wait(20 * MINUTE).to_items()
    assert SessionRecord(m.state).people["p07"].unexcused


@pytest.mark.parametrize(("mode", "is_hindered"), [("in_room", False), ("online", True)])
def test_open_page_at_a_vote_is_a_hindrance_or_an_absence(mode: str, is_hindered: bool) -> None:
    m = meeting(official=7, probationary=0, mode=mode).gather(*people(1, 6))
    m.open().roll_call().wait(20 * MINUTE).to_items().to_vote().open_vote().connect("p07")
    for person in people(1, 6):
        m.cast(person, "approve" if person in people(1, 3) else "disapprove")
    m.wait(3 * MINUTE).give("p01", "close-vote", motion="m1", despite_disconnected=True)
    closed(m.give("p01", "announce", motion="m1"))
    assert ("votes.hindered" in {point.key for point in answers(m).points}) == is_hindered
    assert SessionRecord(m.state).people["p07"].unexcused != is_hindered


def test_closing_review_names_whoever_was_never_counted() -> None:
    def named(m: Meeting) -> list[tuple[str, bool]]:
        return [
            (row.name, row.waited) for row in closing_check(SessionRecord(m.state)).never_counted
        ]

    m = concluded(begun())
    assert named(m) == [(LAST, False)]
    assert named(m.give("p03", "mark-absent", person="p07", with_reason=True, reason="Ốm")) == []
    assert named(concluded(call_that_nobody_admits(begun()))) == [(LAST, True)]


def test_closing_review_tells_a_connected_member_from_one_who_could_not_get_in() -> None:
    listening = begun().connect("p07").wait(5 * MINUTE)
    for m, is_connected in ((listening, True), (call_that_nobody_admits(begun()), False)):
        [row] = closing_check(SessionRecord(concluded(m).state)).never_counted
        assert (row.waited, row.connected) == (True, is_connected)


def test_member_who_rings_after_a_lost_connection_is_in_one_state_at_a_time() -> None:
    m = callers.dial(begun().drop("p06").wait(2 * MINUTE), "p06").wait(33 * MINUTE)
    call = callers.call(m, "p06")
    m.give("p01", "admit-call", **call).give("p01", "vouch", **call).give("p03", "vouch", **call)
    m.give("p01", "abandon", reason="Mưa")
    for document in sealed_texts(m):
        assert set(re.findall(r"[Mm]ất kết nối (từ [^.]*)", document)) == {
            "từ 19 giờ 35 đến 19 giờ 37"
        }
        assert "xác nhận từ 19 giờ 37 đến 20 giờ 10." in document
    assert "06 mất kết nối 2 phút." in verdict_points(m)
    assert "06 có cuộc gọi chờ được xác nhận từ 19:37 đến 20:10." in verdict_points(m)
    assert SessionRecord(m.state).people["p06"].minutes == 5


@pytest.mark.parametrize("seconds", [30, 105])
def test_short_call_that_continues_a_wait_is_no_absence_after_it(seconds: int) -> None:
    m = begun().give("p06", "leave").drop("p06").wait(2 * MINUTE)
    wait = events.RecoveryAwaited("p06", to_text(m.now), to_text(m.now + timedelta(minutes=15)))
    m.append(recovery_wait_events(m.state, wait), events.SYSTEM)
    call = callers.call(callers.dial(m.wait(3 * MINUTE), "p06").wait(seconds), "p06")
    m.give("p01", "admit-call", **call).give("p01", "vouch", **call).give("p03", "vouch", **call)
    for document in sealed_texts(m.give("p01", "abandon", reason="Mưa")):
        assert "vẫn không có mặt" not in document
        assert ("có cuộc gọi chờ" in document) == (seconds > 60)


def test_attendee_who_still_waits_at_the_approval_is_not_back_yet() -> None:
    m = callers.dial(concluded(begun()).drop("p06").wait(30), "p06").wait(5 * MINUTE)
    m.in_sound_and_picture()
    m.give("p01", "read-minutes").give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)
    minutes, report = sealed_texts(m.wait(3 * MINUTE).give("p01", "close"))
    assert "xác nhận và chưa vào lại." in minutes
    assert "mất kết nối" not in (minutes + report).lower()


def test_caller_who_rings_again_during_a_hold_is_only_on_hold() -> None:
    m = callers.join(begun(), "p07").give("p01", "hold-telephones", held=True).wait(5 * MINUTE)
    callers.dial(callers.hang_up(m, "p07"), "p07").wait(8 * MINUTE)
    m.give("p01", "abandon", reason="Mưa")
    texts = "".join(sealed_texts(m)) + verdict_points(m)
    assert "tạm ngắt cuộc gọi từ 19 giờ 40" in texts
    assert "cuộc gọi chờ" not in texts


@pytest.mark.parametrize("has_voted", [True, False])
def test_short_wait_in_a_vote_is_stated_only_if_no_ballot_followed(has_voted: bool) -> None:
    m = begun().to_vote().open_vote().connect("p07").wait(5).check_in("p07").certify("p07")
    for person in people(1, 7 if has_voted else 6):
        m.cast(person, "approve")
    m.wait(30).give("p01", "abandon", reason="Mưa")
    assert ("đã kết nối, chưa điểm danh" in sealed_texts(m)[1]) != has_voted
    assert ("đã kết nối, chưa điểm danh trong 6 giây lúc 19:35" in verdict_points(m)) != has_voted


def test_wait_through_an_outage_is_stated_once() -> None:
    m = begun().connect("p07").wait(30).server_down(20 * MINUTE).alive(*people(1, 6))
    _, report = sealed_texts(closed(m))
    assert report.count(LAST) == 2  # the wait, and the ballot that it cost
    assert f"Máy chủ ngừng hoạt động nên không đủ thời gian biểu quyết: đồng chí {LAST}." in report
    assert (
        f"{LAST} không thể dự trực tuyến do máy chủ ngừng hoạt động từ 19 giờ 35 đến 19 giờ 55."
        in report
    )


def test_minutes_that_are_read_right_after_an_admission_leave_nobody_waiting():
    m = callers.join(concluded(begun()), "p07").give("p01", "read-minutes")
    assert "chưa được vào họp" not in m.state.minutes_text


def test_verifier_scores_an_excused_caller_of_a_later_sitting_as_the_law_does():
    first = begun().give("p01", "abandon", reason="Mất điện")
    sittings = (sitting_of(SessionRecord(first.state), ()),)
    m = Meeting(replace(first.state.convened, sittings=sittings), "s2")
    m.gather(*people(1, 6)).wait(10 * MINUTE).open().roll_call().to_items()
    m.give("p03", "mark-absent", person="p07", with_reason=True, reason="Ốm")
    assert faults(closed(callers.dial(m, "p07")).entries) == []


def test_members_with_the_same_excuse_share_it() -> None:
    m = meeting(official=9, probationary=0).gather(*people(1, 6)).open().roll_call()
    for person, reason in (("p07", "Lũ"), ("p08", "Ốm"), ("p09", "Lũ")):
        m.give("p03", "mark-absent", person=person, with_reason=True, reason=reason)
    assert (
        "Vắng có lý do: các đồng chí Đảng viên 07, Đảng viên 09 (“Lũ”); "
        "đồng chí Đảng viên 08 (“Ốm”)."
    ) in sealed_texts(m.give("p01", "abandon", reason="Mưa"))[0]


def test_closing_review_ends_a_lost_connection_where_the_wait_begins() -> None:
    m = callers.dial(concluded(begun()).drop("p06").wait(2 * MINUTE), "p06")
    (absence,) = closing_check(
        SessionRecord(m.wait(30 * MINUTE).in_sound_and_picture().state)
    ).absences
    assert absence.until - absence.since == timedelta(minutes=2)


def test_outage_during_a_callers_wait_is_not_their_lost_connection():
    m = callers.dial(callers.hang_up(callers.join(begun(), "p07"), "p07"), "p07")
    m.wait(5 * MINUTE).server_down(5 * MINUTE).alive(*people(1, 6)).wait(5 * MINUTE)
    assert f"{LAST} mất kết nối" not in "".join(sealed_texts(m))


def assert_is_kept_out(m: Meeting, words: str) -> None:
    minutes, report = sealed_texts(m)
    assert f"{LAST} {words}" in minutes
    assert f"{LAST} {words}" in report
    assert "vắng không lý do 0" in report
    assert "Vắng không lý do" not in verdict_points(m)
    assert compute_figures(m.state).unexcused == []
    assert sitting_of(SessionRecord(m.state), ()).members[-1].participation == "kept_out"
    chart = attendance_chart(SessionRecord(m.state))
    (row,) = (row for row in chart.members if row.name == LAST)
    assert all(part.start_ms < part.end_ms <= chart.length_ms for part in row.absences)
    assert faults(m.entries) == []


def test_caller_who_rings_while_nobody_presides_is_kept_out() -> None:
    m = callers.dial(begun().drop("p01", "p02").wait(5 * MINUTE), "p07").wait(15 * MINUTE)
    m.give("p03", "end-leaderless", reason="Chủ trì mất mạng")
    assert_is_kept_out(m, "có cuộc gọi chờ chủ trì và thư ký xác nhận từ 19 giờ 40 đến 19 giờ 55")
    assert "Vắng không lý do: không." in sealed_texts(m)[0]


def coming_that_nobody_sees(m: Meeting) -> Meeting:
    m.drop(*people(2, 6)).connect("p07").wait(40 * MINUTE)
    m.append(timeout_events(m.state, m.state.starts_at, m.now), events.SYSTEM)
    return m


@pytest.mark.parametrize(
    "come",
    [
        lambda m: m.connect("p07").wait(5).give("p01", "close"),
        lambda m: m.connect("p07").wait(3 * MINUTE).drop("p07").give("p01", "close"),
        lambda m: call_that_nobody_admits(m).give("p01", "close"),
        coming_that_nobody_sees,
    ],
)
def test_member_who_comes_after_the_approval_stays_absent(come: Callable[[Meeting], Meeting]):
    m = come(approved(begun()).wait(MINUTE))
    minutes, report = sealed_texts(m)
    assert f"{LAST} đến lúc 19 giờ 37, sau khi hội nghị đã thông qua biên bản." in minutes
    assert "Đoạn đã được sửa hoặc bỏ" not in minutes
    assert "chờ" not in (minutes + report + verdict_points(m)).lower()
    assert f"Vắng không lý do: đồng chí {LAST}." in report
    assert compute_figures(m.state).unexcused == ["member7"]
    assert_score_is_verified(m)


def test_outage_after_the_approval_does_not_continue_a_wait() -> None:
    m = approved(callers.dial(begun(), "p07").wait(5 * MINUTE))
    m.wait(MINUTE).server_down(20 * MINUTE).alive(*people(1, 6)).give("p01", "close")
    for document in (*sealed_texts(m), verdict_points(m)):
        assert "07 có cuộc gọi chờ" in document
        assert "không thể dự trực tuyến" not in document


def test_glance_after_the_approval_is_no_wait() -> None:
    m = approved(begun()).wait(MINUTE).connect("p07").wait(30).drop("p07").wait(MINUTE)
    assert compute_figures(m.give("p01", "close").state).unexcused == ["member7"]


@pytest.mark.parametrize("has_called", [True, False])
def test_outage_over_the_summoned_time_is_stated_as_the_servers(has_called: bool) -> None:
    m = callers.dial(summoned(), "p07") if has_called else summoned().connect("p07")
    m.server_down(20 * MINUTE)
    if has_called:
        callers.hang_up(m, "p07")
    closed(opened_late(m.alive(*people(1, 6))))
    assert_is_kept_out(
        m, "không thể dự trực tuyến do máy chủ ngừng hoạt động từ 19 giờ 30 đến 19 giờ 45."
    )
    for document in sealed_texts(m):
        assert "Trước khi khai mạc, máy chủ ngừng hoạt động từ 19 giờ 25 đến 19 giờ 45." in document
        assert "đã kết nối, chưa điểm danh" not in document
        assert "cuộc gọi chờ" not in document
    assert "Máy chủ của chi bộ ngừng hoạt động 20 phút." in verdict_points(m)
    assert_score_is_verified(m)


def unattended(at: timedelta) -> Meeting:
    """Returns a session to which no device has connected, this long after its summoned time."""
    m = meeting(official=7, probationary=0, mode="online")
    m.now = m.state.starts_at + at
    return m


def held_by_six(m: Meeting) -> Meeting:
    return closed(m.gather(*people(1, 6)).wait(MINUTE).open().roll_call().to_items())


@pytest.mark.parametrize(
    ("since", "minutes", "period"),
    [
        (-10, 30, "từ 19 giờ 20 đến 19 giờ 50"),
        (5, 15, "từ 19 giờ 35 đến 19 giờ 50"),
        (-180, 200, "từ 17 giờ 30 đến 19 giờ 50"),  # since the waiting room was to open
    ],
)
def test_outage_before_anybody_connected_is_stated_and_blames_nobody(since, minutes, period):
    m = held_by_six(unattended(timedelta(minutes=since)).server_down(minutes * MINUTE))
    record, report = sealed_texts(m)
    cause = "không tính vắng vì có thể đã thử vào họp lúc máy chủ không chạy"
    for document in (record, report):
        assert f"Trước khi khai mạc, máy chủ ngừng hoạt động {period}." in document
    assert "Vắng không lý do: không." in record
    assert f"Không dự, {cause}: đồng chí {LAST}." in record
    assert f"Có 1 đảng viên không dự, {cause}." in report
    assert "Vắng không lý do" not in verdict_points(m)
    assert compute_figures(m.state).unexcused == []
    assert attendance_points(m) == 3  # for 6 of 7
    assert_score_is_verified(m)
    assert faults(m.entries) == []


def test_outage_of_a_minute_after_the_summoned_time_excuses_nobody() -> None:
    m = held_by_six(unattended(timedelta(minutes=-10)).server_down(11 * MINUTE))
    assert compute_figures(m.state).unexcused == ["member7"]
    assert_score_is_verified(m)


@pytest.mark.parametrize("since", [timedelta(hours=-1), timedelta(days=1)])
def test_outage_outside_the_time_of_an_unattended_session_is_not_logged(since: timedelta) -> None:
    assert unattended(since).server_down(10 * MINUTE).state.history.outages == ()


def test_outage_that_ended_before_the_summoned_time_is_not_stated() -> None:
    m = closed(opened_late(summoned().server_down(MINUTE).alive(*people(1, 6))))
    assert "ngừng hoạt động" not in "".join(sealed_texts(m)) + verdict_points(m)
    assert_score_is_verified(m)


def test_callers_move_to_a_browser_is_stated() -> None:
    m = callers.join(begun(), "p07").wait(15 * MINUTE).connect("p07").check_in("p07")
    minutes, report = sealed_texts(closed(callers.hang_up(m, "p07")))
    move = "từ cuộc gọi điện thoại sang dự trên máy riêng lúc 19 giờ 50"
    assert f"Đồng chí {LAST} chuyển {move}." in minutes
    assert f"Đồng chí {LAST} chuyển {move}." in report
    assert f"Có lúc dự qua cuộc gọi điện thoại. Chuyển {move}" in minutes


def test_length_of_an_absence_leaves_out_a_recess() -> None:
    m = begun().give("p01", "recess", minutes=15).wait(MINUTE).drop("p06").wait(24 * 60 * MINUTE)
    m.alive(*people(1, 5)).recorder_returns().give("p01", "resume").wait(50 * MINUTE)
    m.give("p01", "abandon", reason="Mất điện")
    assert "mất kết nối 50 phút làm việc cuối" in verdict_points(m)


def test_length_of_a_late_arrival_leaves_out_a_recess() -> None:
    m = begun().give("p01", "recess", minutes=15).wait(60 * MINUTE).give("p01", "resume")
    closed(m.wait(10 * MINUTE).connect("p07").check_in("p07"))
    assert f"{LAST} vào họp sau khai mạc 15 phút làm việc." in verdict_points(m)


@pytest.mark.parametrize("stays_on", [False, True])
def test_member_who_came_only_for_a_recess_is_said_to(stays_on: bool) -> None:
    m = begun().give("p01", "recess", minutes=15).connect("p07").check_in("p07").wait(5 * MINUTE)
    if not stays_on:
        m.give("p07", "leave").drop("p07")
    minutes, report = sealed_texts(closed(m.wait(5 * MINUTE).give("p01", "resume")))
    for document in (minutes, report, verdict_points(m)):
        assert (f"{LAST} chỉ có mặt trong giờ giải lao." in document) != stays_on
    assert (f"{LAST} · 0 · Chỉ có mặt trong giờ giải lao" in minutes) != stays_on


def test_member_who_also_rings_is_not_listed_as_a_caller() -> None:
    m = callers.hang_up(callers.join(begun(), "p04").wait(2 * MINUTE), "p04")
    annex = sealed_texts(closed(callers.join(m, "p07")))[0].partition("PHỤ LỤC")[2]
    assert annex.count("Có lúc dự qua cuộc gọi điện thoại") == 1
    assert annex.count("Dự qua cuộc gọi điện thoại") == 1


def call_after_a_lost_page(m: Meeting) -> Meeting:
    return callers.join(m.connect("p07").check_in("p07").wait(MINUTE).drop("p07"), "p07")


def page_between_two_calls(m: Meeting) -> Meeting:
    callers.hang_up(callers.join(m, "p07").wait(MINUTE), "p07")
    return call_after_a_lost_page(m)


def second_call(m: Meeting) -> Meeting:
    return callers.join(callers.hang_up(callers.join(m, "p07").wait(MINUTE), "p07"), "p07")


@pytest.mark.parametrize(
    ("attend", "is_in_part"),
    [
        (call_after_a_lost_page, True),
        (page_between_two_calls, True),
        (lambda m: callers.join(m, "p07").connect("p07").check_in("p07"), True),
        (lambda m: callers.join(m.connect("p07").check_in("p07"), "p07"), True),
        (lambda m: callers.join(m, "p07").connect("p07"), False),
        (second_call, False),
    ],
)
def test_annex_and_verdict_say_in_part_of_a_caller_who_also_attended_otherwise(
    attend: Callable[[Meeting], Meeting], is_in_part: bool
) -> None:
    m = closed(attend(begun()))
    annex = sealed_texts(m)[0].partition("PHỤ LỤC")[2]
    assert ("Có lúc dự qua cuộc gọi điện thoại" in annex) == is_in_part
    assert ("Dự qua cuộc gọi điện thoại" in annex) != is_in_part
    keys = {point.key for point in answers(m).points}
    assert ("session.telephone_in_part" in keys) == is_in_part
    assert ("session.telephone" in keys) != is_in_part


@pytest.mark.parametrize(
    ("steps", "is_kept_out"),
    [
        ("open connect close drop", True),
        ("connect open close drop", True),
        ("open connect drop close", True),
        ("connect open drop close", True),
        ("connect drop open close", False),
        ("open close connect drop", False),
    ],
)
def test_short_visit_counts_if_a_vote_is_open(steps: str, is_kept_out: bool):
    m = begun().to_vote()
    acts = {
        "open": lambda: [m.open_vote(), *(m.cast(person, "approve") for person in people(1, 6))],
        "connect": lambda: m.connect("p07"),
        "close": lambda: m.wait(MINUTE).give(
            "p01", "close-vote", motion="m1", despite_disconnected=True
        ),
        "drop": lambda: m.drop("p07"),
    }
    for step in steps.split():
        acts[step]()
        m.wait(10)
    minutes, _ = sealed_texts(closed(m.give("p01", "announce", motion="m1")))
    assert (f"không đủ thời gian biểu quyết: đồng chí {LAST}" in minutes) == is_kept_out
    assert (f"Vắng không lý do: đồng chí {LAST}." in minutes) != is_kept_out
    assert attendance_points(m) == (3 if is_kept_out else 1)
    assert_score_is_verified(m)
    if is_kept_out:
        assert_is_kept_out(m, "đã kết nối, chưa")


@pytest.mark.parametrize("is_cut_by_outage", [False, True])
@pytest.mark.parametrize("cause", ["rời họp", "mất kết nối"])
def test_absence_after_a_wait_is_no_new_departure_or_loss(cause: str, is_cut_by_outage: bool):
    m = begun()
    if cause == "rời họp":
        m.give("p06", "leave")
    callers.dial(m.drop("p06").wait(10 * MINUTE), "p06").wait(5 * MINUTE)
    if is_cut_by_outage:
        m.server_down(4 * MINUTE).alive(*people(1, 5))
    else:
        m.wait(4 * MINUTE)
    callers.hang_up(m, "p06").wait(20 * MINUTE).give("p01", "abandon", reason="Mưa")
    outage = "kết nối bị ngắt do máy chủ ngừng hoạt động"
    for document in map(str.lower, sealed_texts(m)):
        assert set(re.findall(rf"{cause} (từ [^.]*)", document)) == {"từ 19 giờ 35 đến 19 giờ 45"}
        (rest,) = set(re.findall(r"sau khi chờ vẫn không có mặt từ 19 giờ 54([^.\n]*)", document))
        assert (outage in rest) == is_cut_by_outage
    points = verdict_points(m)
    assert re.findall(rf"06 {cause} ([^.]*)", points) == ["10 phút"]
    ending = f" ({outage})" if is_cut_by_outage else ""
    assert f"06 sau khi chờ vẫn không có mặt 20 phút cuối{ending}." in points
