"""What a session's state keeps about the sites at which its members sit together."""

from dataclasses import dataclass
from datetime import datetime

MAIN_SITE = "main"  # the meeting room: every member and room device that no named site lists


@dataclass(frozen=True, slots=True)
class SiteOutage:
    """A period in which a site had no link, and the members who were checked in there in it."""

    site: str
    people: tuple[str, ...]
    start: datetime
    end: datetime | None
