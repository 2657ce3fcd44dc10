"""Adds passkeys, and each sign-in's pending passkey challenge."""

import sqlalchemy as sa
from alembic import op

revision = "0011"
down_revision = "0010"


def upgrade() -> None:
    op.create_table(
        "passkey",
        sa.Column("factor_id", sa.String(length=40), nullable=False),
        sa.Column("credential_id", sa.Text(), nullable=False),
        sa.Column("public_key", sa.LargeBinary(), nullable=False),
        sa.Column("host", sa.Text(), nullable=False, server_default=""),
        sa.Column("counter", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(["factor_id"], ["factor.id"], name="fk_passkey_factor_id_factor"),
        sa.PrimaryKeyConstraint("factor_id", name="pk_passkey"),
        sa.UniqueConstraint("credential_id", name="uq_passkey_credential_id"),
    )
    op.add_column("sign_in", sa.Column("challenge", sa.String(length=60), nullable=True))
    until = sa.Column("challenge_until", sa.DateTime(timezone=True), nullable=True)
    op.add_column("sign_in", until)
