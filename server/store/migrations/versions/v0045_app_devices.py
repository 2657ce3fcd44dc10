"""Devices with push messages or offline reading."""

import sqlalchemy as sa
from alembic import op

revision = "0045"
down_revision = "0044"


def upgrade() -> None:
    op.create_table(
        "app_device",
        sa.Column("id", sa.String(length=64), nullable=False),
        sa.Column("sign_in_id", sa.String(length=40), nullable=False),
        sa.Column("endpoint", sa.Text()),
        sa.Column("p256dh", sa.Text()),
        sa.Column("auth", sa.Text()),
        sa.Column("seen_at", sa.DateTime(timezone=True), nullable=False),
        sa.ForeignKeyConstraint(
            ["sign_in_id"], ["sign_in.id"], name="fk_app_device_sign_in_id_sign_in"
        ),
        sa.PrimaryKeyConstraint("id", name="pk_app_device"),
    )
    op.create_index("ix_app_device_sign_in_id", "app_device", ["sign_in_id"])
