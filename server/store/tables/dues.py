"""The tables of Party dues, and of the points prepared for a session's score."""

from sqlalchemy import JSON, Column, Table

from server.store.tables.columns import BoundedString, at, ref
from server.store.tables.federation import metadata as metadata

dues_mark = Table(  # a month without a row is unpaid
    "dues_mark",
    metadata,
    ref("member_id", "member", primary_key=True),
    Column("month", BoundedString(7), primary_key=True),  # 2026-12
    Column("mark", BoundedString(10), nullable=False),
    ref("recorded_by", "account"),
    at("recorded_at"),
)

prepared_score = Table(  # a proposal; the score that counts is in the session's log
    "prepared_score",
    metadata,
    ref("session_id", "session", primary_key=True),
    Column("points", JSON, nullable=False),  # by the key of the criterion
)
