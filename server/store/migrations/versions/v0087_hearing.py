"""Adds to a presence lease when its device lately received no sound."""

import sqlalchemy as sa
from alembic import op

revision = "0087"
down_revision = "0086"


def upgrade() -> None:
    op.add_column("presence", sa.Column("hearing", sa.JSON(), nullable=True))
