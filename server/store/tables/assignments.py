"""Tables for need to know: officers' assignments to cells, grants and purposes."""

from sqlalchemy import Column, Date, Table

from server.store.tables.columns import BoundedString, Id, at, ref, text
from server.store.tables.oversight import metadata as metadata

cell_officer = Table(  # a cell that has none is followed by every officer of its body
    "cell_officer",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("cell_id", BoundedString(40), primary_key=True),
    Column("account_id", BoundedString(40), primary_key=True),
    at("assigned_at"),
    Column("body_id", BoundedString(40), nullable=False, server_default=""),  # empty: the root
)

reading_grant = Table(  # what an officer who does not follow a cell asked to see; never removed
    "reading_grant",
    metadata,
    Id(),
    Column("peer_id", BoundedString(40), nullable=False),
    Column("cell_id", BoundedString(40), nullable=False),
    Column(
        "session_id", BoundedString(40), nullable=False, server_default=""
    ),  # empty: all of the cell
    ref("account_id", "account"),
    text("purpose"),
    at("asked_at"),
    ref("decided_by", "account", nullable=True),
    at("decided_at", nullable=True),
    Column("until", Date),  # the last day; null when decided: refused
    at("ended_at", nullable=True),  # before its last day was over
)

stated_purpose = Table(  # the purpose that an officer last stated for opening a recording
    "stated_purpose",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("account_id", BoundedString(40), primary_key=True),
    text("purpose"),
    at("stated_at"),
)
