"""Adds the first sitting of the session that a copy continues."""

import sqlalchemy as sa
from alembic import op

revision = "0085"
down_revision = "0084"


def upgrade() -> None:
    op.add_column("session", sa.Column("first_sitting_id", sa.String(40), nullable=True))
