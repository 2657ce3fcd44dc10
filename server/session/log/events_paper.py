"""Log events for counting a paper ballot, between its close and its result."""

from dataclasses import dataclass
from typing import Any, ClassVar

from voting.paper import Sheet, Verdict


@dataclass(frozen=True, slots=True)
class CountEntered:
    """A paper vote's counts were entered, replacing earlier counts and their confirmations."""

    TYPE: ClassVar[str] = "count-entered"
    motion: str
    sheet: Sheet


@dataclass(frozen=True, slots=True)
class SheetPhotographed:
    """A photograph of the signed tally sheet, in base64 so that it stays with the log."""

    TYPE: ClassVar[str] = "sheet-photographed"
    motion: str
    sha256: str
    jpeg: str


@dataclass(frozen=True, slots=True)
class CountConfirmed:
    """A counting board member confirmed names, counts and photograph with a device signature."""

    TYPE: ClassVar[str] = "count-confirmed"
    motion: str
    person: str
    statement: dict[str, Any]
    signature: str


@dataclass(frozen=True, slots=True)
class CountAnnounced:
    """A secret vote's result was announced, with a verdict for each row of the ballot."""

    TYPE: ClassVar[str] = "count-announced"
    motion: str
    base: int
    needed: int
    verdicts: tuple[Verdict, ...]
    passed: bool
    sentence: str


PaperEvent = CountEntered | SheetPhotographed | CountConfirmed | CountAnnounced
