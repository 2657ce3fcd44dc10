"""The log of withdrawn access, and the encrypted copies held for peers."""

import sqlalchemy as sa
from alembic import op

revision = "0062"
down_revision = "0061"


def upgrade() -> None:
    op.create_table(
        "revocation",
        sa.Column("month", sa.String(length=7), nullable=False),
        sa.Column("id", sa.String(length=40), nullable=False),
        sa.Column("kind", sa.String(length=20), nullable=False),
        sa.Column("subject", sa.String(length=40), nullable=False),
        sa.Column("detail", sa.JSON(), nullable=False),
        sa.Column("at", sa.DateTime(timezone=True), nullable=False),
        sa.PrimaryKeyConstraint("month", "id", name=op.f("pk_revocation")),
    )
    op.create_table(
        "held_revocation",
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("month", sa.String(length=7), nullable=False),
        sa.Column("id", sa.String(length=40), nullable=False),
        sa.Column("encrypted", sa.Text(), server_default="", nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "month", "id", name=op.f("pk_held_revocation")),
    )
