"""Adds why a member left the cell, which decides whether they may still sign documents."""

import sqlalchemy as sa
from alembic import op

revision = "0029"
down_revision = "0028"


def upgrade() -> None:
    column = sa.Column(
        "left_reason", sa.String(length=20), server_default="transferred", nullable=False
    )
    op.add_column("member", column)
    # Somebody who left earlier may have been expelled, so the upgrade gives them no access.
    op.execute("UPDATE member SET left_reason = 'unknown' WHERE left_at IS NOT NULL")
