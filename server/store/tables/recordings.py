"""The table of recording retention, at a cell's installation and at a committee's."""

from sqlalchemy import JSON, Column, Integer, Table

from server.store.tables.columns import BoundedString, at, text
from server.store.tables.federation import metadata

kept_recording = Table(
    "kept_recording",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    text("end_statement"),  # cell: the recorder's signed statement that it has finished, as JSON
    text("deposited_for"),  # committee: the cell's and its own public key at the last deposit
    Column("uploaded", Integer, nullable=False, server_default="0"),  # lines of the manifest
    at("moved_at", nullable=True),  # since when its segments are only in the blob store
    # Each of these three: who, when and why.
    Column("hold", JSON(none_as_null=True)),
    Column("asked", JSON(none_as_null=True)),
    Column("approved", JSON(none_as_null=True)),
    text("waits"),  # why an approved destruction is delayed, for display
    text("certificate"),  # of destruction, as JSON; never taken back
    at("wiped_at", nullable=True),  # when the last file was gone
    text("cells_certificate"),  # committee: of the cell's own copy, with our consent
)

recording_sample = Table(  # committee: what a decoded sample of its copy held
    "recording_sample",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("session_id", BoundedString(40), primary_key=True),
    Column("files", Integer, nullable=False),  # held when the sample was drawn
    Column("results", JSON, nullable=False),  # one word by source and pseudonym
    at("retry_at", nullable=True),  # after an attempt that failed
)
