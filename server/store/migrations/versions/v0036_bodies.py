"""Adds the owning Party body to each ruling and signed committee message."""

import sqlalchemy as sa
from alembic import op

revision = "0036"
down_revision = "0035"


def upgrade() -> None:
    for table in ("ruling", "dispatch"):
        column = sa.Column("body_id", sa.String(length=40), server_default="", nullable=False)
        op.add_column(table, column)
        op.execute(
            sa.table(table, sa.column("body_id"))
            .update()
            .values(body_id=sa.text("COALESCE((SELECT MIN(id) FROM installation), '')"))
        )
    op.execute(
        "UPDATE dispatch SET body_id = peer_id "
        "WHERE peer_id IN (SELECT id FROM peer WHERE kind = 'committee')"
    )
