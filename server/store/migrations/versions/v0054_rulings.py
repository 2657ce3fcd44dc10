"""Adds binding rulings, and the Party bodies and overrides sent by an upper committee."""

import sqlalchemy as sa
from alembic import op

revision = "0054"
down_revision = "0053"


def upgrade() -> None:
    op.add_column(
        "ruling", sa.Column("binding", sa.Boolean(), server_default=sa.false(), nullable=False)
    )
    op.create_index(op.f("ix_ruling_body_id"), "ruling", ["body_id"])
    op.create_table(
        "body_link",
        sa.Column("body_id", sa.String(length=40), nullable=False),
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("remote_id", sa.String(length=40), nullable=False),
        sa.Column("described", sa.JSON(), nullable=False),
        sa.Column("bound_by", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("body_id", "peer_id", name=op.f("pk_body_link")),
    )
    op.create_table(
        "received_placement",
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("cell_id", sa.String(length=40), nullable=False),
        sa.Column("remote_id", sa.String(length=40), nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "cell_id", name=op.f("pk_received_placement")),
    )
    op.create_table(
        "received_ruling",
        sa.Column("peer_id", sa.String(length=40), nullable=False),
        sa.Column("id", sa.String(length=40), nullable=False),
        sa.Column("remote_id", sa.String(length=40), nullable=False),
        sa.Column("body_name", sa.Text(), server_default="", nullable=False),
        sa.Column("key", sa.String(length=80), nullable=False),
        sa.Column("value", sa.JSON(), nullable=False),
        sa.Column("effective_from", sa.Date(), nullable=False),
        sa.Column("until", sa.Date(), nullable=True),
        sa.Column("source", sa.Text(), server_default="", nullable=False),
        sa.Column("withdrawn", sa.Text(), nullable=True),
        sa.PrimaryKeyConstraint("peer_id", "id", name=op.f("pk_received_ruling")),
    )
