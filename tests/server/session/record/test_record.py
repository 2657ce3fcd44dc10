"""Minutes and report say what happened in untidy sessions."""

from dataclasses import replace
from datetime import timedelta

import pytest

from server.base.times import to_text
from server.oversight.portal.attendance import attendance_chart
from server.session.law import system
from server.session.law.commands import LAWS
from server.session.law.context import ROOM, Needs, TrackFact
from server.session.law.replay import find_breaches
from server.session.law.scoring import score_sheet
from server.session.log import events
from server.session.log.outage_reasons import reason_text
from server.session.minutes.current.sentences import length_text
from server.session.minutes.facts import session_facts
from server.session.record.record import SessionRecord
from server.store.meeting.presence import LEASE
from server.verify.verdict.lawful import rough_length
from tests.server.session.kinds import reported
from tests.server.session.law.scripted import (
    Scripted,
    after,
    clock,
    outcome,
    roster_with,
    summons,
    timed_out,
)
from tests.support.evidence import faults
from tests.support.hall import hall
from tests.support.meeting import START, Meeting, convened, meeting
from tests.support.sealed import sealed_texts
from tests.support.working import BROUGHT, concluded, full_marks

FIVE = {f"p0{n}": "approve" for n in range(1, 6)}
SOUND = TrackFact("p01", "microphone", False, True)


def nine(*present: str, **more) -> Meeting:
    """Nine voters, whose session opens at 19:30."""
    m = meeting(official=9, probationary=0, **{"mode": "online"} | more)
    return m.wait(600).gather(*present).open().roll_call().to_items()


def voted(m: Meeting) -> Meeting:
    return m.wait(90 * 60).to_vote().voted(**FIVE)


def texts(m: Meeting) -> tuple[str, str]:
    reported(m)  # the replay and the verifier accept the log
    return sealed_texts(m)


def in_both(m: Meeting, *passages: str) -> None:
    for text in texts(m):
        for passage in passages:
            assert passage in text


def test_members_who_close_the_page_are_named_with_the_vote_that_they_missed():
    m = voted(nine().wait(120).alive(*FIVE)).to_close()
    in_both(
        m,
        "Đảng viên 06, Đảng viên 07, Đảng viên 08, Đảng viên 09 mất kết nối từ 19 giờ 32",
        "từ 19 giờ 32 đến hết buổi họp; không dự biểu quyết mục 2",
        "khi có mặt 5/9",
    )
    minutes, report = sealed_texts(m)
    assert "\n5 · Đảng viên 05 · 92\n6 · Đảng viên 06 · 2 · Mất kết nối" in minutes
    assert "5/9 (55,55%) · 0 · 0 · 0 · 4" in minutes
    assert "9/9 đảng viên, trong đó 4 đồng chí không dự trọn buổi" in report


def test_report_data_states_a_connection_that_was_lost_for_good():
    m = voted(nine().wait(120).drop("p09")).to_close()
    *stayed, gone = session_facts(m.state, m.now).attenders
    assert (gone.drops, (gone.left_at - START) // timedelta(minutes=1)) == (1, 2)
    assert {(member.drops, member.left_at) for member in stayed} == {(0, None)}


def test_recess_a_moment_short_of_ten_minutes_is_reported_as_ten():
    m = nine().give("p01", "recess")
    m.now = m.state.recesses[0].start + timedelta(seconds=599.98)
    report = texts(voted(m.give("p01", "resume")).to_close())[1]
    assert "không kể 10 phút giải lao" in report


def test_score_table_says_that_partial_attendance_counts_to_the_end():
    m = concluded()
    m.give("p03", "claim-score", points=full_marks(m)).give("p01", "agree-score", total=82)
    m.drop("p06").wait(300).give("p01", "read-minutes")
    m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash).give("p01", "close")
    assert "tính đến hết buổi thì 1 đồng chí không dự trọn buổi" in sealed_texts(m)[1]


def test_departure_that_is_noted_later_keeps_its_real_time():
    m = voted(nine().wait(120).drop("p09"))
    m.give("p03", "mark-absent", person="p09", with_reason=False)
    in_both(m.to_close(), "Đảng viên 09 rời họp từ 19 giờ 32")


