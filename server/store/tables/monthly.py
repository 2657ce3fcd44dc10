"""Tables for a body's monthly figures and its signed summaries."""

from sqlalchemy import JSON, Column, Index, Integer, Table

from server.store.tables.columns import BoundedString, at, text
from server.store.tables.federation import followed, metadata

session_figures = Table(  # what is added up of `summary.figures`; no row if those are unknown
    "session_figures",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("peer_id", BoundedString(40), nullable=False),
    Column("kind", BoundedString(20), nullable=False),  # empty: not known
    Column("expected", Integer, nullable=False),
    Column("attended", Integer, nullable=False),
    Column("score", Integer),
    Column("tasks_due", Integer),
    Column("tasks_done", Integer),
)

petition_topic = Table(  # an officer's choice, in place of the keywords'
    "petition_topic",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("petition_id", BoundedString(40), primary_key=True),
    Column("topic", BoundedString(20), nullable=False),
)

monthly_draft = Table(  # the fields that officers changed from what was proposed
    "monthly_draft",
    metadata,
    Column("body_id", BoundedString(40), primary_key=True),
    Column("month", BoundedString(7), primary_key=True),
    Column("written", JSON, nullable=False),
)

monthly_summary = Table(  # signed here or received; all but the receipt is derived from its record
    "monthly_summary",
    metadata,
    Column("id", BoundedString(64), primary_key=True),  # SHA-256 of the record
    Column("body_id", BoundedString(40), nullable=False),
    Column("month", BoundedString(7), nullable=False),
    Column("version", Integer, nullable=False),
    Column("peer_id", BoundedString(40), nullable=False),  # the sender; empty: signed here
    text("number"),
    text("signer"),
    Column("position", BoundedString(20), nullable=False),
    at("signed_at"),
    Column("digest", BoundedString(64), nullable=False),  # of what a correction would change
    Column("counts", JSON, nullable=False),
    Column("cells", JSON, nullable=False),
    Column("findings", JSON, nullable=False),
    at("received_at", nullable=True),  # here, or by the committee above
    Column("received_by", BoundedString(40), nullable=False),  # that committee
    text("receipt"),  # JSON, as it signed it
    Index("ix_monthly_summary_month", "month", "body_id"),
)

Index("ix_followed_starts_at", followed.c.starts_at)
