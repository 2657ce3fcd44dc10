"""Tables for members' confirmations of a session. No route that a cell can call reads them."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any, Literal

from sqlalchemy import JSON, Index, UniqueConstraint

from server.store.columns import Id, Key, Sql, ref, table

LinkWay = Literal["verified_contact", "cell_contact"]
Way = Literal["device", "call", LinkWay]
Disputed = Literal["", "attendance", "ballot", "result", "other"]
DisputeOutcome = Literal["", "upheld", "unfounded"]


# One for each received report.
@dataclass(frozen=True, slots=True)
class ConfirmationRoundRow:
    session_id: Key
    receipt_number: int  # of the version that was read
    with_register: bool  # the cell's members were known by then
    asked_at: dt.datetime | None  # null: older than this table, or its log cannot be read
    reminded_at: dt.datetime | None
    reminders: Annotated[int, Sql(default="0")]


confirmation_round = table("confirmation_round", ConfirmationRoundRow)


# One for each member who is asked.
@dataclass(frozen=True, slots=True)
class ConfirmationRow:
    id: Key
    session_id: Id
    person_id: Id  # the cell's id of the member
    person: Annotated[str, Sql(12)]  # the member's id in the log; empty if not summoned
    member_id: Annotated[str | None, Sql(40, index=True)]  # in the register, if they are in it
    statement: dict[str, Any]
    sampled: bool  # the officer is to call them
    expires_at: dt.datetime


confirmation = table("confirmation", ConfirmationRow, UniqueConstraint("session_id", "person_id"))


# A confirmation link. Its id is that of the message that carries it.
@dataclass(frozen=True, slots=True)
class ConfirmationLinkRow:
    id: Key
    confirmation_id: Annotated[str, ref("confirmation")]
    token_hash: Annotated[str, Sql(64, unique=True)]
    way: Annotated[LinkWay, Sql(20)]  # verified_contact, cell_contact
    expires_at: dt.datetime


confirmation_link = table("confirmation_link", ConfirmationLinkRow)


# Never deleted; only the officer's handling is added later.
@dataclass(frozen=True, slots=True)
class ConfirmationAnswerRow:
    id: Key
    confirmation_id: Annotated[str, ref("confirmation")]
    answer: Annotated[Literal["confirmed", "disputed"], Sql(10)]
    way: Annotated[Way, Sql(20)]  # verified_contact, cell_contact, device or call
    shown: dict[str, Any]  # the statement that was answered
    about: Annotated[Disputed, Sql(20)]  # what a dispute says is wrong
    words: str
    # The device's signature.
    proof: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    entered_by: str  # the officer who called
    at: dt.datetime
    released_at: dt.datetime | None
    outcome: Annotated[DisputeOutcome, Sql(10)]  # upheld, unfounded; empty while open
    outcome_note: str
    settled_by: str
    settled_at: dt.datetime | None
    # Set when the officer has replaced the contact through which the answer came.
    contact_changed_at: dt.datetime | None = None

    @property
    def device_id(self) -> str:
        """The enrolled device that signed the answer; empty for any other way."""
        return str((self.proof or {}).get("device", ""))

    @property
    def unable(self) -> list[str] | None:
        """What the member could not take part in, as signed. None if their page did not ask."""
        unable: list[str] | None = (self.proof or {}).get("signed", {}).get("unable")
        return unable

    @property
    def is_open_dispute(self) -> bool:
        return self.answer == "disputed" and not self.outcome


confirmation_answer = table(
    "confirmation_answer",
    ConfirmationAnswerRow,
    Index("ix_confirmation_answer_open", "answer", "outcome"),
)
