"""Tables of the archive: filings, fixity checks, stored files and disposals."""

from sqlalchemy import JSON, Boolean, Column, Integer, Table

from server.store.tables.columns import BoundedString, at, text
from server.store.tables.federation import metadata

filing = Table(  # append-only
    "filing",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("place", BoundedString(40), primary_key=True),
    Column("reference", BoundedString(300), primary_key=True),
    text("by"),
    at("at"),
)

archive_check = Table(
    "archive_check",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    at("checked_at"),
    Column("files", Integer, nullable=False),
    Column("damaged", Boolean, nullable=False, index=True),
    Column("faults", JSON, nullable=False),  # sentences
)

stored_file = Table(  # each file of the blob store, as it was written
    "stored_file",
    metadata,
    Column("name", BoundedString(300), primary_key=True),
    Column("sha256", BoundedString(64), nullable=False),
    at("checked_at", nullable=True),
    text("fault"),  # damaged, lost; empty: none was found
)

received_paper = Table(  # upper committee; the row stays when the attachment is destroyed
    "received_paper",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("session_id", BoundedString(40), primary_key=True),
    Column("sha256", BoundedString(64), primary_key=True),
    Column("blob", BoundedString(300), nullable=False),
)

disposal = Table(  # holds and destruction of a session's attachments or documents
    "disposal",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("kind", BoundedString(40), primary_key=True),
    # Each of these three: who, when and why.
    Column("hold", JSON(none_as_null=True)),
    Column("asked", JSON(none_as_null=True)),
    Column("approved", JSON(none_as_null=True)),
    Column("destroyed", JSON(none_as_null=True)),  # time, rule, blobs, documents; never taken back
    text("waits"),  # why an approved disposal is delayed, for display
    at("wiped_at", nullable=True),  # when the last file was gone
)
