"""Adds peers' former keys, and proposed keys that await an administrator."""

import sqlalchemy as sa
from alembic import op

revision = "0004"
down_revision = "0003"


def upgrade() -> None:
    op.add_column("peer", sa.Column("told_key_id", sa.String(length=40), nullable=True))
    op.create_table(
        "former_key",
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("key_id", sa.String(length=40), nullable=False),
        sa.Column("spki", sa.Text(), server_default="", nullable=False),
        sa.Column("ended_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("how", sa.String(length=20), nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "key_id", name="pk_former_key"),
    )
    op.create_table(
        "proposed_key",
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("key_id", sa.String(length=40), nullable=False),
        sa.Column("spki", sa.Text(), server_default="", nullable=False),
        sa.Column("proposed_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("peer_id", name="pk_proposed_key"),
    )
