"""Single sign-on: linked identities, and how each sign-in began."""

import sqlalchemy as sa
from alembic import op

revision = "0058"
down_revision = "0057"


def upgrade() -> None:
    op.create_table(
        "outside_identity",
        sa.Column("account_id", sa.String(length=40), nullable=False),
        sa.Column("issuer", sa.Text(), server_default="", nullable=False),
        sa.Column("subject_hash", sa.String(length=64), nullable=False),
        sa.Column("linked_at", sa.DateTime(timezone=True), nullable=False),
        sa.ForeignKeyConstraint(
            ["account_id"], ["account.id"], name=op.f("fk_outside_identity_account_id_account")
        ),
        sa.PrimaryKeyConstraint("account_id", name=op.f("pk_outside_identity")),
        sa.UniqueConstraint("subject_hash", name=op.f("uq_outside_identity_subject_hash")),
    )
    op.add_column("sign_in", sa.Column("sso_issuer", sa.Text(), server_default="", nullable=False))
    op.add_column(
        "sign_in", sa.Column("provider_factor", sa.Boolean(), server_default="0", nullable=False)
    )
