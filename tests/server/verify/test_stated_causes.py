"""The verdict states no cause that the log does not show."""

from datetime import timedelta

from server.oversight.verdict.record_points import record_grounds
from server.session.law.timeouts import timeout_events
from server.session.log.events import SYSTEM
from server.session.record.record import SessionRecord
from tests.server.verify.answering import ALL, answers, ground_of, seven, split
from tests.support.meeting import Meeting, convened


def time_out(meeting: Meeting) -> Meeting:
    since = meeting.now
    meeting.now += timedelta(hours=3)
    meeting.append(timeout_events(meeting.state, since, meeting.now), SYSTEM)
    return meeting


def test_chair_who_lost_the_link_is_not_said_to_have_left() -> None:
    meeting = time_out(seven().voted(**split(7)).to_agreement().alive())
    sentence = ground_of(answers(meeting).lawful, "closed_leaderless").sentence
    assert sentence.endswith("được đóng khi không có chủ trì.")


def test_chair_who_returned_for_a_moment_is_not_said_to_have_stayed_away() -> None:
    meeting = time_out(seven().server_down(600).alive("p01").wait(30).alive())
    sentence = ground_of(answers(meeting).lawful, "unfinished").sentence
    assert sentence.endswith("ngừng hoạt động, và sau đó phòng họp thiếu người chủ trì.")


def test_room_is_not_called_open_while_the_server_was_down() -> None:
    meeting = seven().server_down(5 * 3600).alive(*ALL).give("p01", "abandon", reason="Muộn")
    points = {row.key: row.sentence for row in record_grounds(SessionRecord(meeting.state))}
    assert points["record.idle"] == "Nhật ký không ghi bước làm việc nào trong 5 giờ."


def test_short_session_names_the_outage_that_is_not_counted() -> None:
    meeting = Meeting(convened()).gather().open().roll_call().to_items()
    members = meeting.connected()
    meeting.wait(1800).server_down(1800).alive(*members).to_vote()
    meeting.voted(p01="approve", p02="approve", p03="approve").to_close()
    sentence = ground_of(answers(meeting).lawful, "short").sentence
    assert sentence.startswith("Họp 30 phút")
    assert sentence.endswith("Không tính thời gian máy chủ của chi bộ ngừng hoạt động.")
