"""Log events for the attachment that the chair shows to everybody."""

from dataclasses import dataclass
from typing import ClassVar


@dataclass(frozen=True, slots=True)
class PaperShown:
    """The chair showed everybody an attachment, at a page or at a block of its text.

    `mark` is a 16-bit checksum of the block's first letters. It finds the block again in a text
    that was extracted anew, as the committee's is, and says nothing of its content.
    """

    TYPE: ClassVar[str] = "paper-shown"
    document: str
    page: int
    block: int | None = None
    mark: str = ""


@dataclass(frozen=True, slots=True)
class PaperPutAway:
    TYPE: ClassVar[str] = "paper-put-away"


ShowingEvent = PaperShown | PaperPutAway
