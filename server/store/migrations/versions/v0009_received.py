"""Adds log headers' arrival times, received recording files, and the access log."""

import sqlalchemy as sa
from alembic import op

revision = "0009"
down_revision = "0008"


def upgrade() -> None:
    # The arrival time of earlier headers is unknown.
    op.add_column(
        "followed_header", sa.Column("told_at", sa.DateTime(timezone=True), nullable=True)
    )
    op.create_table(
        "received_file",
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("name", sa.String(length=200), nullable=False),
        sa.Column("sha256", sa.String(length=64), nullable=False),
        sa.Column("received_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "session_id", "name", "sha256", name="pk_received_file"),
    )
    op.create_table(
        "access_line",
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("seq", sa.Integer(), nullable=False),
        sa.Column("prev", sa.String(length=64), nullable=False),
        sa.Column("hash", sa.String(length=64), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("session_id", "seq", name="pk_access_line"),
    )
