"""Tables for the roster over the years: answered proposals, party groups and reported offices."""

from sqlalchemy import JSON, Column, Date, Integer, Table, UniqueConstraint

from server.store.tables.columns import BoundedString, Id, at, ref, text
from server.store.tables.federation import metadata

# Members are named without a foreign key, so that one entered by mistake can still be deleted.
roster_change = Table(  # never changed
    "roster_change",
    metadata,
    Id(),
    ref("cell_id", "cell"),
    Column("proposal", BoundedString(100)),  # "<session>.<motion>"; null for a handover
    Column("kind", BoundedString(20), nullable=False),
    Column("member_id", BoundedString(40)),
    text("issuer"),  # of the approving document
    text("number"),
    Column("date", Date),  # null: the proposal was dismissed
    text("reason"),  # why it was dismissed
    ref("entered_by", "account"),
    at("entered_at"),
    UniqueConstraint("proposal"),
)

party_group = Table(
    "party_group",
    metadata,
    Id(),
    ref("cell_id", "cell"),
    text("name"),
    Column("head_id", BoundedString(40), nullable=False),
    Column("member_ids", JSON, nullable=False),  # without the head
)

registered_offices = Table(  # at the committee: who leads a cell, as it reported; never changed
    "registered_offices",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("cell_id", BoundedString(40), primary_key=True),
    Column("n", Integer, primary_key=True, autoincrement=False),
    text("body"),  # JSON
    at("received_at"),
)
