"""API models of the audit log of dossiers and recordings, and of anomalies in it."""

from datetime import datetime
from typing import Literal

from pydantic import Field, field_validator

from server.base.model import Model


class Reading(Model):
    at: datetime
    name: str
    act: str  # such as looked (at the dossier), read (a document), searched, played, accepted
    about: str = ""  # which document, or the words of a search
    purpose: str | None = None  # of an opening: empty if none was stated, None if not asked


class ReaderRecord(Model):
    """Searches with their words, and spreadsheet exports. Only for whoever audits them."""

    lines: list[Reading]
    intact: bool  # each entry still follows the one before it


class ReadingRecord(Model):
    """The access log of a dossier and its recording. It says who searched, but never for what."""

    lines: list[Reading]
    intact: bool

    @field_validator("lines")
    @classmethod
    def _without_search_words(cls, lines: list[Reading]) -> list[Reading]:
        """Stored entries keep their words under their hashes, and a peer may send them."""
        return [
            line.model_copy(update={"about": ""}) if line.act == "searched" else line
            for line in lines
        ]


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
