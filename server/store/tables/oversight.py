"""Tables for session summaries, search passages, petitions and dispatches.

Summaries and passages are derived from logs and can be rebuilt. The full-text index on
`passage.words` is specific to each database and is defined only in the migration.
"""

from sqlalchemy import JSON, Boolean, Column, Index, Integer, Table

from server.store.tables.columns import BoundedString, Id, at, text
from server.store.tables.federation import metadata as metadata

FULL_TEXT = "passage_words"  # the index, and how the names of its parts begin

summary = Table(  # one for each ended session, held here or reported to us
    "summary",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("peer_id", BoundedString(40), nullable=False),  # empty: held here
    Column("cell_id", BoundedString(40), nullable=False),
    text("cell_name"),
    text("title"),
    at("starts_at"),
    Column("version", Integer, nullable=False),  # the report's receipt, or our own corrections
    Column("reckoning", Integer, nullable=False),  # of the program that made it
    Column("figures", JSON(none_as_null=True)),  # null: its log cannot be read
    Index("ix_summary_cell", "peer_id", "cell_id", "starts_at"),
    Index("ix_summary_starts_at", "starts_at"),
)

passage = Table(
    "passage",
    metadata,
    Column("n", Integer, primary_key=True, autoincrement=True),
    Column("session_id", BoundedString(40), nullable=False, index=True),
    Column("told", Boolean, nullable=False),  # to the whole cell
    Column("kind", BoundedString(20), nullable=False),
    text("name"),
    at("at"),
    text("text"),
    text("words"),
    Index("ix_passage_at", "at"),
)

petition = Table(  # upper committee: what cells ask of it in their reports
    "petition",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("id", BoundedString(40), primary_key=True),
    text("text"),
)

dispatch = Table(  # sent down or replied, the same on both sides; never changed
    "dispatch",
    metadata,
    Id(),
    Column("peer_id", BoundedString(40), nullable=False),  # the other side
    Column("cell_id", BoundedString(40), nullable=False),
    Column("session_id", BoundedString(40), nullable=False, index=True),  # empty: about none
    Column("kind", BoundedString(20), nullable=False),
    Column("about", BoundedString(40), nullable=False, index=True),
    at("kept_at"),
    text("body"),  # JSON, exactly as signed
    text("spki"),
    text("signature"),
    Column("body_id", BoundedString(40), nullable=False, server_default=""),  # the committee
    Index("ix_dispatch_cell", "peer_id", "cell_id"),
    Index("ix_dispatch_peer", "peer_id", "id"),
)

told_cell = Table(  # upper committee: the cells that an installation says it serves
    "told_cell",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("cell_id", BoundedString(40), primary_key=True),
    text("name"),
)

verdict_summary = Table(  # upper committee: the last verdict on each report, for lists
    "verdict_summary",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("session_id", BoundedString(40), primary_key=True),
    Column("version", Integer, nullable=False),  # the receipt of the report that it is about
    at("checked_at", nullable=True),  # null, like the next two, until the first check has ended
    Column("marks", JSON(none_as_null=True)),  # tone, headline and sentence of the three answers
    Column("for_cell", JSON(none_as_null=True)),  # the first two answers, with their grounds
    at("due_at", nullable=True),  # of the next check
    Index("ix_verdict_summary_due_at", "due_at"),
)
