"""Data types of a session's verdict: is it lawful, is it unaltered, who confirms it?

`server.verify.verdict.answering` computes them. The API returns these classes as they are.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal

from server.verify.catalogue import WEIGHTS, Affects, Part, Question, Text, phrase, row_of
from server.verify.catalogue import Tone as Tone

Moment = int | datetime | None  # the number of a log entry, or a time in the session
WORST_FIRST: tuple[Tone, ...] = ("bad", "doubt", "open", "info", "good")


@dataclass(frozen=True, slots=True)
class Ground:
    """One reason for an answer. `seq` is the log entry that it is about, or 0."""

    tone: Tone
    code: str
    sentence: str
    seq: int = 0
    question: Question = "intact"
    key: str = ""  # its row in the catalogue
    params: Mapping[str, str | int] = field(default_factory=dict, compare=False)
    english: str = ""
    at: datetime | None = None  # the moment in the session
    affects: Affects = ""
    part: Part = ""
    point: bool = False  # it stands in the list of points

    @property
    def weight(self) -> str:
        return row_of(self.key).weight if self.key else ""


def ground(key: str, moment: Moment = None, /, **params: object) -> Ground:
    """Builds the catalogue's finding of this key."""
    return ground_from(phrase(key, **params), moment)


def ground_from(text: Text, moment: Moment) -> Ground:
    row = row_of(text.key)
    tone = WEIGHTS[row.weight][1]
    usual: Affects = "procedure" if row.question == "lawful" else "evidence"
    return Ground(
        tone=tone,
        code=row.code or text.key.partition(".")[2],
        sentence=text,
        seq=moment if isinstance(moment, int) else 0,
        question=row.question,
        key=text.key,
        params=text.params,
        english=text.english,
        at=moment if isinstance(moment, datetime) else None,
        affects=row.affects or (usual if tone in ("doubt", "bad") else ""),
        part=row.part,
    )


@dataclass(frozen=True, slots=True)
class Fact:
    """A figure under an answer."""

    label: str
    value: str


@dataclass(frozen=True, slots=True)
class Answer:
    """A headline of a few words, one sentence, and the grounds, worst first. Never `info`."""

    tone: Tone
    headline: str
    sentence: str
    grounds: tuple[Ground, ...]
    facts: tuple[Fact, ...] = ()
    pending: bool = False  # it is open, and something is under way that may settle it


@dataclass(frozen=True, slots=True)
class BoxRow:
    """One row of a slip. `name` is empty for a single question."""

    name: str
    figures: str


@dataclass(frozen=True, slots=True)
class PaperCount:
    """The announced result of a paper vote on names."""

    sentence: str
    rows: tuple[BoxRow, ...]


@dataclass(frozen=True, slots=True)
class SecretVote:
    """Turnout and result of a secret vote on devices, and what was checked of it."""

    voted: int
    invalid: int
    opened_by: str  # the names of those of the counting board
    sentence: str
    rows: tuple[BoxRow, ...]
    checks: tuple[Ground, ...]


@dataclass(frozen=True, slots=True)
class VoteWitnesses:
    """Where the ballots of one announced vote came from."""

    motion: str
    seq: int  # of the announcement
    title: str
    at: datetime
    outcome: Literal["passed", "rejected"]
    secret: bool  # nobody's choice is known, so `signed` to `unseen` are 0
    base: int
    needed: int
    in_favour: int
    signed: int  # of those in favour: on the member's own device
    by_hand: int  # of those in favour: entered by the secretary
    replaced: int  # ballots whose choice a new key changed
    unseen: int  # of those in favour: by somebody never seen or heard
    confirmed: int  # direct witnesses: in favour if it passed, else the others; on paper, counters
    missing: int  # further direct witnesses that the result needs
    stands_without_doubtful: bool
    stands_on_confirmed: bool
    tone: Tone
    label: str  # a few words for a table: "Vẫn thông qua", "Còn thiếu 2"
    box: SecretVote | None = None
    by_telephone: int = 0  # of those in favour: keyed in during a call, so not `signed`
    telephone_ballots: int = 0  # of any choice
    by_name: bool = False  # each name on its slip has a result of its own
    unable: int = 0  # direct witnesses who say that they could not vote
    confirmable: bool = True  # false if no further answers can supply what is `missing`
    paper: PaperCount | None = None