def test_absence_is_stated_after_the_return_and_can_be_explained():
    m = nine().wait(120).give("p09", "leave")
    body = {"person": "p09", "since": m.now, "reason": "Có ca cấp cứu"}
    voted(m).check_in("p09")
    for wrong in ({"cause": "disconnected"}, {"cause": "permitted", "since": START}):
        assert m.refused("p01", "explain-absence", **body | wrong).code == "absence_unknown"
    m.give("p01", "explain-absence", **body, cause="permitted").to_close()
    in_both(m, "từ 19 giờ 32 đến 21 giờ 02; được ghi nhận là đã xin phép", "“Có ca cấp cứu”")


@pytest.mark.parametrize(
    ("steps", "causes"),
    [
        ("items, drop p04, later 119, connect p04", []),
        ("items, drop p04, later 120, connect p04", ["disconnected"]),
        ("items, recess, drop p04, later 600, connect p04, resume", []),
        ("items, drop p02 p04, later 9, connect p02 p04", ["disconnected"]),
        (
            "vote, drop p04, later 9, close-vote m1 despite_disconnected=yes, "
            "connect p04, announce m1",
            ["disconnected"],
        ),
        ("vote, later 1, drop p04, later 8, connect p04, later 50, close-vote m1, announce m1", []),
        ("items, drop p04, later 600, remove p04", ["disconnected", "removed"]),
        ("items, remove p04, later 60, readmit p04, later 5, connect p04", ["removed"]),
        ("items, remove p04, later 60, readmit p04, later 600, connect p04", ["removed"]),
        ("items, suspend p04, later 9, note-standing p04 standing=as_convened", ["barred"]),
        ("items, suspend p04", ["barred"]),
    ],
)
def test_short_reconnect_is_mentioned_only_if_it_cost_a_ballot_or_the_quorum(steps, causes):
    absences = SessionRecord(after(steps).state).people["p04"].absences
    assert [absence.cause for absence in absences] == causes


def test_callers_absences_tell_a_hold_from_a_lost_line():
    m = after("items, later 1, join p05, later 60, hold-telephones, later 60")
    m.play("hold-telephones held=no, later 60, hang_up p05, later 300, recess")
    absences = SessionRecord(m.state).people["p05"].absences
    assert [absence.cause for absence in absences] == ["late", "on_hold", "disconnected"]


def test_hall_without_a_link_is_stated():
    camera = TrackFact(ROOM, "camera", False, True)
    m = nine(*FIVE, mode="hybrid").confirm(camera).give("p03", "mark-in-room", person="p09")
    m.wait(600).confirm(SOUND).wait(300).confirm(camera)
    in_both(voted(m).to_close(), "Phòng họp không có kết nối từ 19 giờ 40 đến 19 giờ 45")


def test_chair_sees_while_the_hall_has_no_link():
    m = nine(*FIVE, mode="hybrid").confirm(SOUND)
    assert not m.view("p01").recorder.hall_cut_off  # nobody sits there yet
    m.give("p03", "mark-in-room", person="p09")
    assert m.view("p01").recorder.hall_cut_off
    m.wait(5).confirm(TrackFact(ROOM, "camera", False, True))
    assert not m.view("p01").recorder.hall_cut_off


def test_every_act_in_the_cells_name_needs_the_quorum():
    assert {name for name, law in LAWS.items() if law.needs is not Needs.NOBODY} == {
        *("finish-roll-call", "approve-agenda", "add-item", "agree-score", "agree-minutes"),
        *("open-vote", "repeat-vote", "put-amendment", "put-point", "put-draft"),
    }
    assert outcome("minutes, drop p04, agree-minutes") == "minutes-agreed"
    assert outcome("minutes, drop p02 p04, agree-minutes") == "too_few_present"
    assert outcome("minutes, drop p02 p04, agree-score total=90") == "too_few_present"
    assert outcome("law2: minutes, drop p02 p04, agree-minutes") == "minutes-agreed"


