"""E-mails and SMS about a session, sent to a real local mail server and gateway."""

import json
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from icalendar import Calendar
from sqlalchemy import select

from server.accounts.messages.queries import messages as store
from server.accounts.messages.sender import CLAIM_TIMEOUT, claim
from server.base.settings.messages import MailServer
from server.demo import people as demo_people
from server.demo.people import FictionalPerson
from server.store.tables.messages import message
from tests.server.meeting.convening.outgoing import Sent, sent
from tests.support.convening import SESSION, STARTS
from tests.support.desk import NOW

__all__ = ["sent"]

MORNING = datetime(2026, 11, 3, 6, tzinfo=UTC) - timedelta(hours=7)
TITLE = "Sinh hoạt chi bộ thường kỳ tháng 11"


def appointment(mail: Any) -> Any:
    parts = {part.get_content_type(): part for part in mail.walk()}
    text, attached = parts["text/calendar"], parts["application/ics"]
    assert text.get_payload(decode=True) == attached.get_payload(decode=True)
    calendar = Calendar.from_ical(text.get_payload(decode=True))
    assert text.get_param("method") == calendar["method"]
    return calendar, calendar.walk("VEVENT")[0]


async def test_calendar_invitation_is_updated_on_reschedule_and_cancel(sent: Sent) -> None:
    session_id = await sent.convened()
    first = await sent.at(NOW)
    assert sorted(mail["To"] for mail in first) == [f"nguoi{n}@example.vn" for n in range(3)]
    words = first[0].get_body().get_content()
    assert first[0]["Subject"] == "Buổi họp 08:30 thứ Năm 05/11/2026"
    assert f"http://localhost:8000/phien/{session_id}" in words
    assert not any(secret in first[0].as_string() + words for secret in (TITLE, "Nhà văn hóa"))
    asked, event = appointment(first[0])
    assert (asked["method"], event["dtstart"].dt) == ("REQUEST", STARTS)
    assert event["dtend"].dt - STARTS == timedelta(minutes=25)
    assert await sent.at(NOW) == []

    later = STARTS + timedelta(days=7)
    sent.cell.desk.now = NOW + timedelta(minutes=1)
    await sent.move(session_id, later)
    moved, moved_event = appointment((await sent.at(NOW + timedelta(minutes=1)))[0])
    assert (moved["method"], moved_event["dtstart"].dt) == ("REQUEST", later)

    sent.cell.desk.now = NOW + timedelta(minutes=2)
    reason = {"reason": "Bão số 12"}
    await sent.cell.desk("POST", SESSION + "/cancel", reason, session_id=session_id)
    over, gone = appointment((await sent.at(NOW + timedelta(minutes=2)))[0])
    assert (over["method"], gone["status"]) == ("CANCEL", "CANCELLED")
    assert event["uid"] == moved_event["uid"] == gone["uid"]
    assert event["sequence"] < moved_event["sequence"] < gone["sequence"]
    assert await sent.at(later - timedelta(minutes=10)) == []  # no reminder of it


async def test_reminders_follow_reschedule_and_skip_excused_members(sent: Sent) -> None:
    session_id = await sent.convened()
    await sent.at(NOW)
    sent.cell.become(2)
    answer = {"coming": False, "reason": "Đi biển"}
    await sent.cell.desk("POST", SESSION + "/reply", answer, session_id=session_id)
    day = await sent.at(STARTS - timedelta(days=1))
    assert [mail["Subject"] for mail in day] == ["Nhắc: buổi họp 08:30 thứ Năm 05/11/2026"] * 2
    sent.cell.become(0)
    sent.cell.desk.now = STARTS - timedelta(hours=2)
    await sent.move(session_id, STARTS + timedelta(hours=4))
    assert len(await sent.at(STARTS - timedelta(hours=2))) == 3
    assert await sent.at(STARTS - timedelta(minutes=10)) == []
    soon = await sent.at(STARTS + timedelta(hours=4) - timedelta(minutes=10))
    assert soon[0]["Subject"].startswith("Sắp đến giờ họp: 12:30")
    assert f"/phien/{session_id}/vao" in soon[0].get_content()


async def test_message_with_old_time_is_not_sent_after_reschedule(sent: Sent) -> None:
    session_id = await sent.convened()
    database = sent.cell.desk.services.database
    taken, *_ = await database.read(store.due, "sms", NOW, 1)
    await database.write(claim, taken, NOW)  # by a worker that never tells how it went
    sent.cell.desk.now = now = NOW + timedelta(seconds=10)
    await sent.move(session_id, STARTS + timedelta(days=2))
    await sent.at(now)
    await sent.at(NOW + CLAIM_TIMEOUT)
    assert sent.gateway.taken
    assert all("07/11/2026" in sms["text"] for sms in sent.gateway.taken)


