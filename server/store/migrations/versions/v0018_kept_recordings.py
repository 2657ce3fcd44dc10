"""Adds each recording's retention state: key deposit, upload, holds and destruction."""

import sqlalchemy as sa
from alembic import op

revision = "0018"
down_revision = "0017"


def upgrade() -> None:
    texts = ("end_statement", "escorted", "waits", "certificate", "cells_certificate")
    op.create_table(
        "kept_recording",
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("uploaded", sa.Integer(), server_default="0", nullable=False),
        *(sa.Column(name, sa.Text(), server_default="", nullable=False) for name in texts),
        *(sa.Column(name, sa.JSON()) for name in ("hold", "asked", "approved")),
        *(sa.Column(name, sa.DateTime(timezone=True)) for name in ("moved_at", "wiped_at")),
        sa.PrimaryKeyConstraint("session_id", name="pk_kept_recording"),
    )