def test_cell_without_its_quorum_ends_with_unapproved_minutes():
    m = after("minutes, at 21:00, drop p02 p04, at 21:10, abandon")
    in_both(m, "không đủ số lượng có mặt từ 21 giờ 00 đến 21 giờ 10", "nhưng chưa được thông qua")


LEFT_OPEN = {
    "everybody goes home": timed_out,
    "in a recess": lambda m: timed_out(m.give("p01", "recess")),
    "closed next morning": lambda m: m.wait(36_000).give("p01", "close"),
    "closed by the minute-taker": lambda m: (
        m.alive("p03").wait(3600).give("p03", "end-leaderless", reason="Đã xong")
    ),
}


@pytest.mark.parametrize("ending", LEFT_OPEN)
def test_session_left_open_after_the_approval_is_closed_with_its_real_length(ending):
    m = LEFT_OPEN[ending](voted(nine()).to_agreement())
    assert (m.state.stage, SessionRecord(m.state).minutes) == ("closed", 90)
    in_both(m, "được thông qua lúc 21 giờ 00", "kết thúc lúc 21 giờ 00")
    assert "mất kết nối" not in "".join(sealed_texts(m))


def test_deserted_session_ends_when_its_chair_went():
    m = timed_out(voted(nine()))
    assert (m.state.stage, SessionRecord(m.state).minutes) == ("abandoned", 90)
    in_both(m, "dừng lúc 21 giờ 00", "Biên bản chưa được thông qua", "21 giờ 00 ngày 04/12/2026")


def test_member_who_was_read_out_as_disconnected_is_stated_to_be_back():
    m = after("concluded, at 21:00, drop p04, read-minutes, later 20, connect p04, agree-minutes")
    read, appended = sealed_texts(m.play("close"))[0].split("SAU KHI ĐỌC BIÊN BẢN")
    assert "mất kết nối và chưa vào lại" in read
    assert "Đảng viên 04 đã vào lại." in appended


def test_move_is_stated_with_its_time_and_reason():
    m = meeting()
    later = to_text(START + timedelta(days=1))
    m.append([events.Rescheduled(later, m.state.place, "Bí thư bận", m.state.authorisation)], "p01")
    in_both(
        m.wait(87_000).gather().open().give("p01", "abandon", reason="Mất điện"),
        "hẹn họp 19 giờ 30 ngày 03/12/2026.",
        "Lúc 19 giờ 20 ngày 03/12/2026, buổi họp được chuyển "
        "sang 19 giờ 30 ngày 04/12/2026; người triệu tập nêu lý do “Bí thư bận”.",
    )


def test_votes_stand_in_the_order_of_voting():
    m = after("motion, propose-motion i2 text='Sửa cầu', open-vote m2, close-vote m2, announce m2")
    for text in sealed_texts(m.play("open-vote m1, close-vote m1, announce m1")):
        assert text.index("Sửa cầu") < text.index("Thông qua Nghị quyết")


def test_namesakes_are_told_apart():
    m = nine(*FIVE, names=dict.fromkeys((4, 5, 9), "Lò Văn An")).to_vote()
    m.give("p01", "give-floor", person="p04").give("p01", "give-floor", person="p05")
    minutes, _ = sealed_texts(m)
    assert "Các đồng chí Lò Văn An (số 4), Lò Văn An (số 5) được mời phát biểu" in minutes
    assert minutes.count("Lò Văn An") == minutes.count("Lò Văn An (số ")
    shown = m.view("p02").model_dump_json()
    assert shown.count("Lò Văn An") == shown.count("Lò Văn An (số ") >= 3


def test_recorded_time_is_what_the_recorder_confirmed_outside_recesses():
    m = after("items").confirm(SOUND).play("later 20, recess, later 300, resume, later 15")
    m.confirm(replace(SOUND, muted=True)).play("at 19:51, abandon")
    assert SessionRecord(m.state).ended_at == clock("19:51")
    in_both(m, "Trong 16 phút làm việc, máy ghi xác nhận có tiếng trong chưa đầy một phút")


