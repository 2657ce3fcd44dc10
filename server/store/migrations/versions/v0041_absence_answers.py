"""A leader's answer to an absence request, replies by telephone, and reminders of a summons."""

import sqlalchemy as sa
from alembic import op

revision = "0041"
down_revision = "0040"


def upgrade() -> None:
    for column in (
        sa.Column("answer", sa.String(length=10), server_default="none", nullable=False),
        sa.Column("entered_by", sa.Text(), server_default="", nullable=False),
        sa.Column("reminded_at", sa.DateTime(timezone=True), nullable=True),
    ):
        op.add_column("summons", column)
