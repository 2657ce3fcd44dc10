"""A session has its month and planned roles, and the committee keeps when it was opened."""

import sqlalchemy as sa
from alembic import op

revision = "0070"
down_revision = "0069"


def upgrade() -> None:
    op.add_column("session", sa.Column("for_month", sa.String(7)))
    op.add_column("session", sa.Column("chair_id", sa.String(40)))
    op.add_column("session", sa.Column("minute_taker_id", sa.String(40)))
    op.add_column("agenda_item", sa.Column("presenter_id", sa.String(40)))
    op.add_column("followed", sa.Column("for_month", sa.String(7)))
    op.add_column("followed", sa.Column("opened_at", sa.DateTime(timezone=True)))
    op.create_index("ix_followed_month", "followed", ["for_month", "starts_at"])
    # Findings have other weights now, so the stored answers are computed again.
    op.execute(
        "UPDATE verdict_summary SET marks = NULL, for_cell = NULL, due_at = checked_at"
        " WHERE checked_at IS NOT NULL"
    )
