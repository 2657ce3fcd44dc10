"""The table of roles and access that wait for a second person."""

from sqlalchemy import JSON, Column, Table

from server.store.tables.columns import BoundedString, Id, at, ref, text
from server.store.tables.federation import metadata as metadata

approval = Table(  # never removed
    "approval",
    metadata,
    Id(),
    Column("kind", BoundedString(20), nullable=False),
    Column("account_id", BoundedString(40), nullable=False, index=True),  # who would gain
    Column("cell_id", BoundedString(40), nullable=False),  # whose leaders decide; empty: nobody's
    Column("change", JSON, nullable=False),
    text("subject"),  # what is asked, as the second person reads it
    ref("asked_by", "account"),
    at("asked_at"),
    Column("state", BoundedString(10), nullable=False),
    ref("decided_by", "account", nullable=True),
    at("decided_at", nullable=True),
    # Without a cell, the staff of this body and of those above it decide. Empty: the root.
    Column("body_id", BoundedString(40), nullable=False, server_default=""),
)