async def test_night_messages_wait_until_morning_unless_session_is_imminent(sent: Sent) -> None:
    night = datetime(2026, 11, 2, 16, tzinfo=UTC)  # 23:00 in Vietnam
    sent.cell.desk.now = night
    session_id = await sent.convened()
    assert await sent.at(night) == []
    shown = await sent.summons(session_id)
    assert "6 giờ sáng" in shown[0].not_reached
    assert len(await sent.at(MORNING)) == 3
    sent.cell.desk.now = night = STARTS - timedelta(hours=6)  # 02:30
    await sent.move(session_id, STARTS - timedelta(hours=1))
    assert len(await sent.at(night)) == 3


async def test_postponement_of_early_morning_session_is_sent_at_night(sent: Sent) -> None:
    dawn = STARTS - timedelta(hours=2)  # 06:30
    session_id = await sent.convened(starts_at=dawn.isoformat())
    await sent.at(NOW)
    texts = len(sent.gateway.taken)
    sent.cell.desk.now = night = dawn - timedelta(hours=8)
    await sent.move(session_id, STARTS + timedelta(days=7))
    assert len(await sent.at(night)) == 3
    assert len(sent.gateway.taken) == 2 * texts
    sent.cell.desk.now = night = night + timedelta(minutes=5)
    await sent.move(session_id, STARTS + timedelta(days=8))
    assert await sent.at(night) == []  # now nobody sets out


async def test_summons_is_delivered_after_day_long_mail_outage(sent: Sent) -> None:
    session_id = await sent.convened()
    working = replace(sent.config, sms=None)
    away = MailServer.parse("smtp://localhost:1", "hop@example.vn")
    sent.config = replace(working, mail=away)
    assert await sent.at(NOW) == []
    assert "localhost:1" in (await sent.summons(session_id))[1].not_reached
    sent.config = working
    assert len(await sent.at(NOW + timedelta(days=1))) == 3
    sent.config = replace(working, mail=away)
    await sent.at(STARTS - timedelta(days=1))
    sent.config = working
    last = await sent.at(STARTS - timedelta(minutes=9))
    assert all(mail["Subject"].startswith("Sắp đến giờ") for mail in last)
    assert len(last) == 3


@pytest.mark.parametrize(
    ("when", "answer"),
    [
        ("message", "550 5.4.5 Daily user sending quota exceeded"),
        ("message", "554 5.7.0 The limit on outgoing messages was reached"),
        ("address", "550 Too many messages from this domain in one hour"),
    ],
)
async def test_summons_is_retried_after_mail_quota_error(sent: Sent, when: str, answer: str):
    if when == "message":
        sent.office.answer = answer
    else:
        sent.office.refused = {f"nguoi{n}@example.vn": answer for n in range(3)}
    await sent.convened()
    assert await sent.at(NOW) == []
    sent.office.answer, sent.office.refused = "", {}
    assert len(await sent.at(NOW + timedelta(days=1))) == 3


async def test_bounced_summons_shows_mail_error_and_is_resent_to_corrected_address(sent: Sent):
    sent.config = replace(sent.config, sms=None)
    sent.office.refused = {"nguoi1@example.vn": "550 5.1.1 no such user"}
    session_id = await sent.convened()
    await sent.at(NOW)
    shown = await sent.summons(session_id)
    assert shown[0].reached_at == NOW
    assert "no such user" in shown[1].not_reached
    assert "Chưa có địa chỉ e-mail." in shown[3].not_reached
    assert "chưa được cài đặt để gửi tin nhắn" in shown[3].not_reached
    assert shown[1].phone == "0912000001"
    await sent.cell.change(1, email="dung@example.vn")
    assert [mail["To"] for mail in await sent.at(NOW)] == ["dung@example.vn"]
    assert (await sent.summons(session_id))[1].reached_at == NOW


async def test_members_sharing_email_address_get_one_message(sent: Sent) -> None:
    await sent.cell.change(1, email="nguoi0@example.vn")
    session_id = await sent.convened()
    mails = await sent.at(NOW)
    assert sorted(mail["To"] for mail in mails) == ["nguoi0@example.vn", "nguoi2@example.vn"]
    assert (await sent.summons(session_id))[1].reached_at == NOW


async def test_demo_displays_messages_instead_of_sending_them(
    sent: Sent, monkeypatch: pytest.MonkeyPatch
) -> None:
    sent.config = replace(sent.config, demo=True)
    session_id = await sent.convened()
    assert await sent.at(NOW) == []
    assert sent.gateway.taken == []
    person = FictionalPerson("sen", "Lò Văn A", "0912000000", "secretary")
    monkeypatch.setattr(demo_people, "PEOPLE", (person,))
    services = replace(sent.cell.desk.services, config=sent.config)
    (shown,) = (await demo_people.demo_people_now(services, NOW, True)).people
    assert len(shown.messages) == 2
    link = f"http://sen.localhost:8000/phien/{session_id}"
    assert all("05/11/2026" in words and link in words for words in shown.messages)


