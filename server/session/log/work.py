"""The part of a session's state that holds tasks, petitions, score and item steps."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime

from server.session.log import events as e


@dataclass(frozen=True, slots=True)
class StepTaken:
    item: str
    step: e.Step
    at: datetime
    turns_before: int  # of the whole session


@dataclass(frozen=True, slots=True)
class Work:
    tasks: Mapping[str, e.TaskGiven] = field(default_factory=dict)  # not withdrawn
    petitions: Mapping[str, e.PetitionMade] = field(default_factory=dict)
    reviews: Mapping[str, e.TaskReviewed] = field(default_factory=dict)
    # Also those taken back, so that no id is given twice.
    tasks_given: int = 0
    petitions_made: int = 0
    notes_struck: int = 0
    score: e.ScoreClaimed | None = None
    score_agreed: bool = False
    steps: tuple[StepTaken, ...] = ()

    def step_of(self, item: str | None) -> e.Step:
        return next((row.step for row in reversed(self.steps) if row.item == item), "discussion")
