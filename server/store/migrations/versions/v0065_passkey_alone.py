"""A sign-in records whether a passkey alone began it."""

import sqlalchemy as sa
from alembic import op

revision = "0065"
down_revision = "0064"


def upgrade() -> None:
    op.add_column(
        "sign_in", sa.Column("passkey_alone", sa.Boolean(), server_default="0", nullable=False)
    )
