"""Tables for monthly summaries."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any

from sqlalchemy import Index

from server.store.columns import Id, Key, Sql, table


# A petition's topic as chosen by an officer, overriding the keyword match.
@dataclass(frozen=True, slots=True)
class PetitionTopicRow:
    session_id: Key
    petition_id: Key
    topic: Annotated[str, Sql(20)]


petition_topic = table("petition_topic", PetitionTopicRow)


# The fields that officers changed from what was proposed.
@dataclass(frozen=True, slots=True)
class MonthlyDraftRow:
    body_id: Key
    month: Annotated[str, Sql(7, primary_key=True)]
    written: Any


monthly_draft = table("monthly_draft", MonthlyDraftRow)


# Signed here or received; all but the receipt is derived from its record.
@dataclass(frozen=True, slots=True)
class MonthlySummaryRow:
    id: Annotated[str, Sql(64, primary_key=True)]  # SHA-256 of the record
    body_id: Id
    month: Annotated[str, Sql(7)]
    version: int
    peer_id: Id  # the sender; empty: signed here
    number: str
    signer: str
    position: Annotated[str, Sql(20)]
    signed_at: dt.datetime
    digest: Annotated[str, Sql(64)]  # hash of the text and figures
    counts: Any
    cells: Any
    findings: Any
    received_at: dt.datetime | None  # here, or by the committee above
    received_by: Id  # that committee
    receipt: str  # JSON, as it signed it


monthly_summary = table(
    "monthly_summary", MonthlySummaryRow, Index("ix_monthly_summary_month", "month", "body_id")
)
