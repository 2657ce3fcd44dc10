"""Tables for what passes between the levels of committees, and for the health of peers."""

from sqlalchemy import JSON, Column, Table

from server.store.tables.columns import BoundedString, Id, at, text
from server.store.tables.federation import metadata

peer_health = Table(  # apart from `peer`, whose changes wake the outbox
    "peer_health",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    at("seen_at"),  # its last signed request
    at("reported_at", nullable=True),
    Column("report", JSON),
)

referral = Table(  # a petition that was passed to a higher body
    "referral",
    metadata,
    Id(),
    Column("peer_id", BoundedString(40), nullable=False),  # where the answer goes
    Column("cell_id", BoundedString(40), nullable=False),  # empty: from a lower committee
    Column("session_id", BoundedString(40), nullable=False, index=True),  # likewise
    Column("about", BoundedString(40), nullable=False),  # the petition, or the dispatch with it
    text("cell_name"),
    text("text"),
    Column("steps", JSON, nullable=False),  # who passed it on, in order
    Column("body_id", BoundedString(40), nullable=False),  # that has it; empty: the higher peer
    at("passed_at"),
    text("answer"),
    text("answered_by"),
    text("answered_in"),  # the body, by name
    at("answered_at", nullable=True),
)

forwarded_dispatch = Table(  # whom a higher committee's dispatch was passed on to
    "forwarded_dispatch",
    metadata,
    Column("dispatch_id", BoundedString(40), primary_key=True),
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("cell_id", BoundedString(40), primary_key=True),  # empty: a lower committee
)
