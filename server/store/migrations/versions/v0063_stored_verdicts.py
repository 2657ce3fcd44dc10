"""Whole verdicts are stored, and recording files can be requested only to be hashed."""

import sqlalchemy as sa
from alembic import op

revision = "0063"
down_revision = "0062"


def upgrade() -> None:
    for column in (
        sa.Column("revision", sa.Integer(), server_default="0", nullable=False),
        sa.Column("verdict", sa.Text(), server_default="", nullable=False),
        sa.Column("mac", sa.Text(), server_default="", nullable=False),
        sa.Column("cell_response", sa.Text(), server_default="", nullable=False),
        sa.Column("cell_asked_at", sa.DateTime(timezone=True)),
    ):
        op.add_column("verdict_summary", column)
    op.execute("UPDATE verdict_summary SET due_at = checked_at WHERE due_at > checked_at")
    op.create_table(
        "file_check",
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("name", sa.String(length=200), nullable=False),
        sa.Column("path", sa.String(length=200), nullable=False),
        sa.Column("sha256", sa.String(length=64), nullable=False),
        sa.Column("bytes", sa.Integer(), nullable=False),
        sa.Column("requested_at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "session_id", "name", name=op.f("pk_file_check")),
    )
