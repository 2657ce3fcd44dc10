"""Tables for the yearly review."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any

from server.store.columns import Sql, ref, table


@dataclass(frozen=True, slots=True)
class YearlyReviewRow:
    cell_id: Annotated[str, ref("cell", primary_key=True)]
    year: Annotated[int, Sql(primary_key=True)]
    due_on: dt.date  # of the self-assessments
    opened_at: dt.datetime


yearly_review = table("yearly_review", YearlyReviewRow)


# Only the sections that a leader has changed; the others are drafted anew.
@dataclass(frozen=True, slots=True)
class YearSummaryRow:
    cell_id: Annotated[str, ref("cell", primary_key=True)]
    year: Annotated[int, Sql(primary_key=True)]
    sections: Any


year_summary = table("year_summary", YearSummaryRow)


@dataclass(frozen=True, slots=True)
class SelfAssessmentRow:
    member_id: Annotated[str, ref("member", primary_key=True)]
    year: Annotated[int, Sql(primary_key=True)]
    draft: dict[str, str]  # as last typed; only its author reads it
    handed: dict[str, str]  # as last handed in
    handed_at: dt.datetime | None
    on_paper: bool  # a leader has received a paper


self_assessment = table("self_assessment", SelfAssessmentRow, tag="private")
