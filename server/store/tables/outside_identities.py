"""The table of identities at an OpenID provider that people have linked to their accounts."""

from sqlalchemy import Column, ForeignKey, Table

from server.store.tables.columns import BoundedString, at, text
from server.store.tables.federation import metadata

outside_identity = Table(
    "outside_identity",
    metadata,
    Column("account_id", BoundedString(40), ForeignKey("account.id"), primary_key=True),
    text("issuer"),
    # Keyed, because the subject may be a citizen's number, which a plain hash would not hide.
    Column("subject_hash", BoundedString(64), nullable=False, unique=True),
    at("linked_at"),
)
