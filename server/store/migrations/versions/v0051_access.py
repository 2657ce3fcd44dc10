"""Adds the Party body to officers' cell assignments, and an index of sessions by cell."""

import sqlalchemy as sa
from alembic import op

revision = "0051"
down_revision = "0050"


def upgrade() -> None:
    op.add_column(
        "cell_officer", sa.Column("body_id", sa.String(40), nullable=False, server_default="")
    )
    op.create_index("ix_followed_cell", "followed", ["peer_id", "cell_id", "starts_at"])
