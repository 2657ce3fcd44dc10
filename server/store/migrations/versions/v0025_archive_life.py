"""Adds the file inventory, received attachments, disposals and outstanding signatures."""

import sqlalchemy as sa
from alembic import op

revision = "0025"
down_revision = "0024"


def upgrade() -> None:
    time = sa.DateTime(timezone=True)
    word = sa.String(length=40)
    digest = sa.String(length=64)
    op.create_table(
        "stored_file",
        sa.Column("name", sa.String(length=300), nullable=False),
        sa.Column("sha256", digest, nullable=False),
        sa.Column("checked_at", time),
        sa.Column("fault", sa.Text(), server_default="", nullable=False),
        sa.PrimaryKeyConstraint("name", name="pk_stored_file"),
    )
    op.create_table(
        "received_paper",
        sa.Column("peer_id", word, nullable=False),
        sa.Column("session_id", word, nullable=False),
        sa.Column("sha256", digest, nullable=False),
        sa.Column("blob", sa.String(length=300), nullable=False),
        sa.PrimaryKeyConstraint("peer_id", "session_id", "sha256", name="pk_received_paper"),
    )
    op.create_table(
        "disposal",
        sa.Column("session_id", word, nullable=False),
        sa.Column("kind", word, nullable=False),
        *(sa.Column(name, sa.JSON()) for name in ("hold", "asked", "approved", "destroyed")),
        sa.Column("waits", sa.Text(), server_default="", nullable=False),
        sa.Column("wiped_at", time),
        sa.PrimaryKeyConstraint("session_id", "kind", name="pk_disposal"),
    )
    op.create_table(
        "signatures_owed",
        sa.Column("session_id", word, nullable=False),
        sa.Column("owed", sa.JSON(), nullable=False),
        sa.Column("sign_by", time, nullable=False),
        sa.Column("signatures", sa.Text(), server_default="", nullable=False),
        sa.PrimaryKeyConstraint("session_id", name="pk_signatures_owed"),
    )
