"""Adds transcripts and captions."""

import sqlalchemy as sa
from alembic import op

revision = "0023"
down_revision = "0022"


def upgrade() -> None:
    time = sa.DateTime(timezone=True)
    op.create_table(
        "transcript",
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("cell_id", sa.String(length=40), nullable=False),
        sa.Column("held_at", time, nullable=False),
        sa.Column("stage", sa.String(length=10), nullable=False),
        sa.Column("version", sa.Integer(), server_default="0", nullable=False),
        sa.Column("places", sa.JSON(), nullable=False),
        sa.Column("hand_at", time, nullable=True),
        sa.Column("sealed", sa.LargeBinary(), nullable=True),
        sa.PrimaryKeyConstraint("session_id", name="pk_transcript"),
    )
    op.create_index("ix_transcript_stage", "transcript", ["stage"])
    op.create_table(
        "caption",
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("wanted_until", time, nullable=True),
        sa.Column("heard_at", time, nullable=True),
        sa.Column("sealed", sa.LargeBinary(), nullable=True),
        sa.PrimaryKeyConstraint("session_id", name="pk_caption"),
    )
