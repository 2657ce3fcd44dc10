"""Log events that advance or end a session, and those for notes and chat."""

from dataclasses import dataclass
from typing import Annotated, ClassVar, Literal

from server.session.log.resolution import OMITTED_IF_NONE

NoteKind = Literal[
    "opinion",
    "reserved",
    "task",
    "conclusion",
    "question",
    "reply",
    "self_criticism",
    "criticism",
    "information",  # from law 2 on
]


@dataclass(frozen=True, slots=True)
class WaitingOpened:
    TYPE: ClassVar[str] = "waiting-opened"


@dataclass(frozen=True, slots=True)
class Opened:
    """The session was opened, with the recorder's confirmation if a recording is required."""

    TYPE: ClassVar[str] = "opened"
    recorder: Literal["recording", ""]
    tracks: int
    confirmed_at: str
    rule_version: str


@dataclass(frozen=True, slots=True)
class SecretaryNamed:
    TYPE: ClassVar[str] = "secretary-named"
    person: str


@dataclass(frozen=True, slots=True)
class RollCallStarted:
    TYPE: ClassVar[str] = "roll-call-started"


@dataclass(frozen=True, slots=True)
class RollCallFinished:
    TYPE: ClassVar[str] = "roll-call-finished"
    present: int
    base: int


@dataclass(frozen=True, slots=True)
class AgendaApproved:
    TYPE: ClassVar[str] = "agenda-approved"


@dataclass(frozen=True, slots=True)
class NoteAdded:
    TYPE: ClassVar[str] = "note-added"
    id: str
    item: str | None
    person: str | None
    text: str
    kind: NoteKind


@dataclass(frozen=True, slots=True)
class ChatAllowed:
    TYPE: ClassVar[str] = "chat-allowed"
    allowed: bool


@dataclass(frozen=True, slots=True)
class MessageSaid:
    TYPE: ClassVar[str] = "message-said"
    person: str
    text: str


@dataclass(frozen=True, slots=True)
class RecessBegun:
    TYPE: ClassVar[str] = "recess-begun"


@dataclass(frozen=True, slots=True)
class Resumed:
    TYPE: ClassVar[str] = "resumed"


@dataclass(frozen=True, slots=True)
class Concluded:
    TYPE: ClassVar[str] = "concluded"
    text: str


@dataclass(frozen=True, slots=True)
class MinutesRead:
    """The minutes were read out; holds their text and its SHA-256.

    `verbatim` is true if the final signed minutes have this exact text, unlike in older releases.
    """

    TYPE: ClassVar[str] = "minutes-read"
    text: str
    hash: str
    verbatim: bool = False


@dataclass(frozen=True, slots=True)
class MinutesAgreed:
    TYPE: ClassVar[str] = "minutes-agreed"
    hash: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Closed:
    """The session was closed. The verifier recomputes these figures, which include guests."""

    TYPE: ClassVar[str] = "closed"
    members: int
    official: int
    attended: int
    absent_with_reason: int
    absent: int
    minutes_hash: str
    leaderless_since: Annotated[str | None, OMITTED_IF_NONE] = None  # if the chair had gone
    minutes_without_quorum: Annotated[int | None, OMITTED_IF_NONE] = None  # of this sitting, if any


@dataclass(frozen=True, slots=True)
class Adjourned:
    TYPE: ClassVar[str] = "adjourned"
    reason: str
    until: str


@dataclass(frozen=True, slots=True)
class Abandoned:
    """The session was broken off; `leaderless_since` is set if it was for lack of a chair."""

    TYPE: ClassVar[str] = "abandoned"
    reason: str
    leaderless_since: str = ""


@dataclass(frozen=True, slots=True)
class ChairAsked:
    """The chair was asked whether they are still there."""

    TYPE: ClassVar[str] = "chair-asked"
    person: str


@dataclass(frozen=True, slots=True)
class ChairAnswered:
    TYPE: ClassVar[str] = "chair-answered"
    person: str


@dataclass(frozen=True, slots=True)
class KeptOpen:
    """A member answered the warning that the application would end the session."""

    TYPE: ClassVar[str] = "kept-open"
    person: str


@dataclass(frozen=True, slots=True)
class ChairTaken:
    """The deputy took over the chair, after its holder was away or did not answer."""

    TYPE: ClassVar[str] = "chair-taken"
    person: str
    away_seconds: int


@dataclass(frozen=True, slots=True)
class ChairHanded:
    TYPE: ClassVar[str] = "chair-handed"
    person: str


CourseEvent = (
    WaitingOpened
    | Opened
    | SecretaryNamed
    | RollCallStarted
    | RollCallFinished
    | AgendaApproved
    | NoteAdded
    | ChatAllowed
    | MessageSaid
    | RecessBegun
    | Resumed
    | Concluded
    | MinutesRead
    | MinutesAgreed
    | Closed
    | Adjourned
    | Abandoned
    | ChairAsked
    | ChairAnswered
    | KeptOpen
    | ChairTaken
    | ChairHanded
)
