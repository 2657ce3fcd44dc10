"""The iCalendar invitation attached to an e-mail (RFC 5545, 5546).

It holds the time and the link, and none of the session's content.
"""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from urllib.parse import quote

from server.accounts.messages.mail import Calendar
from server.base.texts import say

FIRST = datetime(2023, 1, 1, tzinfo=UTC)  # before any session


@dataclass(frozen=True, slots=True)
class Appointment:
    session_id: str
    starts_at: datetime
    lasts: timedelta
    link: str
    organizer: str  # e-mail addresses
    guest: str
    changed_at: datetime  # the newer one counts, in whatever order they arrive
    cancelled: bool


def calendar(about: Appointment) -> Calendar:
    method = "CANCEL" if about.cancelled else "REQUEST"
    lines = [
        "BEGIN:VCALENDAR",
        "PRODID:-//chibo//chibo//VI",
        "VERSION:2.0",
        f"METHOD:{method}",
        "BEGIN:VEVENT",
        f"UID:{about.session_id}@chibo",
        f"SEQUENCE:{int((about.changed_at - FIRST).total_seconds())}",
        f"DTSTAMP:{_utc(about.changed_at)}",
        f"DTSTART:{_utc(about.starts_at)}",
        f"DTEND:{_utc(about.starts_at + about.lasts)}",
        f"SUMMARY:{say('outgoing.appointment')}",
        f"LOCATION:{about.link}",
        f"URL:{about.link}",
        f"STATUS:{'CANCELLED' if about.cancelled else 'CONFIRMED'}",
        "CLASS:PRIVATE",  # shared calendars show "busy"
        f"ORGANIZER:mailto:{quote(about.organizer, safe='@+')}",
        # Outlook and Gmail enter it only for somebody who is invited; answers go by the page.
        "ATTENDEE;PARTSTAT=NEEDS-ACTION;RSVP=FALSE:mailto:" + quote(about.guest, safe="@+"),
        "END:VEVENT",
        "END:VCALENDAR",
    ]
    return Calendar(method, "".join(_folded(line) + "\r\n" for line in lines).encode())


def _utc(time: datetime) -> str:
    return time.astimezone(UTC).strftime("%Y%m%dT%H%M%SZ")


def _folded(line: str) -> str:
    """At most 75 bytes a line; the long ones are ASCII."""
    return "\r\n ".join(line[at : at + 74] for at in range(0, len(line), 74))
