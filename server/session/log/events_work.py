"""Log events for tasks, petitions, the score, item steps and corrections of notes."""

from dataclasses import dataclass
from typing import ClassVar, Literal

from voting.score import Grade, ScoreLine

TaskOutcome = Literal["done", "ongoing", "dropped"]
Step = Literal["discussion", "questions", "self_criticism"]


@dataclass(frozen=True, slots=True, kw_only=True)
class TaskLine:
    """A task of an earlier session that was open at the convening. Dates are ISO dates."""

    id: str  # "<that session>:t1"
    member_id: str
    name: str
    text: str
    due: str
    given_on: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerLine:
    """The upper committee's answer to a petition of an earlier session."""

    id: str  # "<that session>:k1"
    text: str
    answer: str


@dataclass(frozen=True, slots=True)
class TaskGiven:
    """`motion`: the passed one that it follows from; None when the chair's conclusion gives it."""

    TYPE: ClassVar[str] = "task-given"
    id: str
    person: str
    text: str
    due: str  # ISO date
    motion: str | None


@dataclass(frozen=True, slots=True)
class TaskWithdrawn:
    """A task of this session was entered by mistake."""

    TYPE: ClassVar[str] = "task-withdrawn"
    task: str


@dataclass(frozen=True, slots=True)
class TaskReviewed:
    """What became of a task that was brought back; the last such entry counts."""

    TYPE: ClassVar[str] = "task-reviewed"
    task: str
    outcome: TaskOutcome
    result: str
    due: str | None  # a new deadline of one that goes on


@dataclass(frozen=True, slots=True)
class PetitionMade:
    """To the upper committee: a member's, or without `person` the session's own."""

    TYPE: ClassVar[str] = "petition-made"
    id: str
    person: str | None
    text: str


@dataclass(frozen=True, slots=True)
class PetitionWithdrawn:
    TYPE: ClassVar[str] = "petition-withdrawn"
    petition: str


@dataclass(frozen=True, slots=True)
class ScoreClaimed:
    """Takes the place of an earlier claim, and of the agreement to it."""

    TYPE: ClassVar[str] = "score-claimed"
    lines: tuple[ScoreLine, ...]
    total: int
    grade: Grade

    @property
    def points(self) -> dict[str, int]:
        """What was judged and not measured."""
        return {line.key: line.points for line in self.lines if not line.whole}


@dataclass(frozen=True, slots=True)
class ScoreAgreed:
    TYPE: ClassVar[str] = "score-agreed"
    total: int


@dataclass(frozen=True, slots=True)
class StepBegun:
    TYPE: ClassVar[str] = "step-begun"
    item: str
    step: Step


@dataclass(frozen=True, slots=True)
class NoteCorrected:
    """The minutes take these words instead; none strike the note. The log keeps both."""

    TYPE: ClassVar[str] = "note-corrected"
    note: str
    text: str


WorkEvent = (
    TaskGiven
    | TaskWithdrawn
    | TaskReviewed
    | PetitionMade
    | PetitionWithdrawn
    | ScoreClaimed
    | ScoreAgreed
    | StepBegun
    | NoteCorrected
)
