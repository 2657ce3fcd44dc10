"""The audit log becomes the security log. The worker adds the existing rows to its hash chain."""

import sqlalchemy as sa
from alembic import op

revision = "0076"
down_revision = "0075"


def upgrade() -> None:
    for column in (
        sa.Column("about_id", sa.String(40)),
        sa.Column("address", sa.String(64), nullable=False, server_default=""),
        sa.Column("origin", sa.String(10), nullable=False, server_default="earlier"),
        sa.Column("times", sa.Integer(), nullable=False, server_default="1"),
        sa.Column("counter", sa.String(200)),
        sa.Column("seq", sa.Integer()),
        sa.Column("hash", sa.String(64)),
    ):
        op.add_column("audit", column)
    op.create_index("ix_audit_at", "audit", ["at", "n"])
    for name in ("account_id", "about_id"):
        op.create_index(f"ix_audit_{name}", "audit", [name, "at", "n", "address", "action"])
    op.create_index("ix_audit_address", "audit", ["address", "at", "n", "action"])
    op.create_index("ix_audit_action", "audit", ["action", "at", "n"])
    for name in ("counter", "seq"):
        op.create_index(f"ix_audit_{name}", "audit", [name], unique=True)
    unchained = sa.text("seq IS NULL")
    op.create_index(
        "ix_audit_unchained", "audit", ["n"], sqlite_where=unchained, postgresql_where=unchained
    )