def test_adopted_item_is_never_called_unsettled():
    m = voted(nine())
    minutes, _ = sealed_texts(m.copy().give("p01", "postpone-item", item="i2", reason="Hết giờ"))
    assert "Kết quả biểu quyết ở mục 2 giữ nguyên" in minutes
    m.give("p01", "finish-item", item="i2").give("p01", "reopen-item", item="i2")
    assert m.refused("p01", "postpone-item", item="i2", reason="Hết giờ").code == "item_adopted"


def test_inserted_items_get_a_letter():
    m = after("report, add-item before=i2, add-item before=i2, add-item")
    assert [str(item.label) for item in m.state.items.values()] == ["1", "1a", "1b", "2", "3", "4"]


def test_added_item_declares_its_contents_as_at_the_convening():
    item = {"title": "Xem xét kỷ luật", "agreed": True, "contents": ["discipline"]}
    assert after("items").refused("p01", "add-item", **item).code == "barred_online"
    m = Meeting(convened(mode="in_room")).gather().open().roll_call().to_items()
    assert m.give("p01", "add-item", **item).state.items["added-4"].line.contents == ("discipline",)
    reported(m.give("p01", "abandon", reason="Mất điện"))


THREE = "roll, attend p01 p02 p03"
WRONG_ROLL = "concluded, mark-in-room p05, later 60, drop p02 p04"
VOTE = "open-vote m1, later 30, close-vote m1 despite_disconnected=yes, announce m1, later 30"


@pytest.mark.parametrize(
    ("steps", "words"),
    [
        (
            f"motion, connect p05, remove p05, later 60, {VOTE}, readmit p05",
            "“Có việc”. Trong thời gian đó có biểu quyết mục 2.",
        ),
        (f"motion, later 9, {VOTE}, mark-in-room p05 all_along=yes", "có mặt 5/5 đảng viên"),
        ("items" + ", later 10, drop p04, later 110, connect p04" * 6, "6 lần, tổng cộng 11 phút"),
        (
            "roll, attend p01 p02 p03 p04, at 20:10, connect p05, attend p05, finish-roll-call",
            "Đảng viên 05 vào họp lúc 20 giờ 10",
        ),
        (f"{THREE}, at 19:33, connect p05, attend p05", "05 vào họp lúc 19 giờ 33"),
        (f"{THREE}, at 20:10, join p05", "05 vào họp lúc 20 giờ 10"),
        (f"{THREE}, drop p04, at 20:10, connect p04, attend p04", "04 vào họp lúc 20 giờ 10"),
        (
            "items, mark-absent p05 with_reason=yes reason=Ốm, at 20:10, connect p05, attend p05",
            "20 giờ 10; lý do được ghi là “Ốm”",
        ),
        ("items, join p05, at 19:40, end-call p05", "họp, sau khi chủ trì ngắt cuộc gọi"),
        ("items, recess, later 45000, resume, join p05", "vào họp lúc 08 giờ 00 ngày 04/12/2026"),
        (f"{WRONG_ROLL}, later 60, connect p02, strike-check-in p05", "nhầm"),
        (
            f"{WRONG_ROLL}, read-minutes, agree-minutes, later 9, strike-check-in p05, close",
            "lúc đó không đủ số lượng (cần 3)",
        ),
        ("announced", "dừng ở mục 2; kết quả biểu quyết đã công bố giữ nguyên"),
        ("agreed, at 19:50, drop p02 p03 p04, connect p05, close", " 4/6 đ"),
    ],
)
def test_rare_event_is_stated_in_both_documents(steps, words):
    minutes, report = sealed_texts(after(steps))
    body, _, annex = minutes.partition("PHỤ LỤC")
    assert words in (annex if " giờ " in words else body)
    assert words in report


def test_voter_who_is_cut_off_during_a_vote_is_neither_silent_nor_absent():
    m = after("vote, later 1, drop p04, later 29, close-vote m1 despite_disconnected=yes")
    minutes, _ = sealed_texts(m.play("announce m1"))
    assert "với 4/5 đảng viên" in minutes
    assert "Mất kết nối, không đủ thời gian biểu quyết: đồng chí Đảng viên 04." in minutes
    assert "0/5 (0%) · 0 · 0 · 3 · 1 · 1" in minutes


def test_minutes_that_were_read_to_too_few_are_read_again():
    steps = "concluded, drop p02 p04, read-minutes, connect p02 p04, agree-minutes"
    assert outcome(steps) == "minutes_changed"


