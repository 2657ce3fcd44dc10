"""Stores the signed acceptance of a key verified only by fingerprint, for members' devices."""

import sqlalchemy as sa
from alembic import op

revision = "0006"
down_revision = "0005"


def upgrade() -> None:
    op.add_column(
        "former_key", sa.Column("acceptance", sa.Text(), server_default="", nullable=False)
    )
