"""Stores the signed rotation from each former key to its successor, for members' devices."""

import sqlalchemy as sa
from alembic import op

revision = "0005"
down_revision = "0004"


def upgrade() -> None:
    op.add_column("former_key", sa.Column("rotation", sa.Text(), server_default="", nullable=False))
