"""Pairing between committees, and pairing codes that are made for a body."""

import sqlalchemy as sa
from alembic import op

revision = "0055"
down_revision = "0054"


def upgrade() -> None:
    op.add_column(
        "peer", sa.Column("witness", sa.Boolean(), server_default=sa.true(), nullable=False)
    )
    op.add_column(
        "enrolment_code",
        sa.Column("body_id", sa.String(length=40), server_default="", nullable=False),
    )
