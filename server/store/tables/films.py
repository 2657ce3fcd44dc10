"""The table of requested video exports."""

from sqlalchemy import JSON, Column, Integer, Table

from server.store.tables.columns import BoundedString, at, text
from server.store.tables.federation import metadata as metadata

film = Table(
    "film",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("kind", BoundedString(40), primary_key=True),  # video, audio
    Column("state", BoundedString(40), nullable=False),  # making, stopped, done
    text("asked_by"),
    at("asked_at"),
    text("source"),  # what the stored parts were made of
    Column("parts", Integer, nullable=False),
    Column("parts_done", Integer, nullable=False),
    Column("left_out", JSON, nullable=False),  # files that could not be had or decoded
    text("why"),  # it stopped, unless somebody stopped it
    text("parentage"),  # encrypted, once it is done
)
