"""Tables for access that was withdrawn, so that a restore can withdraw it again."""

from sqlalchemy import JSON, Column, Table

from server.store.tables.columns import BoundedString, Id, at, text
from server.store.tables.federation import metadata

revocation = Table(  # this installation's own; never changed
    "revocation",
    metadata,
    Column("month", BoundedString(7), primary_key=True),
    Id(),
    Column("kind", BoundedString(20), nullable=False),
    Column("subject", BoundedString(40), nullable=False),  # the id of what has ended
    Column("detail", JSON, nullable=False),
    at("at"),
)

held_revocation = Table(  # a peer's, which only that peer can decrypt
    "held_revocation",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("month", BoundedString(7), primary_key=True),
    Id(),
    text("encrypted"),
)