@pytest.mark.parametrize(
    "steps",
    [
        "items, later 60, alive, later 8, connect p01 p02 p03 p04",
        "minutes, p04 leave, later 12, agree-minutes, later 200, close",
    ],
)
def test_missing_a_moment_of_the_work_is_no_partial_attendance(steps):
    assert SessionRecord(after(steps).state).partly_present == []


def test_struck_check_in_does_not_hide_a_reconnection():
    m = after("items, drop p04, at 19:35, mark-in-room p04, at 19:36, connect p04, at 19:46")
    assert SessionRecord(m.play("strike-check-in p04").state).people["p04"].minutes == 10


def test_added_item_loses_a_typed_number():
    assert (
        after("items").play("add-item title='Mục 2: Sửa cầu'").state.items["added-4"].line.title
        == "Sửa cầu"
    )


def test_visitor_on_a_later_day_leaves_the_session_movable():
    assert outcome("convened, later 86400, connect p04") == "nothing"


def test_second_reading_omits_a_short_reconnect_during_the_first():
    m = after("concluded, drop p04, later 5, read-minutes, later 5, connect p04, later 5")
    assert "mất kết nối" not in m.play("read-minutes").state.minutes_text


@pytest.mark.parametrize(
    ("steps", "words"),
    [
        ("drop p02 p04, at 21:05, connect p02 p04", "có mặt một thời gian."),
        ("drop p02 p04, at 21:05, note p01", "có mặt cho đến nay."),
    ],
)
def test_reading_gives_an_interruption_an_end_only_if_it_is_over(steps, words):
    assert words in after(f"concluded, at 21:00, {steps}, read-minutes").state.minutes_text


def test_score_counts_the_same_people_as_the_minutes():
    roster = roster_with(p05={"exempt": True}, p06={"temporary": "here"})  # p06 stays away
    m = Scripted(replace(summons(), roster=roster)).play("concluded, connect p05, attend p05")
    points = {line.key: 0 for line in score_sheet(m.state, m.now, {}) if not line.whole}
    _, report = sealed_texts(m.give("p01", "claim-score", points=points).play("abandon"))
    assert "Dự họp có 5/5" in report
    assert "5/5 đồng chí; còn lại tự đánh giá · 4/5" in report
    assert faults(m.entries) == []


@pytest.mark.parametrize(("month", "breaches"), [("2026-11", 0), ("2026-10", 1)])
def test_replay_refuses_a_move_that_claims_a_distant_month(month, breaches):
    m, later = meeting(), to_text(START + timedelta(days=1))
    m.append([events.Rescheduled(later, "Bản", "Bận", m.state.authorisation, month=month)], "p01")
    assert len(list(find_breaches("s1", [entry.logged() for entry in m.entries]))) == breaches


def test_night_in_an_open_room_is_no_working_time():
    minutes, report = sealed_texts(
        after("motion, at 19:50, note p04, alive p01, later 36000, abandon")
    )
    assert "(20 phút làm việc)" in report
    assert "không ghi bước nào của buổi họp từ 19 giờ 50 đến 05 giờ 50" in minutes


@pytest.mark.parametrize(
    "night",
    [
        "later 40000",
        "later 40000, note p04",
        "later 10000, connect p05, later 10000",  # a phone that was left on
        "later 20000, recess, later 20000, resume",
    ],
)
def test_night_in_an_open_room_earns_no_points(night):
    m = after(f"concluded, at 20:00, note p04, {night}")
    points = {line.key: 0 for line in score_sheet(m.state, m.now, {}) if not line.whole}
    _, report = sealed_texts(m.give("p01", "claim-score", points=points).play("abandon"))
    assert "(30 phút làm việc" in report
    assert "30 phút, cần 90" in report
    assert faults(m.entries) == []


def reconnect_one_by_one(m: Meeting, people: list[str]) -> Meeting:
    for person in people:
        m.wait(2).connect(person)
    return m


