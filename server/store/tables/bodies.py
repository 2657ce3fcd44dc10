"""Tables for the tree of Party bodies. A period runs from `since` to the day before `until`."""

from sqlalchemy import Column, Date, Table

from server.store.tables.columns import BoundedString, Id, text
from server.store.tables.federation import metadata

body = Table(  # never deleted once it has a history
    "body",
    metadata,
    Id(),
    Column("level", BoundedString(20), nullable=False),
    text("name"),
    text("code"),
    Column("since", Date, nullable=False),
    Column("until", Date),
    Column("successor_id", BoundedString(40), nullable=False, server_default=""),
    Column("peer_id", BoundedString(40), nullable=False, server_default=""),
)

body_parent = Table(
    "body_parent",
    metadata,
    Column("body_id", BoundedString(40), primary_key=True),
    Column("since", Date, primary_key=True),
    Column("until", Date),
    Column("parent_id", BoundedString(40), nullable=False),
)

cell_body = Table(
    "cell_body",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),  # empty: a cell of this installation
    Column("cell_id", BoundedString(40), primary_key=True),
    Column("since", Date, primary_key=True),
    Column("until", Date),
    Column("body_id", BoundedString(40), nullable=False, index=True),
)
