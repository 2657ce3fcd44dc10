"""An opening before the summoned time, 19:30, is warned of and stated."""

from server.oversight.verdict.record_points import record_grounds
from server.session.record.record import SessionRecord
from tests.support.hall import people
from tests.support.meeting import Meeting, meeting
from tests.support.sealed import sealed_texts
from tests.support.sites import DEVICES, SCHOOL, called_without_school, with_devices

SENTENCE = "Hội nghị khai mạc sớm 10 phút so với giờ triệu tập (19 giờ 30)."


def gathered(count: int) -> Meeting:
    """Returns a session of five just after 19:20."""
    return meeting(probationary=0).gather(*people(1, count))


def closed(m: Meeting) -> Meeting:
    m.open().roll_call().to_items().to_vote()
    return m.voted(p01="approve", p02="approve", p03="approve").to_close()


def early_grounds(m: Meeting) -> list[str]:
    grounds = record_grounds(SessionRecord(m.state))
    return [ground.sentence for ground in grounds if "Khai mạc sớm" in ground.sentence]


def test_chair_is_told_who_is_missing_before_the_time() -> None:
    m = gathered(3)
    m.excuses = {"p04": "Ốm"}
    warning = m.refused("p01", "open", warn=True).reason
    assert "Chưa đến giờ triệu tập 19:30, và chưa thấy Đảng viên 05 kết nối." in warning


def test_no_warning_just_before_the_time_or_when_everybody_is_there() -> None:
    gathered(3).wait(500).give("p01", "open", warn=True)
    gathered(5).give("p01", "open", warn=True)


def test_early_opening_without_a_member_is_a_point() -> None:
    m = closed(gathered(4))
    assert all(SENTENCE in document for document in sealed_texts(m))
    assert early_grounds(m) == [
        "Khai mạc sớm 10 phút so với giờ triệu tập 19:30, khi còn 1 đồng chí chưa vào họp."
    ]


def test_early_opening_with_everybody_is_only_stated() -> None:
    m = closed(gathered(5))
    assert [SENTENCE in document for document in sealed_texts(m)] == [True, False]
    assert early_grounds(m) == ["Khai mạc sớm 10 phút so với giờ triệu tập 19:30."]


def test_punctual_opening_needs_no_sentence() -> None:
    m = closed(gathered(4).wait(600))
    assert "khai mạc sớm" not in "".join(sealed_texts(m))
    assert early_grounds(m) == []


def test_members_of_a_site_without_a_link_were_not_there_either() -> None:
    m = with_devices(called_without_school().to_items().wait(300), *DEVICES)
    m.give("p03", "mark-all-in-room", people=list(SCHOOL))
    assert early_grounds(m) == [
        "Khai mạc sớm 10 phút so với giờ triệu tập 19:30, khi còn 4 đồng chí chưa vào họp."
    ]
