"""Adds requests for roles and access that need a second person's approval."""

import sqlalchemy as sa
from alembic import op

revision = "0038"
down_revision = "0037"


def upgrade() -> None:
    word = sa.String(length=40)
    time = sa.DateTime(timezone=True)
    op.create_table(
        "approval",
        sa.Column("id", word, nullable=False),
        sa.Column("kind", sa.String(length=20), nullable=False),
        sa.Column("account_id", word, nullable=False),
        sa.Column("cell_id", word, nullable=False),
        sa.Column("change", sa.JSON(), nullable=False),
        sa.Column("subject", sa.Text(), server_default="", nullable=False),
        sa.Column("asked_by", word, nullable=False),
        sa.Column("asked_at", time, nullable=False),
        sa.Column("state", sa.String(length=10), nullable=False),
        sa.Column("decided_by", word),
        sa.Column("decided_at", time),
        sa.ForeignKeyConstraint(["asked_by"], ["account.id"], name="fk_approval_asked_by_account"),
        sa.ForeignKeyConstraint(
            ["decided_by"], ["account.id"], name="fk_approval_decided_by_account"
        ),
        sa.PrimaryKeyConstraint("id", name="pk_approval"),
    )
    for name in ("account_id", "asked_by", "decided_by"):
        op.create_index(f"ix_approval_{name}", "approval", [name])
