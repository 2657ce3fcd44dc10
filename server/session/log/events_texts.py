"""Log events for the text of an agenda item, from law 6 on."""

from dataclasses import dataclass
from typing import ClassVar

from server.session.log.resolution import Part


@dataclass(frozen=True, slots=True)
class TextPrepared:
    """An item that has not started got a text. With an empty hash, it has none any more.

    The words stay outside the log, so that they can still be destroyed.
    """

    TYPE: ClassVar[str] = "text-prepared"
    item: str
    hash: str


@dataclass(frozen=True, slots=True)
class TextPresented:
    """`person` presented the item's text. Only this entry puts its words into the log."""

    TYPE: ClassVar[str] = "text-presented"
    item: str
    person: str
    parts: tuple[Part, ...]


@dataclass(frozen=True, slots=True)
class PresentationStruck:
    """The item's text was entered as presented by mistake."""

    TYPE: ClassVar[str] = "presentation-struck"
    item: str


TextEvent = TextPrepared | TextPresented | PresentationStruck
