"""Adds when an absent member said that they had read a session's results."""

import sqlalchemy as sa
from alembic import op

revision = "0093"
down_revision = "0092"


def upgrade() -> None:
    op.add_column("summons", sa.Column("caught_up_at", sa.DateTime(timezone=True), nullable=True))
