"""API models of the audit log of dossiers and recordings, and of anomalies in it."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.model import Model


class AccessLine(Model):
    at: datetime
    name: str
    act: str  # opened, played, accepted, returned


class AccessRecord(Model):
    """Who opened, played or judged, the first of all first; `intact`: each entry still follows the
    one before it. The format of `/access`, whose older readers refuse any other field."""

    lines: list[AccessLine]
    intact: bool


class Reading(AccessLine):
    """`act` may also be looked (at the dossier), read (a document), exported."""

    about: str = ""  # which document
    purpose: str | None = None  # of an opening: empty if none was stated, None if not asked


class ReadingRecord(Model):
    """The access log of a dossier and its recording, with every kind of access."""

    lines: list[Reading]
    intact: bool


class UnusualReading(Model):
    """`dossiers`: of a night all, else the most within the minutes of the limit."""

    kind: Literal["many", "night"]
    name: str
    first: datetime
    last: datetime
    dossiers: int


class UnusualReadings(Model):
    """With the limits by which it was found; hours are Vietnam's."""

    found: list[UnusualReading]
    many: int
    minutes: int
    night_from: int
    night_to: int
    has_committee: bool = False
    committee: UnusualReadings | None = None  # of the upper committee; None: no answer
    silent: list[str] = Field(default=[])  # the names of committees that did not answer
