"""Adds a contact person and phone number for each peer."""

import sqlalchemy as sa
from alembic import op

revision = "0015"
down_revision = "0014"


def upgrade() -> None:
    for name in ("contact", "phone"):
        column = sa.Column(name, sa.Text(), nullable=False, server_default="")
        op.add_column("peer", column)
