"""The table of changes to the tree of bodies, as people read them in a history."""

from sqlalchemy import Column, Date, Integer, Table

from server.store.tables.columns import BoundedString, at, text
from server.store.tables.federation import metadata

tree_change = Table(
    "tree_change",
    metadata,
    Column("n", Integer, primary_key=True, autoincrement=True),
    Column("kind", BoundedString(20), nullable=False),
    Column("day", Date, nullable=False),  # from which it holds
    text("document"),
    Column("body_id", BoundedString(40), nullable=False, index=True),
    Column("other_id", BoundedString(40), nullable=False, index=True),  # a second body, or empty
    Column("peer_id", BoundedString(40), nullable=False),
    Column("cell_id", BoundedString(40), nullable=False, index=True),  # of a cell that moved
    text("former_name"),  # of a body that was renamed
    text("subject"),  # the change in words, with the names of that time
    Column("entered_by", BoundedString(40)),
    at("entered_at"),
)
