"""Adds the results of the committee's spot checks of recordings, and marks damaged copies."""

import sqlalchemy as sa
from alembic import op

revision = "0035"
down_revision = "0034"


def upgrade() -> None:
    op.add_column("handed_file", sa.Column("damaged_at", sa.DateTime(timezone=True)))
    op.create_table(
        "recording_sample",
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("files", sa.Integer(), nullable=False),
        sa.Column("results", sa.JSON(), nullable=False),
        sa.Column("retry_at", sa.DateTime(timezone=True)),
        sa.PrimaryKeyConstraint("peer_id", "session_id", name="pk_recording_sample"),
    )
