"""Tables for notices to a cell's members, and for who has read them."""

from sqlalchemy import JSON, Column, Integer, Table

from server.store.tables.columns import BoundedString, Id, at, ref, text
from server.store.tables.federation import metadata as metadata

cell_notice = Table(
    "cell_notice",
    metadata,
    Id(),  # of the dispatch, if the committee sent it
    ref("cell_id", "cell"),
    Column("peer_id", BoundedString(40), nullable=False),  # the committee; empty: the cell's own
    text("issuer"),
    text("author"),
    text("title"),
    text("text"),
    at("sent_at"),
    at("reminded_at", nullable=True),
    at("withdrawn_at", nullable=True),
    Column("reported", Integer),  # unused; SQLite before 3.35 cannot drop it
)

notice_recipient = Table(
    "notice_recipient",
    metadata,
    ref("notice_id", "cell_notice", primary_key=True),
    ref("member_id", "member", primary_key=True),
    at("read_at", nullable=True),
)

notice_report = Table(  # upper committee: who has read a notice, as the cell reported last
    "notice_report",
    metadata,
    Column("dispatch_id", BoundedString(40), primary_key=True),
    Column("recipients", JSON, nullable=False),
    at("reported_at"),
)
