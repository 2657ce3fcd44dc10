"""Tables of transcripts and captions. All text is encrypted with the session's key."""

from sqlalchemy import JSON, Column, Integer, LargeBinary, Table

from server.store.tables.columns import BoundedString, at
from server.store.tables.federation import metadata as metadata

transcript = Table(
    "transcript",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column(
        "peer_id", BoundedString(40), nullable=False
    ),  # at a committee, who handed it over; else empty
    Column("cell_id", BoundedString(40), nullable=False),
    at("held_at"),
    Column("stage", BoundedString(10), nullable=False, index=True),  # open, made, logged; received
    Column("version", Integer, nullable=False, server_default="0"),
    Column("places", JSON, nullable=False),  # by track: up to where it is recognised
    at("revised_at", nullable=True),  # when the cell finished or last corrected it
    Column("sealed", LargeBinary),  # null until something is said
)

caption = Table(  # the last few captions, from the recogniser to every instance of the application
    "caption",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    at("wanted_until", nullable=True),
    at("heard_at", nullable=True),
    Column("sealed", LargeBinary),
)
