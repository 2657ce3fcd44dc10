"""Adds a sign-in's last activity and its idle lock."""

import sqlalchemy as sa
from alembic import op

revision = "0078"
down_revision = "0077"


def upgrade() -> None:
    op.add_column("sign_in", sa.Column("active_at", sa.DateTime(timezone=True), nullable=True))
    op.add_column("sign_in", sa.Column("locked", sa.Boolean(), server_default="0", nullable=False))
