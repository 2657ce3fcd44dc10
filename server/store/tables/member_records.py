"""The tables of reports on tasks and of members' records."""

from sqlalchemy import Column, Date, Integer, Table

from server.store.tables.columns import BoundedString, Id, at, ref, text
from server.store.tables.federation import metadata as metadata

task_report = Table(  # only added to; the highest `n` of a task counts
    "task_report",
    metadata,
    Column("n", Integer, primary_key=True, autoincrement=True),
    ref("member_id", "member"),
    Column("task_id", BoundedString(60), nullable=False),  # "<session>:t1"
    Column("state", BoundedString(10), nullable=False),
    text("text"),
    at("reported_at"),
)

record_entry = Table(  # a commendation or sanction that a document decided
    "record_entry",
    metadata,
    Id(),
    ref("member_id", "member"),
    Column("kind", BoundedString(20), nullable=False),
    text("title"),
    text("issuer"),
    text("number"),
    Column("date", Date, nullable=False),
    ref("entered_by", "account"),
    at("entered_at"),
    ref("withdrawn_by", "account", nullable=True),
    at("withdrawn_at", nullable=True),
)

record_request = Table(
    "record_request",
    metadata,
    Id(),
    ref("member_id", "member"),
    text("text"),
    at("asked_at"),
    text("answer"),
    ref("answered_by", "account", nullable=True),
    at("answered_at", nullable=True),
)

# Apart from `access_line`, whose entries administrators and other installations learn of.
record_reading = Table(
    "record_reading",
    metadata,
    Column("n", Integer, primary_key=True, autoincrement=True),
    # No foreign key: a look at a member entered by mistake must not keep them from being deleted.
    Column("member_id", BoundedString(40), nullable=False, index=True),
    ref("account_id", "account"),
    at("read_at"),
)
