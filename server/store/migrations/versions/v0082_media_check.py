"""Adds each member's latest device test, and the cell of an uploaded list that names none."""

import sqlalchemy as sa
from alembic import op

revision = "0082"
down_revision = "0081"


def upgrade() -> None:
    op.add_column(
        "list_import", sa.Column("cell_name", sa.Text(), server_default="", nullable=False)
    )
    op.create_table(
        "media_check",
        sa.Column("member_id", sa.String(40), nullable=False),
        sa.Column("outcome", sa.String(12), nullable=True),
        sa.Column("reminded_at", sa.DateTime(timezone=True), nullable=True),
        sa.PrimaryKeyConstraint("member_id", name=op.f("pk_media_check")),
    )