@dataclass(frozen=True, slots=True)
class Answers:
    """Procedure followed? Record unchanged? Who confirms?"""

    lawful: Answer
    intact: Answer
    witnesses: Answer
    votes: tuple[VoteWitnesses, ...]
    points: tuple[Ground, ...] = ()  # the grounds that an officer should know, the weighty first
    votes_known: bool = True  # false if the log could not be recounted; `votes` is then empty


@dataclass(frozen=True, slots=True)
class Presence:
    """Whether the recording holds a person's real picture and sound. None: not known."""

    seen: bool | None
    heard: bool | None


# What a member says of their part in a vote: their ballot, their not voting, or their count.
# `withheld`: their device was held after a recovery, and shows it only since it was checked.
Vouching = Literal["confirmed", "unable", "not_shown", "withheld"]
# Why an enrolled device is no direct witness: no officer has checked it (`shared`, `together`,
# or since the account was `recovered`), it was `revoked` before that, or it was `disowned` as never
# having been the member's.
DeviceHold = Literal["shared", "together", "recovered", "revoked", "disowned"]


@dataclass(frozen=True, slots=True)
class Statement:
    """A member's confirmation or dispute of a session's record, and how it was sent."""

    answer: Literal["confirmed", "disputed"]
    way: Literal["device", "verified_contact", "cell_contact", "call"]
    upheld: bool = False  # an officer concluded that the dispute is founded
    votes: Mapping[datetime, Vouching] = field(default_factory=dict, hash=False)  # by opening
    other_votes: Vouching = "confirmed"
    held: DeviceHold | None = None  # it also came from such a device; `way` is what it weighs

    @property
    def is_direct(self) -> bool:
        return (self.answer, self.way) == ("confirmed", "device")

    @property
    def is_abridged(self) -> bool:
        """Whether the member confirmed attending and voting, and has yet to see their choices."""
        return self.other_votes == "withheld"


@dataclass(frozen=True, slots=True)
class Outside:
    """Evidence about a session that the upper committee has in addition to the log.

    People are keyed by their id in the log (p01). A ground whose code begins with
    `permit` replaces what the log says of the permit. `asked`: members were asked to confirm.
    `other_disputes` are by members whom the log omits, or whose own device confirmed.
    """

    presence: Mapping[str, Presence] = field(default_factory=dict)
    statements: Mapping[str, Statement] = field(default_factory=dict)
    asked: bool = False
    other_disputes: Sequence[Statement] = ()
    grounds: Sequence[Ground] = ()
    facts: Sequence[Fact] = ()  # of the first answer
    awaited: Sequence[str] | None = None  # who has a device, and can still answer on it

    def __or__(self, other: Outside) -> Outside:
        return Outside(
            presence={**self.presence, **other.presence},
            statements={**self.statements, **other.statements},
            asked=self.asked or other.asked,
            other_disputes=(*self.other_disputes, *other.other_disputes),
            grounds=(*self.grounds, *other.grounds),
            facts=(*self.facts, *other.facts),
            awaited=other.awaited if self.awaited is None else self.awaited,
        )


def worst(tones: Iterable[Tone]) -> Tone:
    """Returns the worst severity level, ignoring "info"; "good" if there is none."""
    return min((tone for tone in tones if tone != "info"), key=WORST_FIRST.index, default="good")


def worst_first(grounds: Iterable[Ground]) -> tuple[Ground, ...]:
    """Sorts a verdict's reasons by severity, worst first and stably, without duplicates."""
    return tuple(sorted(dict.fromkeys(grounds), key=lambda row: WORST_FIRST.index(row.tone)))
