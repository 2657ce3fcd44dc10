"""Records which vote counters' devices have lost their part of a ballot box's key."""

import sqlalchemy as sa
from alembic import op

revision = "0049"
down_revision = "0048"


def upgrade() -> None:
    column = sa.Column("without_part", sa.Text(), server_default="", nullable=False)
    op.add_column("cell_box", column)
