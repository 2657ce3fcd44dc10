"""Log events for counting a paper ballot, between its close and its result."""

from dataclasses import dataclass
from typing import Any, ClassVar

from voting.paper import Sheet, Verdict


@dataclass(frozen=True, slots=True)
class CountEntered:
    """Takes the place of what was entered before, and of its confirmations."""

    TYPE: ClassVar[str] = "count-entered"
    motion: str
    sheet: Sheet


@dataclass(frozen=True, slots=True)
class SheetPhotographed:
    """The signed tally sheet. It stands in the log itself, base64, so that it goes wherever the log
    goes and is kept as long."""

    TYPE: ClassVar[str] = "sheet-photographed"
    motion: str
    sha256: str
    jpeg: str


@dataclass(frozen=True, slots=True)
class CountConfirmed:
    """`statement` holds names, figures and the photograph's hash, signed by their device."""

    TYPE: ClassVar[str] = "count-confirmed"
    motion: str
    person: str
    statement: dict[str, Any]
    signature: str


@dataclass(frozen=True, slots=True)
class CountAnnounced:
    """The result, with a verdict for each row of the slip."""

    TYPE: ClassVar[str] = "count-announced"
    motion: str
    base: int
    needed: int
    verdicts: tuple[Verdict, ...]
    passed: bool
    sentence: str


PaperEvent = CountEntered | SheetPhotographed | CountConfirmed | CountAnnounced
