"""Adds the registered room systems."""

import sqlalchemy as sa
from alembic import op

revision = "0069"
down_revision = "0068"


def upgrade() -> None:
    op.create_table(
        "room_system",
        sa.Column("id", sa.String(length=40), nullable=False),
        sa.Column("name", sa.Text(), server_default="", nullable=False),
        sa.Column("body_id", sa.String(length=40), nullable=False),
        sa.Column("address", sa.Text(), server_default="", nullable=False),
        sa.Column("sip_user", sa.String(length=40), nullable=False),
        sa.Column("password_digest", sa.String(length=32), nullable=False),
        sa.Column("call_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("call_id", sa.String(length=40), nullable=False),
        sa.Column("call_state", sa.String(length=20), nullable=False),
        sa.Column("device_id", sa.String(length=40), nullable=True),
        sa.Column("muted", sa.Boolean(), server_default="0", nullable=False),
        sa.Column("mute_seq", sa.Integer(), nullable=False),
        sa.ForeignKeyConstraint(["body_id"], ["body.id"], name=op.f("fk_room_system_body_id_body")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_room_system")),
        sa.UniqueConstraint("sip_user", name=op.f("uq_room_system_sip_user")),
    )
    op.create_index("ix_room_system_body_id", "room_system", ["body_id"])
