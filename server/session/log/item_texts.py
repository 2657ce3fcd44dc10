"""What a session's state keeps of the texts of its agenda items."""

from dataclasses import dataclass
from datetime import datetime

from server.session.log.resolution import Part, ResolutionText, text_hash


@dataclass(frozen=True, slots=True)
class ItemText:
    """An item's prepared text, which members can read. It is final once the item has started."""

    parts: tuple[Part, ...]
    sent_at: datetime  # of its first version

    @property
    def hash(self) -> str:
        return text_hash(ResolutionText("", self.parts))


@dataclass(frozen=True, slots=True)
class Presentation:
    """A text that was entered as presented by `person`, a member or a guest."""

    person: str
    parts: tuple[Part, ...]
    at: datetime  # when it was entered
