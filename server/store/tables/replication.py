"""Tables for the comparison of what two installations hold."""

from sqlalchemy import BigInteger, Column, Index, Table

from server.store.tables.columns import BoundedString, text
from server.store.tables.federation import metadata

changed_subject = Table(  # changed here, and not yet compared with that peer
    "changed_subject",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("subject", BoundedString(64), primary_key=True),
    Column("stamp", BigInteger, nullable=False),  # microseconds; 0 in a comparison of everything
    Index("ix_changed_subject_stamp", "peer_id", "stamp"),
)

peer_destruction = Table(  # what the other side has destroyed, kept in case it is restored
    "peer_destruction",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("item", BoundedString(40), primary_key=True),  # such as "committee-recording"
    text("sealed"),  # encrypted by the other side, for itself
)
