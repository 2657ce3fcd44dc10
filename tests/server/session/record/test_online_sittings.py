"""An online session of two sittings: who attended it, how long it was, and which score stands.

Six of seven members attend both sittings. The first opens at 19:30.
"""

from collections.abc import Callable
from datetime import timedelta

import pytest

from server.oversight.desk.figures import compute_figures
from server.oversight.verdict.record_points import record_grounds
from server.session.law.scoring import score_sheet
from server.session.log import events
from server.session.record.record import SessionRecord
from tests.server.session.record.absentees import assert_score_is_verified
from tests.server.session.record.two_sittings import begun, broken_off, summoned
from tests.server.verify.answering import answers
from tests.support import callers
from tests.support.hall import people
from tests.support.meeting import START, Meeting, convened
from tests.support.scored import closed, concluded
from tests.support.sealed import sealed_texts

pytestmark = pytest.mark.slow

MINUTE = 60
LAST = "Đảng viên 07"


def excused(m: Meeting) -> Meeting:
    return m.give("p01", "mark-absent", person="p07", with_reason=True, reason="Ốm")


# What member 7 does in a sitting, and what that makes them. An earlier row prevails.
PARTS: list[tuple[Callable[[Meeting], Meeting], str]] = [
    (lambda m: m.connect("p07").check_in("p07"), "attended"),
    (lambda m: callers.join(m, "p07"), "attended"),
    (lambda m: m.connect("p07").wait(20 * MINUTE).drop("p07"), "kept_out"),
    (lambda m: callers.hang_up(callers.dial(m, "p07").wait(20 * MINUTE), "p07"), "kept_out"),
    (excused, "excused"),
    (lambda m: m.wait(2 * MINUTE), "unexcused"),
]


def assert_last_member_is(expected: str, m: Meeting) -> None:
    figures = compute_figures(m.state)
    counts = {
        "attended": figures.figures.attended - 6,
        "kept_out": figures.kept_out,
        "excused": figures.excused,
        "unexcused": len(figures.unexcused),
    }
    assert {key: count for key, count in counts.items() if count} == {expected: 1}
    is_unexcused = expected == "unexcused"
    minutes, report = sealed_texts(m)
    for document in (minutes, report):
        assert (
            f"không lý do {int(is_unexcused)}."
            in document.partition("trong số không dự lần nào")[2]
        )
    assert (f"không lý do: đồng chí {LAST}" in report) == is_unexcused
    assert (f"Không dự lần nào, không tính vắng: đồng chí {LAST}" in minutes) == (
        expected == "kept_out"
    )
    assert "Riêng lần họp này: Có 1 lần biểu quyết có kết quả" in report
    assert "Riêng lần họp này: Dự họp có" in report
    points = [ground.key for ground in record_grounds(SessionRecord(m.state))]
    assert ("record.unexcused" in points) == is_unexcused
    (line,) = (line for line in m.state.work.score.lines if line.key == "present")
    assert (line.whole, line.forfeited) == (7, is_unexcused)
    assert_score_is_verified(m)


# Rows of PARTS: each pair of outcomes in both orders. Each row prevails in each of the sittings.
PAIRS = [
    *((0, 1), (0, 3), (1, 4), (0, 5)),
    *((2, 1), (2, 3), (2, 4), (3, 5)),
    *((4, 0), (4, 3), (4, 4), (4, 5)),
    *((5, 1), (5, 2), (5, 4), (5, 5)),
]


@pytest.mark.parametrize(("first", "second"), PAIRS)
def test_member_is_unexcused_only_if_so_at_every_sitting(first: int, second: int) -> None:
    earlier = broken_off(PARTS[first][0](begun()))
    assert_last_member_is(PARTS[min(first, second)][1], closed(PARTS[second][0](begun(earlier))))


@pytest.mark.parametrize(("part", "expected"), PARTS)
def test_member_who_joined_or_left_counts_for_their_sitting(
    part: Callable[[Meeting], Meeting], expected: str
) -> None:
    after_leaving = closed(begun(broken_off(part(begun())), official=6))
    assert_last_member_is(expected, after_leaving)
    after_joining = closed(part(begun(broken_off(begun(official=6)))))
    assert_last_member_is(expected, after_joining)


@pytest.mark.parametrize(("part", "expected"), PARTS[2:])
def test_sitting_that_ends_in_its_roll_call_hands_on_who_waited(
    part: Callable[[Meeting], Meeting], expected: str
) -> None:
    earlier = summoned().gather(*people(1, 3)).wait(10 * MINUTE).open()
    earlier.give("p01", "start-roll-call")
    for person in people(1, 3):
        earlier.check_in(person)
    later = begun(broken_off(part(earlier))).wait(2 * MINUTE)
    assert_last_member_is(expected, closed(later))


