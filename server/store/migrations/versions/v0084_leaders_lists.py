"""Adds the cell into which a leader imports an uploaded list."""

import sqlalchemy as sa
from alembic import op

revision = "0084"
down_revision = "0083"


def upgrade() -> None:
    op.add_column(
        "list_import", sa.Column("cell_id", sa.String(40), server_default="", nullable=False)
    )
