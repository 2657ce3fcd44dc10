"""Tables of the sessions, reports and rosters that a committee has received."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any, Literal

from sqlalchemy import JSON, Index

from server.base.months import month_of
from server.store.columns import Id, Key, Sql, ref, table

ReviewState = Literal["received", "accepted", "returned"]


# Upper committee: each session of each cell installation, as last reported.
@dataclass(frozen=True, slots=True)
class FollowedRow:
    peer_id: Annotated[str, ref("peer", index=False, primary_key=True)]
    session_id: Key
    cell_id: Id
    cell_name: str
    title: str
    starts_at: dt.datetime
    stage: Annotated[str, Sql(20)]
    status: dict[str, Any]
    seq: Annotated[int, Sql(default="0")]
    head: Annotated[str, Sql(64, default="")]
    heard_at: dt.datetime
    for_month: Annotated[str | None, Sql(7)]  # from the schedule, and later from the report's log
    opened_at: dt.datetime | None  # from the report's log
    earlier_sittings: list[str] | None  # that it continues, oldest first; from the report's log

    @property
    def meets_at(self) -> dt.datetime:
        return self.opened_at or self.starts_at

    @property
    def month(self) -> str:
        return self.for_month or month_of(self.starts_at)


followed = table(
    "followed",
    FollowedRow,
    Index("ix_followed_session_id", "session_id"),
    Index("ix_followed_cell", "peer_id", "cell_id", "starts_at"),
    Index("ix_followed_starts_at", "starts_at"),
    Index("ix_followed_month", "for_month", "starts_at"),
)


# The log headers that the committee countersigned.
@dataclass(frozen=True, slots=True)
class FollowedHeaderRow:
    peer_id: Key
    session_id: Key
    seq: Annotated[int, Sql(primary_key=True)]
    hash: Annotated[str, Sql(64)]
    header: Annotated[str, Sql(default=None)]
    told_at: dt.datetime | None  # null for entries that arrived before this column existed


followed_header = table("followed_header", FollowedHeaderRow)


@dataclass(frozen=True, slots=True)
class InboxRow:
    peer_id: Annotated[str, ref("peer", index=False, primary_key=True)]
    session_id: Key
    number: Annotated[int, Sql(unique=True)]
    sha256: Annotated[str, Sql(64)]
    blob: Annotated[str, Sql(120)]
    received_at: dt.datetime
    receipt: Annotated[str, Sql(default=None)]
    state: Annotated[ReviewState, Sql(20, default="received")]
    review_note: str
    reviewed_by: Id | None
    reviewed_at: dt.datetime | None


inbox = table("inbox", InboxRow, Index("ix_inbox_session_id", "session_id"))


# Reports that were returned and have been corrected since; never changed.
@dataclass(frozen=True, slots=True)
class InboxFormerRow:
    peer_id: Key
    session_id: Key
    sha256: Annotated[str, Sql(64, primary_key=True)]
    blob: str
    received_at: dt.datetime
    receipt: str
    review_note: str
    reviewed_at: dt.datetime | None


inbox_former = table("inbox_former", InboxFormerRow)


# Signed decisions that a later one on the same version of a report replaced; never changed.
@dataclass(frozen=True, slots=True)
class FormerDecisionRow:
    signature: Annotated[str, Sql(120, primary_key=True)]
    session_id: Id
    sha256: Annotated[str, Sql(64)]
    body: str  # JSON, exactly as signed
    key_id: str


former_decision = table("former_decision", FormerDecisionRow)


# The figures of an ended session, local or reported. They can be rebuilt from the logs.
@dataclass(frozen=True, slots=True)
class SummaryRow:
    session_id: Key
    peer_id: Id  # empty: held here
    cell_id: Id
    cell_name: str
    title: str
    starts_at: dt.datetime
    version: int  # the report's receipt, or our own corrections
    reckoning: int  # the INDEX_VERSION that computed it
    # Null: its log cannot be read.
    figures: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]


summary = table(
    "summary",
    SummaryRow,
    Index("ix_summary_cell", "peer_id", "cell_id", "starts_at"),
    Index("ix_summary_starts_at", "starts_at"),
)


# Upper committee: a keyed hash of the figures and search text derived from a report.
@dataclass(frozen=True, slots=True)
class IndexSealRow:
    session_id: Key
    mac: str


index_seal = table("index_seal", IndexSealRow)


# Upper committee: the petitions in cells' reports.
@dataclass(frozen=True, slots=True)
class PetitionRow:
    session_id: Key
    id: Key
    text: str


petition = table("petition", PetitionRow)


# Upper committee: the last verdict on each report.
@dataclass(frozen=True, slots=True)
class VerdictSummaryRow:
    peer_id: Key
    session_id: Key
    version: int  # the receipt of the report that it is about
    checked_at: dt.datetime | None  # null, like the next two, until the first check has ended
    # Tone, headline and sentence of the three answers.
    marks: Annotated[Any | None, Sql(type=JSON(none_as_null=True))]
    # The first two answers, with their grounds.
    for_cell: Annotated[Any | None, Sql(type=JSON(none_as_null=True))]
    due_at: dt.datetime | None  # of the next check
    revision: Annotated[int, Sql(default="0")]  # counts the changes of its evidence
    verdict: str  # the whole verdict as JSON; empty once its evidence has changed
    mac: str
    cell_response: str  # to our last request for the recording's manifest
    cell_asked_at: dt.datetime | None


verdict_summary = table(
    "verdict_summary", VerdictSummaryRow, Index("ix_verdict_summary_due_at", "due_at")
)
