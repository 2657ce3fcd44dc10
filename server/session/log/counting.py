"""The state of the count of one paper ballot."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from voting.paper import Sheet


@dataclass(frozen=True, slots=True)
class PaperCountProgress:
    voters: frozenset[str] = frozenset()  # of the base, in the room at the opening or the close
    board: tuple[str, ...] = ()
    sheet: Sheet | None = None
    photo: str = ""  # SHA-256
    photo_seq: int = 0  # the log entry that holds it
    photos: int = 0  # taken so far
    changed_seq: int = 0  # of the last figures or photograph: a confirmation must have seen it
    confirmed: Mapping[str, str] = field(default_factory=dict)  # key id, by person
    shown: tuple[Sheet, ...] = ()  # all that were ever confirmed, and so seen by the room