def test_guest_of_the_first_sitting_is_no_attendee_and_both_summonses_are_cited() -> None:
    earlier = begun()
    earlier.append([events.GuestAsked("g", "Hà Thị Mến", "Đảng ủy xã Thử", "d")], events.SYSTEM)
    earlier.give("p01", "answer-guest", guest="g", admitted=True)
    m = closed(begun(broken_off(earlier)))
    for document in sealed_texts(m):
        assert "có 6/7 đảng viên dự ít nhất một lần" in document
        assert "Hà Thị Mến" not in document
        assert f"lần họp 1 lúc 19 giờ 30 ngày {START:%d/%m/%Y} (Biên bản số 04-BB/CB)" in document
        assert f"19 giờ 30 ngày {START + timedelta(days=1):%d/%m/%Y}" in document


def test_printed_lengths_add_up() -> None:
    earlier = broken_off(begun().item("i1").wait(54 * MINUTE + 35))
    m = closed(begun(earlier).wait(43 * MINUTE + 20))
    _, report = sealed_texts(m)
    assert "Lần họp 1 làm việc 54 phút." in report
    assert "(44 phút làm việc)" in report
    assert "Tính chung 2 lần họp, hội nghị làm việc 98 phút." in report
    assert_score_is_verified(m)


def test_waiting_for_a_quorum_in_vain_is_no_working_time() -> None:
    earlier = summoned().gather(*people(1, 3)).wait(10 * MINUTE).open()
    earlier.give("p01", "start-roll-call")
    for person in people(1, 3):
        earlier.check_in(person)
    m = closed(begun(broken_off(earlier.wait(59 * MINUTE))).wait(33 * MINUTE))
    for document in sealed_texts(m):
        assert "Lần họp 1 chưa vào nội dung nào" in document
        assert "Chưa có kết quả điểm danh ghi nhận đủ số lượng có mặt." in document
        assert "Tính chung 2 lần họp, hội nghị làm việc 34 phút." in document
    assert "Chưa có kết quả điểm danh" not in sealed_texts(closed(begun(broken_off(begun()))))[0]
    assert_score_is_verified(m)


def test_earlier_score_stands_until_another_is_agreed() -> None:
    earlier = concluded(begun())
    sheet = score_sheet(earlier.state, earlier.now, {})
    earlier.give("p01", "claim-score", points={line.key: 0 for line in sheet if not line.whole})
    total = earlier.state.work.score.total
    broken_off(earlier.give("p01", "agree-score", total=total))

    unscored = concluded(begun(earlier)).give("p01", "read-minutes")
    unscored.give("p01", "agree-minutes", minutes_hash=unscored.state.minutes_hash)
    for document in sealed_texts(unscored.give("p01", "close")):
        assert f"Điểm tự chấm của buổi họp vẫn là {total}/100" in document
    assert compute_figures(unscored.state).figures.score_reckoned == total

    rescored = closed(begun(earlier))
    for document in sealed_texts(rescored):
        assert f"Đã thống nhất điểm tự chấm là {total}/100." in document
        assert "Điểm này thay cho điểm đã thống nhất ở lần họp trước." in document
    assert compute_figures(rescored.state).figures.score_claimed > total


def test_later_sitting_states_a_rejected_motion() -> None:
    earlier = begun().to_vote().voted(**dict.fromkeys(people(1, 6), "disapprove"))
    for document in sealed_texts(closed(begun(broken_off(earlier)))):
        assert "Ở mục đó, có 1 nội dung đã biểu quyết nhưng không được thông qua." in document
    assert "không được thông qua" not in sealed_texts(closed(begun(broken_off(begun()))))[1]


@pytest.mark.parametrize(("hours", "is_short"), [(2, True), (48, False)])
def test_first_sittings_notice_counts_for_the_session(hours: int, is_short: bool) -> None:
    first = convened(official=7, probationary=0, mode="online", rules=callers.TELEPHONE_RULING)
    earlier = Meeting(first, notice=timedelta(hours=hours)).gather(*people(1, 6))
    m = closed(begun(broken_off(earlier.wait(10 * MINUTE).open().roll_call().to_items())))
    (line,) = (line for line in m.state.work.score.lines if line.key == "papers")
    points = [ground.key for ground in answers(m).lawful.grounds]
    assert ("Lần họp 1 được báo lúc" in sealed_texts(m)[1]) == is_short
    assert ("sittings.short_notice" in points, line.whole) == (is_short, int(is_short))
    assert_score_is_verified(m)
