"""Adds the pinned fingerprint of a room system's certificate."""

import sqlalchemy as sa
from alembic import op

revision = "0072"
down_revision = "0071"


def upgrade() -> None:
    column = sa.Column("fingerprint", sa.Text(), server_default="", nullable=False)
    op.add_column("room_system", column)
