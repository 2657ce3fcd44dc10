"""The tables of the yearly review."""

from sqlalchemy import JSON, Boolean, Column, Date, Integer, Table

from server.store.tables.columns import at, ref
from server.store.tables.federation import metadata as metadata

yearly_review = Table(
    "yearly_review",
    metadata,
    ref("cell_id", "cell", primary_key=True),
    Column("year", Integer, primary_key=True),
    Column("due_on", Date, nullable=False),  # of the self-assessments
    at("opened_at"),
)

year_summary = Table(  # only the sections that a leader has changed; the others are drafted anew
    "year_summary",
    metadata,
    ref("cell_id", "cell", primary_key=True),
    Column("year", Integer, primary_key=True),
    Column("sections", JSON, nullable=False),
)

self_assessment = Table(
    "self_assessment",
    metadata,
    ref("member_id", "member", primary_key=True),
    Column("year", Integer, primary_key=True),
    Column("draft", JSON, nullable=False),  # as last typed; only its author reads it
    Column("handed", JSON, nullable=False),  # as last handed in
    at("handed_at", nullable=True),
    Column("on_paper", Boolean, nullable=False),  # a leader has received a paper
)