def test_server_outage_is_stated_once_and_is_nobodys_absence():
    m = nine().wait(600)
    everybody = m.connected()
    m = reconnect_one_by_one(m.server_down(41), everybody)
    m = voted(m).to_close()
    in_both(m, "Máy chủ ngừng hoạt động trong chưa đầy một phút lúc 19 giờ 40")
    minutes, _ = sealed_texts(m)
    assert "chạy lại, hội nghị chưa đủ số lượng có mặt trong chưa đầy một phút" in minutes
    record = SessionRecord(m.state)
    assert [person.absences for person in record.attendees] == [()] * 9
    assert record.lowest_count.present == 9
    assert not any(member.absences for member in attendance_chart(record).members)


def test_recording_gap_in_a_server_outage_is_not_blamed_on_the_recorder():
    m = nine()
    heard_at = m.now
    (stopped,) = system.silence(m.server_down(300).state, heard_at, m.now)
    assert reason_text(stopped.reason) == "máy chủ hoặc máy ghi khởi động lại"


@pytest.mark.parametrize(("seconds", "stated"), [(0, 0), (0.3, 1), (33.7, 33)])
def test_only_no_time_at_all_is_stated_as_zero_seconds(seconds, stated):
    assert rough_length(timedelta(seconds=seconds)) == f"{stated} giây"


@pytest.mark.parametrize(
    ("seconds", "stated"), [(0, "0 phút"), (54, "chưa đầy một phút"), (539, "8 phút")]
)
def test_documents_state_lengths_in_whole_minutes(seconds, stated):
    assert length_text(timedelta(seconds=seconds)) == stated


def test_member_who_does_not_return_after_a_server_outage_is_named():
    m = nine().wait(600)
    *others, last = m.connected()
    m = reconnect_one_by_one(m.server_down(41), others).wait(300).connect(last)
    m = voted(m).to_close()
    cause = "kết nối bị ngắt do máy chủ ngừng hoạt động"
    in_both(m, f"Đồng chí Đảng viên 09 mất kết nối từ 19 giờ 40 đến 19 giờ 46; {cause}.")
    assert SessionRecord(m.state).lowest_count.present == 8


@pytest.mark.parametrize("heard_ago", [40, 19.6])  # before the first crash, or just after a start
def test_repeated_crashes_are_stated_as_one_outage(heard_ago):
    m = nine().wait(600)
    everybody = m.connected()
    heard_at = m.server_down(20).wait(19).now - timedelta(seconds=heard_ago)
    m.append(system.restart_events(m.state, m.now, heard_at, LEASE), events.SYSTEM)
    m = voted(reconnect_one_by_one(m, everybody)).to_close()
    in_both(m, "Máy chủ ngừng hoạt động trong chưa đầy một phút lúc 19 giờ 40")
    assert [person.absences for person in SessionRecord(m.state).attendees] == [()] * 9
    assert faults(m.entries) == []


def test_quorum_lost_soon_after_a_server_outage_is_not_blamed_on_it():
    m = nine().wait(600)
    everybody = m.connected()
    reconnect_one_by_one(m.server_down(41), everybody).wait(10)
    for person in everybody[4:]:
        m.give(person, "leave")
    m.wait(30).give("p01", "abandon", reason="Không đủ số lượng")
    record = SessionRecord(m.state)
    assert (len(record.rejoining), len(record.quorum_lost)) == (1, 1)
    assert record.lowest_count.present == 4


def test_lowest_count_omits_nothing_after_an_outage_that_is_not_stated():
    m = nine().wait(600).give("p01", "recess")
    *others, last = m.connected()
    reconnect_one_by_one(m.server_down(41), others).give("p01", "resume").wait(30).connect(last)
    record = SessionRecord(voted(m).to_close().state)
    assert (record.outages, record.lowest_count.present) == ([], 8)


@pytest.mark.parametrize("in_recess", [False, True])
def test_server_outage_is_no_working_time(in_recess):
    m = after("concluded, at 20:00, note p04")
    everybody = m.connected()
    if in_recess:
        m.play("recess").server_down(3600).alive(*everybody).play("resume")
    else:
        m.server_down(1800).server_down(1800).alive(*everybody)
    points = {line.key: 0 for line in score_sheet(m.state, m.now, {}) if not line.whole}
    _, report = sealed_texts(m.give("p01", "claim-score", points=points).play("abandon"))
    assert "(30 phút làm việc" in report
    assert "30 phút, cần 90" in report
    assert ("Máy chủ ngừng hoạt động từ 20 giờ 00" in report) != in_recess
    assert faults(m.entries) == []


