"""Adds the earlier sittings that a reported session continues."""

import sqlalchemy as sa
from alembic import op

revision = "0086"
down_revision = "0085"


def upgrade() -> None:
    op.add_column("followed", sa.Column("earlier_sittings", sa.JSON(), nullable=True))
