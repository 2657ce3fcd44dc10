"""Log events for the agenda, the floor, and the attachment that the chair shows."""

from dataclasses import dataclass
from typing import Annotated, ClassVar, Literal

from server.session.log.events_convened import Declared
from server.session.log.resolution import OMITTED_IF_NONE


@dataclass(frozen=True, slots=True)
class ItemStarted:
    TYPE: ClassVar[str] = "item-started"
    item: str


@dataclass(frozen=True, slots=True)
class ItemFinished:
    TYPE: ClassVar[str] = "item-finished"
    item: str
    conclusion: str


@dataclass(frozen=True, slots=True)
class ItemPostponed:
    TYPE: ClassVar[str] = "item-postponed"
    item: str
    reason: str


@dataclass(frozen=True, slots=True)
class ItemReopened:
    """The chair returned to a finished or postponed item. The current item waits again."""

    TYPE: ClassVar[str] = "item-reopened"
    item: str


@dataclass(frozen=True, slots=True)
class ItemAdded:
    """The chair added a discussion before a waiting item, and states that the cell `agreed`."""

    TYPE: ClassVar[str] = "item-added"
    item: str
    number: int
    title: str
    minutes: int
    before: str | None  # None: at the end
    agreed: bool
    contents: Annotated[tuple[Declared, ...] | None, OMITTED_IF_NONE] = None  # from law 4 on


@dataclass(frozen=True, slots=True)
class FloorAsked:
    TYPE: ClassVar[str] = "floor-asked"
    person: str


@dataclass(frozen=True, slots=True)
class FloorWithdrawn:
    TYPE: ClassVar[str] = "floor-withdrawn"
    person: str


@dataclass(frozen=True, slots=True)
class HandLowered:
    """The chair took a member out of the speakers' queue; before law 3, only if disconnected."""

    TYPE: ClassVar[str] = "hand-lowered"
    person: str


@dataclass(frozen=True, slots=True)
class FloorGiven:
    TYPE: ClassVar[str] = "floor-given"
    person: str


@dataclass(frozen=True, slots=True)
class FloorEnded:
    TYPE: ClassVar[str] = "floor-ended"
    person: str


@dataclass(frozen=True, slots=True)
class Muted:
    TYPE: ClassVar[str] = "muted"
    person: str
    source: Literal["microphone", "camera", "screen"]


@dataclass(frozen=True, slots=True)
class AllMuted:
    """The chair muted everybody except `spared`: members, or "room" for the room's device."""

    TYPE: ClassVar[str] = "all-muted"
    spared: tuple[str, ...]


ItemEvent = (
    ItemStarted
    | ItemFinished
    | ItemPostponed
    | ItemReopened
    | ItemAdded
    | FloorAsked
    | FloorWithdrawn
    | HandLowered
    | FloorGiven
    | FloorEnded
    | Muted
    | AllMuted
)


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
