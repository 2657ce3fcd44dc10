"""Adds the hold on an enrolled device whose member's account was recovered."""

import sqlalchemy as sa
from alembic import op

revision = "0083"
down_revision = "0082"


def upgrade() -> None:
    op.add_column(
        "member_device", sa.Column("recovered_at", sa.DateTime(timezone=True), nullable=True)
    )
