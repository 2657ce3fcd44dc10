"""Adds the table of secret votes for which the committee's server holds part of the key."""

import sqlalchemy as sa
from alembic import op

revision = "0048"
down_revision = "0047"

TEXTS = ("motion", "public_key", "description", "slip", "election", "trustees", "answer")


def upgrade() -> None:
    op.create_table(
        "committee_box",
        sa.Column("id", sa.String(length=40), nullable=False),
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("stage", sa.String(length=20), nullable=False),
        sa.Column("created_at", sa.DateTime(timezone=True), nullable=False),
        *(sa.Column(name, sa.Text(), server_default="", nullable=False) for name in TEXTS),
        sa.Column("counted_at", sa.DateTime(timezone=True), nullable=True),
        sa.PrimaryKeyConstraint("id", name="pk_committee_box"),
    )
    op.create_index("ix_committee_box_session_id", "committee_box", ["session_id"])
