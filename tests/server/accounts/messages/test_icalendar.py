"""The iCalendar invitation, checked on its bytes: escaping, folding and times."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta, timezone

import icalendar

from server.accounts.messages.wording import Appointment, calendar

APPOINTMENT = Appointment(
    session_id="s1",
    starts_at=datetime(2026, 11, 5, 8, 30, tzinfo=timezone(timedelta(hours=7))),
    lasts=timedelta(minutes=90),
    link="https://chibo.example.vn/phien/s1",
    organizer="chibo@example.vn",
    guest="lan+hop@example.vn",
    changed_at=datetime(2026, 11, 1, 2, 0, 0, 500, tzinfo=UTC),
    cancelled=False,
)


def unfolded(data: bytes) -> list[str]:
    return data.replace(b"\r\n ", b"").decode().split("\r\n")


def test_calendar_invitation_uses_utc_and_requests_no_rsvp() -> None:
    assert set(unfolded(calendar(APPOINTMENT).data)) >= {
        "METHOD:REQUEST",
        "UID:s1@chibo",
        "DTSTAMP:20261101T020000Z",
        "DTSTART:20261105T013000Z",
        "DTEND:20261105T030000Z",
        "CLASS:PRIVATE",
        "ORGANIZER:mailto:chibo@example.vn",
        "ATTENDEE;PARTSTAT=NEEDS-ACTION;RSVP=FALSE:mailto:lan+hop@example.vn",
    }


def test_calendar_text_is_escaped_and_folded_at_character_boundaries() -> None:
    path = "sinh-hoạt-chi-bộ-" * 12
    link = f"https://chibo.example.vn/{path}?a=1,2;b=\\3"
    data = calendar(replace(APPOINTMENT, link=link)).data

    for line in data.split(b"\r\n"):
        assert len(line) <= 75
        line.decode()  # raises if a fold cuts a character
    assert rf"LOCATION:https://chibo.example.vn/{path}?a=1\,2\;b=\\3" in unfolded(data)
    assert f"URL:{link}" in unfolded(data)  # a URI is not text, and is not escaped
    assert icalendar.Calendar.from_ical(data).walk("VEVENT")[0]["location"] == link
