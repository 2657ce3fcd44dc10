"""Adds members' requests to get back in, and how the member of a reset was verified."""

import sqlalchemy as sa
from alembic import op

revision = "0081"
down_revision = "0080"


def upgrade() -> None:
    op.add_column(
        "reset", sa.Column("verified_by", sa.String(10), server_default="", nullable=False)
    )
    op.create_table(
        "recovery_request",
        sa.Column("id", sa.String(40), nullable=False),
        sa.Column("secret_hash", sa.String(64), nullable=False),
        sa.Column("code_hash", sa.String(64), nullable=False),
        sa.Column("device", sa.Text(), server_default="", nullable=False),
        sa.Column("created_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("expires_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("state", sa.String(10), nullable=False),
        sa.Column("account_id", sa.String(40), nullable=True),
        sa.Column("verifier_id", sa.String(40), nullable=True),
        sa.Column("verified_by", sa.String(10), server_default="", nullable=False),
        sa.Column("verified_at", sa.DateTime(timezone=True), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_recovery_request")),
        sa.UniqueConstraint("secret_hash", name=op.f("uq_recovery_request_secret_hash")),
        sa.UniqueConstraint("code_hash", name=op.f("uq_recovery_request_code_hash")),
    )
