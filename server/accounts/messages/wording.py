"""Message texts and iCalendar invitations (RFC 5545, 5546).

They give a session's time and link, and none of its content.
"""

import unicodedata
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from urllib.parse import quote

from server.accounts.messages.mail import Calendar
from server.base.texts import say
from server.base.times import VIETNAM

FIRST = datetime(2023, 1, 1, tzinfo=UTC)  # before any session


def subject_line(kind: str, starts_at: datetime) -> str:
    """Returns a session message's subject, such as “Buổi họp 19:30 thứ Hai 07/12/2026”."""
    local = starts_at.astimezone(VIETNAM)
    day = say(f"outgoing.weekday.{local.weekday()}")
    return say(f"outgoing.line.{kind}", when=f"{local:%H:%M} {day} {local:%d/%m/%Y}")


def email_body(kind: str, starts_at: datetime, link: str) -> str:
    return say("outgoing.letter", line=subject_line(kind, starts_at), link=link)


def sms_text(kind: str, starts_at: datetime, link: str) -> str:
    """Returns the SMS text without diacritics, which cost double and get garbled in transit."""
    return without_diacritics(say("outgoing.short", line=subject_line(kind, starts_at), link=link))


def without_diacritics(text: str) -> str:
    parts = unicodedata.normalize("NFD", text.replace("đ", "d").replace("Đ", "D"))
    return "".join(char for char in parts if not unicodedata.combining(char))


@dataclass(frozen=True, slots=True)
class Appointment:
    session_id: str
    starts_at: datetime
    lasts: timedelta
    link: str
    organizer: str  # e-mail addresses
    guest: str
    changed_at: datetime  # calendars keep the newest version, whatever the arrival order
    cancelled: bool
    relocated: bool = False  # the place itself is only on the page


def calendar(about: Appointment) -> Calendar:
    import icalendar  # here: it is slow to load, and most processes never send mail

    event = icalendar.Event()
    event.add("uid", f"{about.session_id}@chibo")
    event.add("sequence", int((about.changed_at - FIRST).total_seconds()))
    event.add("dtstamp", about.changed_at.astimezone(UTC))
    event.add("dtstart", about.starts_at.astimezone(UTC))
    event.add("dtend", (about.starts_at + about.lasts).astimezone(UTC))
    event.add("summary", say(f"outgoing.appointment{'_relocated' if about.relocated else ''}"))
    event.add("location", about.link)
    event.add("url", about.link)
    event.add("status", "CANCELLED" if about.cancelled else "CONFIRMED")
    event.add("class", "PRIVATE")  # shared calendars show "busy"
    event.add("organizer", _mailto(about.organizer))
    # Outlook and Gmail add the event only for an attendee. Members reply on the page.
    event.add("attendee", _mailto(about.guest), {"PARTSTAT": "NEEDS-ACTION", "RSVP": "FALSE"})

    method = "CANCEL" if about.cancelled else "REQUEST"
    document = icalendar.Calendar()
    document.add("prodid", "-//chibo//chibo//VI")
    document.add("version", "2.0")
    document.add("method", method)
    document.add_component(event)
    return Calendar(method, document.to_ical())


def _mailto(address: str) -> str:
    return f"mailto:{quote(address, safe='@+')}"
