"""Guests get personal links to a session's waiting room."""

import sqlalchemy as sa
from alembic import op

revision = "0074"
down_revision = "0073"


def upgrade() -> None:
    op.create_table(
        "guest_link",
        sa.Column("session_id", sa.String(length=40), nullable=False),
        sa.Column("guest", sa.String(length=40), nullable=False),
        sa.Column("key_hash", sa.String(length=64), nullable=False),
        sa.Column("moves", sa.Integer(), nullable=False),
        sa.Column("asked_from", sa.String(length=64), nullable=True),
        sa.ForeignKeyConstraint(
            ["session_id"], ["session.id"], name=op.f("fk_guest_link_session_id_session")
        ),
        sa.PrimaryKeyConstraint("session_id", "guest", name=op.f("pk_guest_link")),
        sa.UniqueConstraint("key_hash", name=op.f("uq_guest_link_key_hash")),
    )