async def test_email_claimed_by_dead_worker_shows_unknown_delivery_and_can_be_resent(sent: Sent):
    session_id = await sent.convened()
    database = sent.cell.desk.services.database
    taken, *_ = await database.read(store.due, "email", NOW, 1)
    assert await database.write(claim, taken, NOW) is not None
    assert await database.write(claim, taken, NOW) is None  # another worker leaves it
    assert len(await sent.at(NOW)) == 2
    assert await sent.at(NOW + CLAIM_TIMEOUT) == []
    (doubt,) = [row.unconfirmed for row in await sent.summons(session_id) if row.unconfirmed]
    assert "Chưa rõ e-mail" in doubt
    await sent.resend(session_id)
    again = await sent.at(NOW + CLAIM_TIMEOUT)
    assert [mail["Message-ID"] for mail in again] == [f"<{taken}@example.vn>"]


async def test_message_with_unknown_delivery_outcome_is_resent_only_on_request(sent: Sent) -> None:
    sent.gateway.unanswered, sent.office.unanswered = {"84912000003"}, {"nguoi0@example.vn"}
    session_id = await sent.convened()
    await sent.at(NOW)
    await sent.at(later := NOW + timedelta(hours=2))
    assert (len(sent.office.taken), len(sent.gateway.taken)) == (3, 7)
    shown = await sent.summons(session_id)
    assert [n for n, row in enumerate(shown) if row.unconfirmed] == [0, 3]
    assert (shown[3].reached_at, "Chưa rõ tin nhắn" in shown[3].not_reached) == (None, True)
    assert await sent.alarms(later) == {}

    sent.gateway.unanswered, sent.office.unanswered = set(), set()
    for _ in range(2):
        await sent.resend(session_id)
        await sent.at(later)
    assert [mail["To"] for mail in sent.office.taken[3:]] == ["nguoi0@example.vn"]
    assert [sms["to"] for sms in sent.gateway.taken[7:]] == ["84912000003"]
    assert not any(row.unconfirmed for row in await sent.summons(session_id))


async def test_sms_with_an_unread_reply_reaches_nobody_and_goes_once(sent: Sent) -> None:
    sent.config = replace(sent.config, mail=None, sms=replace(sent.config.sms, accepted=""))
    session_id = await sent.convened()
    for hours in (0, 1, 2):
        await sent.at(NOW + timedelta(hours=hours))
    shown = await sent.summons(session_id)
    assert len(sent.gateway.taken) == len(shown) == 7
    assert all(row.reached_at is None and "Chưa rõ tin nhắn" in row.not_reached for row in shown)


async def test_smtp_authentication_failure_raises_alarm_until_fixed(sent: Sent) -> None:
    sent.config = replace(sent.config, sms=None)
    reply = "550 Please turn on SMTP Authentication in your mail client"
    sent.office.refused = {f"nguoi{n}@example.vn": reply for n in range(3)}
    session_id = await sent.convened()
    await sent.at(now := NOW + timedelta(hours=2))
    reason = (await sent.summons(session_id))[1].not_reached
    assert ("quản trị" in reason, "địa chỉ của người này" in reason) == (True, False)
    alarms = await sent.alarms(now)
    assert list(alarms) == ["email_failing"]
    assert all(part in alarms["email_failing"] for part in (reply, "CHIBO_SMTP_URL"))
    sent.office.refused = {}
    now += timedelta(minutes=5)
    assert len(await sent.at(now)) == 3
    assert await sent.alarms(now) == {}


async def test_summons_is_sent_by_sms_and_gateway_errors_are_recorded(
    sent: Sent, capsys: pytest.CaptureFixture[str]
) -> None:
    sent.gateway.refused = {"84912000001": '{"code": 104, "error": "Brandname khong ton tai"}'}
    session_id = await sent.convened()
    await sent.at(NOW)
    assert len(sent.gateway.taken) == 6
    first = sent.gateway.taken[0]
    assert first["to"] == "84912000000"
    assert first["text"] == (
        f"Buoi hop 08:30 thu Nam 05/11/2026 (gio VN). Xem: http://localhost:8000/phien/{session_id}"
    )

    def errors(conn: Any) -> list[str]:
        failed = select(message.c.error).where(message.c.way == "sms", message.c.error != "")
        return list(conn.execute(failed).scalars())

    refusal, *more = await sent.cell.desk.services.database.read(errors)
    assert refusal == "Chưa rõ tin nhắn đã đi chưa: tổng đài không xác nhận."
    assert not more
    output = capsys.readouterr()
    assert "sms_unclear" in output.out + output.err
    assert "bi-mat" not in output.out + output.err + json.dumps(refusal)


async def test_cancellation_sms_of_unknown_delivery_is_resendable_until_session_time(sent: Sent):
    session_id, desk = await sent.convened(), sent.cell.desk
    await sent.at(NOW)
    sent.gateway.unanswered = {"84912000003"}
    desk.now = NOW + timedelta(hours=1)
    await desk("POST", SESSION + "/cancel", {"reason": "Bão số 12"}, session_id=session_id)
    await sent.at(desk.now)
    before = len(sent.gateway.taken)
    await sent.resend(session_id)
    await sent.at(desk.now)
    assert [sms["to"] for sms in sent.gateway.taken[before:]] == ["84912000003"]
    assert (await sent.summons(session_id))[3].unconfirmed
    desk.now = STARTS + timedelta(hours=1)
    assert not (await sent.summons(session_id))[3].unconfirmed
