"""The part of a session's state that holds tasks, petitions, score and item steps."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime

from server.session.log.events import PetitionMade, ScoreClaimed, Step, TaskGiven, TaskReviewed


@dataclass(frozen=True, slots=True)
class StepTaken:
    item: str
    step: Step
    at: datetime
    turns_before: int  # of the whole session


@dataclass(frozen=True, slots=True)
class Work:
    tasks: Mapping[str, TaskGiven] = field(default_factory=dict)  # not withdrawn
    petitions: Mapping[str, PetitionMade] = field(default_factory=dict)
    reviews: Mapping[str, TaskReviewed] = field(default_factory=dict)
    # Including withdrawn ones, so that no id is reused.
    tasks_given: int = 0
    petitions_made: int = 0
    notes_struck: int = 0
    score: ScoreClaimed | None = None
    score_agreed: bool = False
    steps: tuple[StepTaken, ...] = ()

    def step_of(self, item: str | None) -> Step:
        return next((row.step for row in reversed(self.steps) if row.item == item), "discussion")
