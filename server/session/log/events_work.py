"""Log events for tasks, petitions, the score, item steps and corrections of notes."""

from dataclasses import dataclass
from typing import Annotated, ClassVar, Literal

from server.session.log.resolution import OMITTED_IF_NONE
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
    """A task was assigned, by the passed `motion` or (None) by the chair's conclusion."""

    TYPE: ClassVar[str] = "task-given"
    id: str
    person: str
    text: str
    due: str  # ISO date
    motion: str | None


@dataclass(frozen=True, slots=True)
class TaskWithdrawn:
    """A task that had been entered by mistake in this session was withdrawn."""

    TYPE: ClassVar[str] = "task-withdrawn"
    task: str


@dataclass(frozen=True, slots=True)
class TaskShown:
    """The chair put an earlier session's task on everybody's stage."""

    TYPE: ClassVar[str] = "task-shown"
    task: str


@dataclass(frozen=True, slots=True)
class TaskReviewed:
    """An earlier session's task was reviewed; the latest such entry counts."""

    TYPE: ClassVar[str] = "task-reviewed"
    task: str
    outcome: TaskOutcome
    result: str
    due: str | None  # the new deadline of a continuing task


@dataclass(frozen=True, slots=True)
class PetitionMade:
    """A petition to the upper committee, by `person` or (None) by the whole session."""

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
    """The session's self-assessed score, replacing any earlier score and its approval."""

    TYPE: ClassVar[str] = "score-claimed"
    lines: tuple[ScoreLine, ...]
    total: int
    grade: Grade
    minutes_without_quorum: Annotated[int | None, OMITTED_IF_NONE] = None  # of this sitting, if any

    @property
    def points(self) -> dict[str, int]:
        """The points of the criteria that people score, as opposed to measured ones, by key."""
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
    """A note's text for the minutes was replaced; an empty text deletes the note."""

    TYPE: ClassVar[str] = "note-corrected"
    note: str
    text: str


WorkEvent = (
    TaskGiven
    | TaskWithdrawn
    | TaskShown
    | TaskReviewed
    | PetitionMade
    | PetitionWithdrawn
    | ScoreClaimed
    | ScoreAgreed
    | StepBegun
    | NoteCorrected
)
