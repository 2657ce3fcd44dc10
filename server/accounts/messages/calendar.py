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
