"""What a session's state keeps of telephone calls."""

from dataclasses import dataclass
from datetime import datetime
from typing import Literal

CallStage = Literal["waiting", "identifying", "attending", "interrupted", "held"]
CallStepKind = Literal["identified", "unidentified", "held", "resumed", "ended_by_chair"]


@dataclass(frozen=True, slots=True)
class TelephoneCall:
    id: str
    admitted: bool = False
    vouched_by: tuple[str, ...] = ()
    identified: bool = False
    interrupted: bool = False
    held: bool = False
    entered_at: datetime | None = None  # when it was admitted, or last resumed
    from_seat: bool = False  # the caller was checked in at a site or hall that had no link

    @property
    def stage(self) -> CallStage:
        if not self.admitted:
            return "waiting"
        if self.held:
            return "held"
        if self.interrupted:
            return "interrupted"
        return "attending" if self.identified else "identifying"

    @property
    def in_room(self) -> bool:
        """Whether the caller may hear the session and be heard."""
        return self.admitted and not self.held

    @property
    def counts(self) -> bool:
        return self.stage == "attending"


@dataclass(frozen=True, slots=True)
class CallStep:
    """A change of a call that the minutes state."""

    kind: CallStepKind
    person: str
    at: datetime
