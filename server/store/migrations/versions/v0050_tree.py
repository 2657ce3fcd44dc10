"""The tree of Party bodies. An existing installation becomes its root."""

from datetime import date

import sqlalchemy as sa
from alembic import op

revision = "0050"
down_revision = "0049"


def upgrade() -> None:
    body = op.create_table(
        "body",
        sa.Column("id", sa.String(length=40), nullable=False),
        sa.Column("level", sa.String(length=20), nullable=False),
        sa.Column("name", sa.Text(), server_default="", nullable=False),
        sa.Column("code", sa.Text(), server_default="", nullable=False),
        sa.Column("since", sa.Date(), nullable=False),
        sa.Column("until", sa.Date(), nullable=True),
        sa.Column("successor_id", sa.String(length=40), server_default="", nullable=False),
        sa.Column("peer_id", sa.String(length=40), server_default="", nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_body")),
    )
    op.create_table(
        "body_parent",
        sa.Column("body_id", sa.String(length=40), nullable=False),
        sa.Column("since", sa.Date(), nullable=False),
        sa.Column("until", sa.Date(), nullable=True),
        sa.Column("parent_id", sa.String(length=40), nullable=False),
        sa.PrimaryKeyConstraint("body_id", "since", name=op.f("pk_body_parent")),
    )
    op.create_table(
        "cell_body",
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("cell_id", sa.String(length=40), nullable=False),
        sa.Column("since", sa.Date(), nullable=False),
        sa.Column("until", sa.Date(), nullable=True),
        sa.Column("body_id", sa.String(length=40), nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "cell_id", "since", name=op.f("pk_cell_body")),
    )
    op.create_index(op.f("ix_cell_body_body_id"), "cell_body", ["body_id"])
    op.add_column("role", sa.Column("body_id", sa.String(length=40), nullable=True))
    op.add_column(
        "peer", sa.Column("body_id", sa.String(length=40), server_default="", nullable=False)
    )
    for row in op.get_bind().execute(sa.text("SELECT id, name FROM installation")).all():
        root = {"id": row.id, "level": "commune", "name": row.name, "since": date(1900, 1, 1)}
        op.execute(body.insert().values(**root))
