"""Revocations are looked up by subject, to find the latest state of a hold or suspension."""

from alembic import op

revision = "0071"
down_revision = "0070"


def upgrade() -> None:
    op.create_index("ix_revocation_subject", "revocation", ["subject", "kind"])
