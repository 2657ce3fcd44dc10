"""The table of organisation lists that the worker checks or imports."""

from sqlalchemy import JSON, Column, ForeignKey, LargeBinary, Table

from server.store.tables.columns import BoundedString, at, text
from server.store.tables.federation import metadata

list_import = Table(  # each administrator's latest list, removed after a week
    "list_import",
    metadata,
    Column("account_id", BoundedString(40), ForeignKey("account.id"), primary_key=True),
    Column("id", BoundedString(40), nullable=False),
    text("file_name"),
    text("kind"),  # of those whom the list calls neither official nor probationary
    Column("state", BoundedString(10), nullable=False),
    Column("summary", JSON),
    Column("file", LargeBinary),  # encrypted; null once it is imported
    Column("findings", LargeBinary),  # encrypted CSV
    at("changed_at"),
)
