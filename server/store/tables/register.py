"""Tables for the upper committee's register of its cells and their members.

`register_entry` is the signed history. The other two tables hold what it leads to.
"""

from sqlalchemy import JSON, Column, Integer, Table, UniqueConstraint

from server.store.tables.columns import BoundedString, Id, at, text
from server.store.tables.federation import metadata

registered_cell = Table(
    "registered_cell",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("cell_id", BoundedString(40), primary_key=True),
    Column("body_id", BoundedString(40), nullable=False, index=True),  # at its last entry
    text("name"),
    Column("digest", BoundedString(64), nullable=False),  # of the roster that the cell sent last
    Column("entries", Integer, nullable=False),  # how many its history has
    at("registered_at"),
    at("changed_at"),
)

registered_member = Table(  # never deleted
    "registered_member",
    metadata,
    Id(),
    Column("body_id", BoundedString(40), nullable=False),
    Column("peer_id", BoundedString(40), nullable=False),
    Column("cell_id", BoundedString(40), nullable=False),
    Column("person_id", BoundedString(40), nullable=False),
    text("name"),
    Column("standing", JSON, nullable=False),
    text("email"),
    text("phone"),
    at("identity_since"),
    at("left_at", nullable=True),
    UniqueConstraint("peer_id", "cell_id", "person_id"),
)

register_entry = Table(  # one hash chain for each cell; never changed
    "register_entry",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("cell_id", BoundedString(40), primary_key=True),
    Column("n", Integer, primary_key=True, autoincrement=False),
    text("body"),  # JSON, exactly as signed
    text("signature"),
)
