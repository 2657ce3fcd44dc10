"""Adds session kinds, declared contents of items and attachments, and an event type index."""

import sqlalchemy as sa
from alembic import op

revision = "0019"
down_revision = "0018"


def upgrade() -> None:
    kind = sa.Column("kind", sa.String(20), nullable=False, server_default="monthly")
    op.add_column("session", kind)
    lists = {"session": "participants", "agenda_item": "contents", "document": "contents"}
    for table, name in lists.items():
        op.add_column(table, sa.Column(name, sa.JSON(), nullable=False, server_default="[]"))
    op.create_index("ix_event_type", "event", ["session_id", "type"])
