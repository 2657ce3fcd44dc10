"""Tables for restores from a backup, and for checking the committee's own database."""

from sqlalchemy import JSON, Boolean, Column, Integer, Table

from server.store.tables.columns import BoundedString, at, text
from server.store.tables.federation import metadata

restore_statement = Table(  # upper committee: each restore that an installation declared
    "restore_statement",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("restored", BoundedString(32), primary_key=True),  # both times exactly as signed
    Column("backup", BoundedString(32), nullable=False),
    text("signature"),
    at("received_at"),
)

recovered_session = Table(  # cell: sessions whose log came back from the committee
    "recovered_session",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("recording_lost", Boolean, nullable=False),  # it had not ended at the backup
    at("recovered_at"),
    Column("missing_files", JSON),  # of a recording that came back: those the committee lacked
)

signed_decision = Table(  # upper committee: the last decision about each version of a report
    "signed_decision",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("sha256", BoundedString(64), primary_key=True),
    text("body"),  # JSON, exactly as signed; all three are empty for a decision before 0.3.0
    text("key_id"),
    text("signature"),
)

access_head = Table(  # the last entry of each access log, as long as none was lost
    "access_head",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("seq", Integer, nullable=False),
    Column("head", BoundedString(64), nullable=False),
)

held_access_head = Table(  # cell: the signed head of the committee's access log
    "held_access_head",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    text("body"),  # an AccessHead as JSON
)

database_fault = Table(  # upper committee: where its database differed from the signed records
    "database_fault",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("part", BoundedString(20), primary_key=True),
    at("found_at"),
)
