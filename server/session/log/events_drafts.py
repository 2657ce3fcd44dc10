"""Log events for draft resolutions and the amendments to them."""

from dataclasses import dataclass
from typing import Annotated, ClassVar, Literal

from server.session.log.resolution import OMITTED_IF_NONE, DraftTask, Part

AmendmentAction = Literal["change", "delete", "add"]
CommentAnswer = Literal["answered", "declined"]
RevisionCause = Literal["circulated", "edited", "amended", "restored", "voted"]


@dataclass(frozen=True, slots=True)
class DraftQuestion:
    """What a motion asks about its item's draft: an amendment, a part, or else the whole."""

    version: int
    hash: str  # of that version's text
    amendment: str | None = None
    part: str | None = None

    @property
    def whole(self) -> bool:
        return self.amendment is None and self.part is None


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftRevised:
    """A draft resolution got a new version, stored as its changes from the previous one."""

    TYPE: ClassVar[str] = "draft-revised"
    item: str
    version: int
    hash: str  # of the whole text
    cause: RevisionCause
    title: str
    order: tuple[str, ...]  # the ids of all parts
    parts: tuple[Part, ...]  # those that are new or changed
    tasks: tuple[DraftTask, ...] | None  # None: as before
    asked_by: str | None = None
    reason: str = ""
    amendment: str | None = None  # the one that it takes in
    part: str | None = None  # the one that it restores


@dataclass(frozen=True, slots=True)
class DraftWithdrawn:
    """An item's draft resolution was withdrawn. A later draft continues its version numbers."""

    TYPE: ClassVar[str] = "draft-withdrawn"
    item: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AmendmentProposed:
    """A member proposed to change or delete `part`, or to add a point after it (None: first)."""

    TYPE: ClassVar[str] = "amendment-proposed"
    id: str
    item: str
    version: int
    person: str
    action: AmendmentAction
    part: str | None
    text: str
    comment: str | None = None  # the member's comment that it was made from
    inside: Annotated[bool | None, OMITTED_IF_NONE] = None  # true: added as the part's last child
    cell: Annotated[tuple[int, int] | None, OMITTED_IF_NONE] = None  # in `rows`, that gets `text`
    carried: Annotated[bool | None, OMITTED_IF_NONE] = None  # true: the last sitting left it open


@dataclass(frozen=True, slots=True)
class AmendmentWithdrawn:
    TYPE: ClassVar[str] = "amendment-withdrawn"
    amendment: str
    person: str


@dataclass(frozen=True, slots=True)
class AmendmentSetAside:
    """An amendment was declined. If it had been accepted, a version that reverts it follows."""

    TYPE: ClassVar[str] = "amendment-set-aside"
    amendment: str


@dataclass(frozen=True, slots=True)
class CommentsReceived:
    """The ids of the comments on a draft at the opening. Authors and words stay out of the log."""

    TYPE: ClassVar[str] = "comments-received"
    item: str
    comments: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class CommentAnswered:
    TYPE: ClassVar[str] = "comment-answered"
    item: str
    comment: str
    answer: CommentAnswer


DraftEvent = (
    DraftRevised
    | DraftWithdrawn
    | AmendmentProposed
    | AmendmentWithdrawn
    | AmendmentSetAside
    | CommentsReceived
    | CommentAnswered
)
