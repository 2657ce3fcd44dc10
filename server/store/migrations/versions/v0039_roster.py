"""Adds a member's Party admission dates, and where they transferred to."""

import sqlalchemy as sa
from alembic import op

revision = "0039"
down_revision = "0038"


def upgrade() -> None:
    op.add_column("member", sa.Column("admitted_on", sa.Date()))
    op.add_column("member", sa.Column("official_on", sa.Date()))
    destination = sa.Column("transferred_to", sa.Text(), server_default="", nullable=False)
    op.add_column("member", destination)
