"""The table of secret votes of which the upper committee's server is a trustee."""

from sqlalchemy import Column, Table

from server.store.tables.columns import BoundedString, Id, at, text
from server.store.tables.federation import metadata as metadata

committee_box = Table(  # holds nothing secret: the key part is in `box_secret`
    "committee_box",
    metadata,
    Id(),
    Column("peer_id", BoundedString(40), nullable=False),
    Column("session_id", BoundedString(40), nullable=False, index=True),
    text("motion"),
    Column("stage", BoundedString(20), nullable=False),
    at("created_at"),
    text("public_key"),
    text("description"),
    text("slip"),  # JSON
    text("election"),
    text("trustees"),
    text("answer"),  # JSON: the count, exactly as the cell received it
    at("counted_at", nullable=True),
)