def test_waiting_item_is_expected_after_a_postponed_or_reopened_item():
    m = nine().item("i1").wait(300).give("p01", "finish-item", item="i1").item("i2").wait(3600)
    m.give("p01", "postpone-item", item="i2", reason="Để sau")
    assert m.view("p01").items[2].expected_at == m.state.time
    m.give("p01", "reopen-item", item="i1")  # it has 15 of its 20 minutes left
    wait = m.view("p01").items[2].expected_at - m.state.time
    assert wait.total_seconds() == pytest.approx(15 * 60, abs=5)


def test_length_comes_with_the_time_that_lacked_the_quorum():
    _, report = sealed_texts(after("items, at 19:40, alive p01, at 21:00, abandon"))
    assert "(90 phút làm việc)" in report
    assert (
        "80 phút không ghi nhận đủ số lượng có mặt, thời lượng của buổi họp là 10 phút." in report
    )


def test_motion_that_was_never_put_is_stated():
    m = after("motion, propose-motion i2 text='Sửa cầu', postpone-item i2")
    assert "“Sửa cầu” đã nêu nhưng chưa đưa ra biểu quyết" in sealed_texts(m)[0]


def test_member_left_out_of_a_congress_majority_is_named_after_coming():
    m = hall("resolution", 12, kind="congress", mode="in_room", excused=("p10", "p11", "p12"))
    m.openly(5)
    m.wait(600).check_in("p10").closed()
    in_both(m, "9 đảng viên, không gồm đồng chí Đảng viên 10", "10 đảng viên thì cần 6 phiếu")


def test_majority_of_those_present_still_names_the_absent_voters():
    m = hall("classify_member", 9, mode="in_room").give("p08", "leave").give("p09", "leave")
    minutes, _ = sealed_texts(m.wait(20).propose("classify", "p01").board("p04", "p05"))
    assert "với 7/9 đảng viên" in minutes
    assert "Vắng lúc biểu quyết: các đồng chí Đảng viên 08, Đảng viên 09." in minutes


def test_report_names_the_item_of_a_reserved_opinion():
    _, report = sealed_texts(after("concluded, p04 reserve-opinion i2"))
    assert "Mục 2. Đồng chí Đảng viên 04 bảo lưu" in report


def test_console_tells_namesakes_apart_in_its_next_step():
    m = nine(*FIVE, names=dict.fromkeys((4, 5), "Lò Văn An")).to_vote().give("p05", "ask-floor")
    assert "Lò Văn An (số 5)" in m.view("p01").next.model_dump_json()


def test_words_noted_for_an_absent_member_say_so():
    assert "Đảng viên 05 (không dự họp)" in sealed_texts(after("report, note p05"))[0]


def test_corrected_review_stays_under_its_item():
    m = Scripted(replace(summons(), tasks=BROUGHT)).play("report")
    m.play("review-task task=s0:t1 outcome=ongoing, finish-item i1, start-item i2")
    minutes, _ = sealed_texts(m.play("p03 review-task task=s0:t1 outcome=done"))
    assert minutes.index("Thư ký ghi nhận: Đã hoàn thành") < minutes.index("\n2. ")


def test_hybrid_session_with_an_empty_hall_did_not_meet_in_person():
    for text in texts(voted(nine(mode="hybrid")).to_close()):
        assert "họp trực tuyến (thông báo triệu tập còn nêu địa điểm" in text
        assert "họp trực tiếp" not in text


def test_vote_that_closed_without_the_quorum_says_how_many_were_left():
    m = nine().to_vote().open_vote()
    for person in FIVE:
        m.cast(person, "approve")
    m.wait(30).alive("p01", "p03").wait(600)
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    m.give("p01", "announce", motion="m1").give("p01", "abandon", reason="Mất mạng")
    in_both(m, "còn 2/9 đảng viên")
