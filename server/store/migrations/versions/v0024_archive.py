"""Adds records of where documents were filed, and the results of fixity checks."""

import sqlalchemy as sa
from alembic import op

revision = "0024"
down_revision = "0023"


def upgrade() -> None:
    time = sa.DateTime(timezone=True)
    word = sa.String(length=40)
    op.create_table(
        "filing",
        sa.Column("session_id", word, nullable=False),
        sa.Column("place", word, nullable=False),
        sa.Column("reference", sa.String(length=300), nullable=False),
        sa.Column("by", sa.Text(), server_default="", nullable=False),
        sa.Column("at", time, nullable=False),
        sa.PrimaryKeyConstraint("session_id", "place", "reference", name="pk_filing"),
    )
    op.create_table(
        "archive_check",
        sa.Column("session_id", word, nullable=False),
        sa.Column("checked_at", time, nullable=False),
        sa.Column("files", sa.Integer(), nullable=False),
        sa.Column("damaged", sa.Boolean(), nullable=False),
        sa.Column("faults", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("session_id", name="pk_archive_check"),
    )
    op.create_index("ix_archive_check_damaged", "archive_check", ["damaged"])
