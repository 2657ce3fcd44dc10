"""Tables of documents that cells issue and sign, and of files received in chunks."""

from sqlalchemy import JSON, Column, Index, Integer, LargeBinary, Table

from server.store.tables.columns import BoundedString, at, text
from server.store.tables.federation import metadata

issued_draft = Table(  # the secretary's text for the next version
    "issued_draft",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("name", BoundedString(40), primary_key=True),
    Column("revision", Integer, nullable=False),  # detects concurrent edits
    Column("texts", JSON, nullable=False),
    Column("number", Integer),  # from the register, for all its versions
)

issued_document = Table(  # each version; its file only grows, by signatures and time stamps
    "issued_document",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),  # who sent it; empty: issued here
    Column("session_id", BoundedString(40), primary_key=True),
    Column("name", BoundedString(40), primary_key=True),
    Column("version", Integer, primary_key=True),
    Column("sha256", BoundedString(64), nullable=False),
    text("sealed"),  # its record with the installation's signature, as JSON
    Column("findings", JSON, nullable=False),  # of the last check: level and sentence
    at("look_at", nullable=True),  # cell: to renew its stamp; committee: to check it again
    at("send_at", nullable=True),  # cell: since when it is to be sent
    Column("attempts", Integer, nullable=False, server_default="0"),  # committee: files taken
    at("received_at", nullable=True),
    Index("ix_issued_document_due", "send_at", "look_at"),
)

signatures_owed = Table(  # upper committee, for its board; follows from logs and findings
    "signatures_owed",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("owed", JSON, nullable=False),  # by name, the least version
    at("sign_by"),
    text("signatures"),  # broken, unchecked, missing; empty: nothing is amiss
)

signing_key = Table(  # personal keys, encrypted with the password, then the master key
    "signing_key",
    metadata,
    Column("account_id", BoundedString(40), primary_key=True),
    Column("certificate", LargeBinary, nullable=False),
    Column("locked", LargeBinary, nullable=False),
)

signing_reminder = Table(
    "signing_reminder",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    at("reminded_at"),
)

parcel_piece = Table(
    "parcel_piece",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("sha256", BoundedString(64), primary_key=True),  # of the whole
    Column("place", Integer, primary_key=True),
    Column("data", LargeBinary, nullable=False),
    at("received_at"),
)
