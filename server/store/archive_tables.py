"""The tables of where a session's papers were carried, and of how what is kept was last found."""

from sqlalchemy import JSON, Boolean, Column, Integer, Table

from server.store.columns import Word, at, text
from server.store.peer_tables import metadata

filing = Table(  # only added to
    "filing",
    metadata,
    Column("session_id", Word(40), primary_key=True),
    Column("place", Word(40), primary_key=True),
    Column("reference", Word(300), primary_key=True),
    text("by"),
    at("at"),
)

archive_check = Table(
    "archive_check",
    metadata,
    Column("session_id", Word(40), primary_key=True),
    at("checked_at"),
    Column("files", Integer, nullable=False),
    Column("damaged", Boolean, nullable=False, index=True),
    Column("faults", JSON, nullable=False),  # sentences
)
