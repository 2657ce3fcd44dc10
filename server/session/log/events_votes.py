"""Log events for motions and votes."""

from dataclasses import dataclass
from typing import Any, ClassVar, Literal

from server.session.log.events_drafts import DraftQuestion
from voting.matter import Matter
from voting.paper import Sheet, Slip, Verdict

Choice = Literal["approve", "disapprove", "abstain"]


@dataclass(frozen=True, slots=True)
class MotionProposed:
    """A motion was proposed. `repeats` names the void motion or proposal that it replaces."""

    TYPE: ClassVar[str] = "motion-proposed"
    motion: str
    item: str
    text: str
    hash: str
    decision: str
    attempt: int
    repeats: str | None
    matter: Matter | None = None
    why_ordinary: str = ""  # the chair's reason for overriding a wording warning
    draft: DraftQuestion | None = None  # `hash` then covers the hash of that version too


@dataclass(frozen=True, slots=True)
class VoteOpened:
    """A vote opened, fixing its electorate (`base`). Those in `if_voting` count only by voting."""

    TYPE: ClassVar[str] = "vote-opened"
    motion: str
    rule_version: str
    threshold: str
    base: tuple[str, ...]
    excluded: tuple[tuple[str, str], ...]  # person, reason
    needed: int
    present: int
    closes_at: str
    if_voting: tuple[str, ...] = ()
    slip: Slip | None = None  # of a secret vote
    board: tuple[str, ...] = ()  # the counting board
    why_ordinary: str = ""
    why_unheard: str = ""  # the chair's reason for opening while speakers were waiting
    box: str | None = None  # the secret vote is an encrypted ballot with that key, not on paper


@dataclass(frozen=True, slots=True)
class VoteExtended:
    TYPE: ClassVar[str] = "vote-extended"
    motion: str
    closes_at: str


@dataclass(frozen=True, slots=True)
class BallotCast:
    """A member cast an open ballot: the signed statement and its canonical JSON's SHA-256."""

    TYPE: ClassVar[str] = "ballot-cast"
    ballot: dict[str, Any]
    signature: str
    hash: str


@dataclass(frozen=True, slots=True)
class HandEntered:
    TYPE: ClassVar[str] = "hand-entered"
    motion: str
    person: str
    choice: Choice


@dataclass(frozen=True, slots=True)
class HandStruck:
    """A vote by show of hands that had been entered by mistake was removed."""

    TYPE: ClassVar[str] = "hand-struck"
    motion: str
    person: str


@dataclass(frozen=True, slots=True)
class VoteClosed:
    TYPE: ClassVar[str] = "vote-closed"
    motion: str
    disconnected: tuple[str, ...]  # had not voted and were not connected; the chair saw them


@dataclass(frozen=True, slots=True)
class ObjectionRaised:
    TYPE: ClassVar[str] = "objection-raised"
    motion: str
    person: str
    text: str


@dataclass(frozen=True, slots=True)
class VoteAnnounced:
    """The result as announced; whoever holds the log recounts it from the ballots."""

    TYPE: ClassVar[str] = "vote-announced"
    motion: str
    approve: int
    disapprove: int
    abstain: int
    not_voted: int
    base: int
    needed: int
    passed: bool
    sentence: str


@dataclass(frozen=True, slots=True)
class VoteVoided:
    TYPE: ClassVar[str] = "vote-voided"
    motion: str
    reason: str


@dataclass(frozen=True, slots=True)
class CountEntered:
    """A paper vote's counts were entered, replacing earlier ones and the counters' signatures."""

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
    """A secret vote's result was announced, with the outcome for each name or question."""

    TYPE: ClassVar[str] = "count-announced"
    motion: str
    base: int
    needed: int
    verdicts: tuple[Verdict, ...]
    passed: bool
    sentence: str


PaperEvent = CountEntered | SheetPhotographed | CountConfirmed | CountAnnounced
VoteEvent = (
    MotionProposed
    | VoteOpened
    | VoteExtended
    | BallotCast
    | HandEntered
    | HandStruck
    | VoteClosed
    | ObjectionRaised
    | VoteAnnounced
    | VoteVoided
    | PaperEvent
)
