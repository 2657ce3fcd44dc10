"""The rows of members' confirmations."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any, Literal

LinkWay = Literal["verified_contact", "cell_contact"]
Way = Literal["device", "call", LinkWay]
Disputed = Literal["", "attendance", "ballot", "result", "other"]
DisputeOutcome = Literal["", "upheld", "unfounded"]


@dataclass(frozen=True, slots=True)
class ConfirmationRoundRow:
    session_id: str
    receipt_number: int
    with_register: bool
    asked_at: datetime | None
    reminded_at: datetime | None
    reminders: int


@dataclass(frozen=True, slots=True)
class ConfirmationRow:
    id: str
    session_id: str
    person_id: str
    person: str
    member_id: str | None
    statement: dict[str, Any]
    sampled: bool
    expires_at: datetime


@dataclass(frozen=True, slots=True)
class ConfirmationLinkRow:
    id: str
    confirmation_id: str
    token_hash: str
    way: LinkWay
    expires_at: datetime


@dataclass(frozen=True, slots=True)
class ConfirmationAnswerRow:
    id: str
    confirmation_id: str
    answer: Literal["confirmed", "disputed"]
    way: Way
    shown: dict[str, Any]
    about: Disputed
    words: str
    proof: dict[str, Any] | None
    entered_by: str
    at: datetime
    released_at: datetime | None
    outcome: DisputeOutcome
    outcome_note: str
    settled_by: str
    settled_at: datetime | None
    contact_changed_at: datetime | None = None

    @property
    def is_open_dispute(self) -> bool:
        return self.answer == "disputed" and not self.outcome


@dataclass(frozen=True, slots=True)
class SentLink(ConfirmationLinkRow):
    state: str
    error: str


@dataclass(frozen=True, slots=True)
class ReportToConfirm:
    session_id: str
    peer_id: str
    cell_id: str
    number: int
    blob: str


@dataclass(frozen=True, slots=True)
class OpenDisputes:
    """How many members' disputes of a session wait for an officer."""

    session_id: str
    peer_id: str
    cell_id: str
    cell_name: str
    starts_at: datetime
    count: int
