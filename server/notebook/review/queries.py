"""Queries for the yearly review: its deadline, the self-assessments and the summary's changes."""

import datetime as dt
from collections.abc import Mapping
from dataclasses import asdict

from sqlalchemy import Connection, Text, cast, delete, exists, insert, or_, select, update

from server.base.times import VIETNAM
from server.notebook.review.tables import (
    SelfAssessmentRow,
    YearlyReviewRow,
    self_assessment,
    year_summary,
    yearly_review,
)
from server.store.rows import fetch_all, fetch_first
from server.store.tables.meeting import SessionRow, session
from server.store.tables.people import member


def review(conn: Connection, cell_id: str, year: int) -> YearlyReviewRow | None:
    query = select(yearly_review).filter_by(cell_id=cell_id, year=year)
    return fetch_first(conn, YearlyReviewRow, query)


def latest_review(conn: Connection, cell_id: str) -> YearlyReviewRow | None:
    query = select(yearly_review).filter_by(cell_id=cell_id).order_by(yearly_review.c.year.desc())
    return fetch_first(conn, YearlyReviewRow, query)


def put_review(conn: Connection, row: YearlyReviewRow) -> None:
    conn.execute(delete(yearly_review).filter_by(cell_id=row.cell_id, year=row.year))
    conn.execute(insert(yearly_review).values(asdict(row)))


def review_session(conn: Connection, cell_id: str, year: int) -> SessionRow | None:
    """Returns the cell's yearly review session between July of `year` and the next June.

    It ignores adjourned and abandoned sessions, and prefers the earliest convened one.
    """
    first, last = (dt.datetime(when, 7, 1, tzinfo=VIETNAM) for when in (year, year + 1))
    query = (
        select(session)
        .filter_by(cell_id=cell_id, kind="review")
        .where(session.c.starts_at >= first, session.c.starts_at < last)
        .where(session.c.stage.not_in(("adjourned", "abandoned")))
        .order_by(session.c.stage == "draft", session.c.starts_at)
    )
    return fetch_first(conn, SessionRow, query)


def assessments(conn: Connection, cell_id: str, year: int) -> dict[str, SelfAssessmentRow]:
    query = (
        select(self_assessment)
        .join(member, member.c.id == self_assessment.c.member_id)
        .where(member.c.cell_id == cell_id, self_assessment.c.year == year)
    )
    return {row.member_id: row for row in fetch_all(conn, SelfAssessmentRow, query)}


def assessment(conn: Connection, member_id: str, year: int) -> SelfAssessmentRow:
    """Returns a member's self-assessment for a year, or an empty one."""
    query = select(self_assessment).filter_by(member_id=member_id, year=year)
    row = fetch_first(conn, SelfAssessmentRow, query)
    return row or SelfAssessmentRow(
        member_id=member_id, year=year, draft={}, handed={}, handed_at=None, on_paper=False
    )


def put_assessment(conn: Connection, row: SelfAssessmentRow) -> None:
    """Replaces a self-assessment. An empty one is not stored, so the member stays deletable."""
    conn.execute(delete(self_assessment).filter_by(member_id=row.member_id, year=row.year))
    if row.on_paper or row.handed_at or any(row.draft.values()):
        conn.execute(insert(self_assessment).values(asdict(row)))


def erase_texts(conn: Connection, due_before: dt.date) -> None:
    """Erases the texts of self-assessments due before that day, keeping the submission times."""
    old = exists().where(
        member.c.id == self_assessment.c.member_id,
        yearly_review.c.cell_id == member.c.cell_id,
        yearly_review.c.year == self_assessment.c.year,
        yearly_review.c.due_on < due_before,
    )
    typed = or_(*(cast(column, Text) != "{}" for column in self_assessment.c["draft", "handed"]))
    conn.execute(update(self_assessment).where(old, typed).values(draft={}, handed={}))


def changed_sections(conn: Connection, cell_id: str, year: int) -> dict[str, str]:
    query = select(year_summary.c.sections).filter_by(cell_id=cell_id, year=year)
    return dict(conn.scalar(query) or {})


def put_sections(conn: Connection, cell_id: str, year: int, sections: Mapping[str, str]) -> None:
    conn.execute(delete(year_summary).filter_by(cell_id=cell_id, year=year))
    conn.execute(insert(year_summary).values(cell_id=cell_id, year=year, sections=dict(sections)))
