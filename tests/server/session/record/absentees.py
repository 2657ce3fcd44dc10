"""Reads what the verdict and the score say of a member who did not attend."""

from server.oversight.verdict.record_points import record_grounds
from server.session.record.record import SessionRecord
from tests.server.verify.answering import answers
from tests.support.meeting import Meeting

MINUTE = 60
LAST = "Đảng viên 07"


def verdict_points(m: Meeting) -> str:
    return "\n".join(ground.sentence for ground in record_grounds(SessionRecord(m.state)))


def attendance_points(m: Meeting) -> int:
    return next(line.points for line in m.state.work.score.lines if line.key == "present")


def assert_score_is_verified(m: Meeting) -> None:
    assert [g.sentence for g in answers(m).lawful.grounds if g.tone == "bad"] == []
    assert [g.sentence for g in answers(m).intact.grounds if g.tone == "bad"] == []
