"""What a session's state keeps of the texts of its agenda items."""

from dataclasses import dataclass
from datetime import datetime

from server.session.log.resolution import Part, ResolutionText, text_hash

Parts = tuple[Part, ...]


def parts_hash(parts: Parts) -> str:
    """Returns the hash by which the log names a text; "" for no text."""
    return text_hash(ResolutionText("", parts)) if parts else ""


@dataclass(frozen=True, slots=True)
class ItemText:
    """The current version of an item's text. It is final once the item has started."""

    hash: str
    sent_at: datetime


@dataclass(frozen=True, slots=True)
class Presentation:
    """A text that was entered as presented by `person`, a member or a guest."""

    person: str
    parts: Parts
    at: datetime  # when it was entered
